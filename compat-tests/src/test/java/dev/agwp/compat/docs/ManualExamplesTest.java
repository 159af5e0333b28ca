package dev.agwp.compat.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agwp.compat.BinaryArchive;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The shell examples of the README and the manual succeed and print what the pages show. */
@Order(4)
final class ManualExamplesTest {
  private static final Path LAUNCHERS = Path.of("../server/dist/target/agwp/bin");
  private static final Pattern FIRST_COMMAND = Pattern.compile("(?m)^mvn .* && (\\S+)/agwp-server serve$");

  @TempDir
  private Path directory;

  @BeforeAll
  static void requireTools() {
    Command.installed("bash", "bash");
    Command.installed("curl", "curl");
    Command.installed("git", "git");
    Command.installed("jq", "jq");
    Command.installed("openssl", "openssl");
    Command.installed("sha256sum", "coreutils");
  }

  @Test
  void readme_examples_run_with_the_unpacked_archive() throws IOException, InterruptedException {
    String readme = Files.readString(Path.of("../README.md"));
    Path root = directory.resolve("path with spaces");
    Command.run(Path.of(".."), List.of("git", "clone", "--quiet", "--shared", ".", root.toString())).orThrow();
    BinaryArchive.unpack(root.resolve("server/dist/target/agwp"));
    Path launchers = root.resolve(FIRST_COMMAND.matcher(readme).results().findFirst().orElseThrow().group(1));

    assertThat(new PageExamples(readme).run(launchers, root)).contains("stale_fencing_token", "Gate passed");
  }

  @CiTier
  @Test
  void readme_gate_fails_a_script_whose_first_line_fails_and_gives_no_input() throws IOException, InterruptedException {
    String gate = Files.readString(Path.of("../README.md")).lines().filter(line -> line.startsWith("agwp gate .ci/")).findFirst().orElseThrow();
    // Like ripgrep, the function searches its input if that is a pipe, and otherwise the directory.
    String page = """
        ```sh
        git init -q . && echo SECRET > source.txt && mkdir .ci
        cat > .ci/checks.yaml <<'EOF'
        checks:
          lines: {run: "false\\ntrue"}
          search:
            run: |
              search() { if [ -p /dev/stdin ]; then grep "$1"; else grep "$1" source.txt; fi; }
              ! search SECRET
        EOF
        git add .ci source.txt && git -c user.name=Test -c user.email=test@example.com commit -qm Break
        %s || true
        ```
        """.formatted(gate);

    assertThat(new PageExamples(page).run(LAUNCHERS, directory)).contains("Failed: lines, search.");
  }

  static List<Path> pagesWithExamples() throws IOException {
    List<Path> pages = new ArrayList<>(List.of(Path.of("../spec/contract-diff.md"), Path.of("../spec/contract-diff/accepted-breaks.md")));
    try (Stream<Path> files = Files.list(Path.of("../server/docs"))) {
      for (Path page : files.filter(file -> file.toString().endsWith(".md")).sorted().toList()) {
        if (!new PageExamples(Files.readString(page)).isEmpty()) {
          pages.add(page);
        }
      }
    }
    return pages;
  }

  @CiTier
  @ParameterizedTest
  @MethodSource("pagesWithExamples")
  void manual_examples_run_as_printed(Path page) throws IOException, InterruptedException {
    new PageExamples(Files.readString(page)).run(LAUNCHERS, directory);
  }

  @CiTier
  @Test
  void output_that_differs_from_the_page_is_detected() {
    PageExamples page = new PageExamples("```sh\necho state queued\n```\n\n```text\n... dead\n```\n");

    assertThatThrownBy(() -> page.run(LAUNCHERS, directory)).hasMessageContainingAll("did not print", "... dead", "state queued");
  }

  @CiTier
  @Test
  void variable_that_the_page_does_not_set_is_detected() {
    PageExamples page = new PageExamples("```sh\nls $folder\n```\n");

    assertThatThrownBy(() -> page.run(LAUNCHERS, directory)).hasMessageContainingAll("Example 1 ended the shell", "folder");
  }
}
