package dev.agwp.checks.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Which of a commit's checks run in addition to its base's. */
final class ChangedChecksTest {
  private static final String BASE = """
      checks:
        lint: {run: make lint}
        build: {run: make, artifacts: [dist]}
        smoke: {after: [build], run: dist/app}
        style: {run: make style, optional: true}
        scan: {queue: scanner, payload: {level: 1.20}}
        upload: {queue: trusted, secrets: [TOKEN], run: make upload}
      """;

  @Test
  void unchanged_removed_and_newly_optional_checks_do_not_run_again() {
    assertThat(selected("# A comment.\n" + BASE)).isEmpty();
    assertThat(selected("checks: {lint: {run: make lint, optional: true}, build: {artifacts: [dist], run: make}}")).isEmpty();
  }

  @Test
  void changed_and_newly_required_checks_run() {
    assertThat(selected(BASE.replace("make lint", "mkae lint").replace(", optional: true", "").replace("1.20", "1.2")))
        .containsExactly("lint", "style", "scan");
  }

  @Test
  void changed_check_runs_with_its_dependents_and_dependencies() {
    assertThat(selected(BASE.replace("run: make,", "run: make all,"))).containsExactly("build", "smoke");
    assertThat(selected(BASE + "  size: {after: [build], run: du dist}")).containsExactly("build", "size");
  }

  @Test
  void check_gets_only_the_secrets_that_the_base_requests_in_its_queue() {
    ChangedChecks changed = ChangedChecks.between(parse(BASE), parse(BASE + """
          same: {queue: trusted, secrets: [TOKEN], run: make same}
          other-name: {queue: trusted, secrets: [TOKEN, KEY], after: [build], run: make}
          other-queue: {secrets: [TOKEN], run: make}
          later: {after: [other-name], run: make}
        """));

    assertThat(changed.checks()).extracting(Check::name).containsExactly("same");
    assertThat(changed.notRun().keySet()).extracting(Check::name).containsExactly("other-name", "other-queue", "later");
  }

  @Test
  void a_queue_from_a_matrix_gets_only_the_secrets_that_the_base_requests_in_that_queue() {
    String file = "checks: {upload: {queue: ci-$OS, matrix: {OS: [%s]}, secrets: [TOKEN], run: %s}}";
    ChangedChecks changed = ChangedChecks.between(parse(file.formatted("linux", "make")), parse(file.formatted("linux, release", "make all")));

    assertThat(changed.checks()).extracting(Check::name).containsExactly("upload:linux");
    assertThat(changed.notRun().values()).containsExactly("it needs the secret TOKEN, which the base does not request in queue ci-release");
  }

  private static List<String> selected(String own) {
    return ChangedChecks.between(parse(BASE), parse(own)).checks().stream().map(Check::name).toList();
  }

  private static List<Check> parse(String file) {
    return ChecksFile.parse(file.getBytes(UTF_8), "checks.yaml").checks();
  }
}
