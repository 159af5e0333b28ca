package dev.agwp.sdk.worker.git;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.testing.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The repository that a check with {@code inputs} runs in. */
final class InputRepositoryTest {
  private static final String COMMIT = "git add -A && git -c user.name=Test -c user.email=test@example.com commit -qm Change";

  private final Path directory;
  private final Path origin;

  InputRepositoryTest(@TempDir Path directory) throws IOException {
    Command.installed("git", "git");
    this.directory = directory;
    this.origin = Files.createDirectory(directory.resolve("origin"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"sha1", "sha256"})
  void git_status_starts_clean_and_detects_changes(String objectFormat) throws IOException, InterruptedException {
    shell(origin, "git init -q --object-format=" + objectFormat + """
         && mkdir src && echo old > src/generated && echo true > src/run && chmod +x src/run && ln -s run src/link && echo '*.o' > .gitignore
        """ + COMMIT);
    Path checkout = checkOut("src");

    assertThat(shell(checkout, "test -x src/run && test -L src/link && git fsck --strict && git status --porcelain")).doesNotContain("src");
    assertThat(shell(checkout, "echo new > src/generated && touch src/new src/ignored.o && git status --porcelain").lines())
        .containsExactly(" M src/generated", "?? src/new");
  }

  @Test
  void repository_depends_only_on_the_inputs() throws IOException, InterruptedException {
    shell(origin, "git init -q && mkdir src docs && echo code > src/main && echo first > docs/page && " + COMMIT);
    String describe = "git rev-parse HEAD && git cat-file --batch-all-objects --batch-check && git for-each-ref && git remote && git reflog";
    String first = shell(checkOut("src"), describe);

    shell(origin, "echo second > docs/page && " + COMMIT);
    Path checkout = checkOut("src");

    assertThat(shell(checkout, describe)).isEqualTo(first).doesNotContain(shell(origin, "git rev-parse HEAD:docs/page").strip());
    assertThat(shell(checkout, "git log --format='%at %ct' && git ls-files").lines()).containsExactly("946684800 946684800", "src/main");
  }

  @Test
  void attributes_apply_only_if_their_file_is_an_input() throws IOException, InterruptedException {
    shell(origin, "git init -q && mkdir src && echo ok > src/page && echo 'page text eol=crlf' > .gitattributes && " + COMMIT);

    assertThat(Files.readString(checkOut("src").resolve("src/page"))).isEqualTo("ok\r\n");
    assertThat(Files.readString(checkOut("src", "!.gitattributes").resolve("src/page"))).isEqualTo("ok\n");
  }

  private Path checkOut(String... inputs) throws IOException, InterruptedException {
    Path checkout = Files.createTempDirectory(directory, "checkout");
    new GitCheckout(GitRepository.of(origin.toString()), Duration.ofSeconds(1)).checkOutInputs(shell(origin, "git rev-parse HEAD").strip(), checkout,
        List.of(inputs), Files.createTempDirectory(directory, "scratch"));
    return checkout;
  }

  private static String shell(Path directory, String script) {
    return Command.run(directory, List.of("sh", "-ec", script)).orThrow();
  }
}
