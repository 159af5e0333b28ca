package dev.agwp.spec.diff.gate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which changes fail a run: those that were not compared, those that break old servers, and those of unstable operations. */
final class GateDefaultsTest {
  private static final String API = """
      openapi: 3.1.0
      info: {title: Library, version: 1.0.0}
      paths:
        /books:
          post:
            %s
            requestBody: {content: {application/xml: {schema: %s}}}
      """;
  private static final String TIGHTENED = "{type: string, maxLength: <20/10>}";

  private final DocumentFiles files;

  GateDefaultsTest(@TempDir Path directory) {
    files = new DocumentFiles(directory);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--all", "--breaks=old-clients", "--breaks=wire-only"})
  void shared_file_fails_in_every_mode(String option) throws IOException {
    files.write("book.yaml", "type: object");
    files.writeBoth("api.yaml", API.formatted("", "{$ref: ../book.yaml}"));

    assertThat(run(option).status()).isOne();
    assertThat(run(option).output()).contains("error [not-compared]", "Could not compare `book.yaml`, which both documents share.");
    assertThat(run(option, "--format=html").output()).contains("type: object");
    assertThat(run(option, "--severity=not-compared=warning").status()).isZero();
  }

  @Test
  void shared_file_can_be_accepted() throws IOException {
    files.write("book.yaml", "type: object");
    files.writeBoth("api.yaml", API.formatted("", "{$ref: ../book.yaml}"));
    files.write("accepted.yaml", run("--format=accepted").output().replace("justification:", "justification: This file never changes."));

    assertThat(run("--accepted=accepted.yaml").status()).isZero();
    assertThat(run("--accepted=accepted.yaml").output()).contains("Accepted: This file never changes.");
  }

  @Test
  void shared_description_passes() throws IOException {
    files.write("intro.md", "Adds a book.");
    files.writeBoth("api.yaml", API.formatted("description: {$ref: ../intro.md}", "{}"));

    assertThat(run().output()).isEqualTo("No differences.\n");
  }

  @Test
  void break_of_old_servers_is_compatible_unless_selected() throws IOException {
    files.writeBoth("api.yaml", API.formatted("", "{type: string, maxLength: <10/20>}").replace("1.0.0", "<1.0.0/1.1.0>"));

    assertThat(run("--version-rule").output()).contains("none breaking", "Passed: 0 failing, 1 compatible.");
    assertThat(run("--breaks=old-servers").output()).contains("error [request-limit-loosened] breaks old servers");
    assertThat(run("--breaks=old-servers", "--version-rule").output()).contains("version-too-low");
  }

  @Test
  void break_of_unstable_operation_warns_unless_its_rule_has_a_severity() throws IOException {
    files.writeBoth("api.yaml", API.formatted("x-stability-level: beta", TIGHTENED));

    assertThat(run().status()).isZero();
    assertThat(run().output()).contains("warning [request-limit-tightened]");
    assertThat(run("--severity=request-limit-tightened=error").status()).isOne();
    assertThat(run("--stability-extensions=none").status()).isOne();
  }

  @Test
  void project_names_its_own_stability_extension() throws IOException {
    files.writeBoth("api.yaml", API.formatted("x-library-phase: alpha", TIGHTENED));
    assertThat(run().status()).isOne();

    files.write("contract-diff.yaml", "stability-extensions: [x-library-phase]");
    assertThat(run().status()).isZero();
  }

  private Run run(String... options) {
    return Run.in(files.directory(), Stream.concat(Stream.of("old/api.yaml", "new/api.yaml"), Stream.of(options)).toArray(String[]::new));
  }
}
