package dev.agwp.compat.gate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.testing.Command;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** {@code agwp gate --only} with real workers. GateTest has its reports. */
@Thorough
@Timeout(400)
@EnabledOnOs(OS.LINUX)
final class PartialRunTest {
  private final GateSite site;

  PartialRunTest(@TempDir Path directory) throws IOException {
    site = new GateSite(directory);
  }

  @AfterEach
  void stop() {
    site.close();
  }

  @Test
  void local_run_has_the_matrix_and_its_dependency_and_ignores_a_check_that_needs_another_worker() throws IOException {
    site.commit("""
        checks:
          build: {run: echo app > app, artifacts: [app]}
          unit: {after: [build], matrix: {N: [1, 2]}, run: grep app app}
          lint: {run: exit 1}
          licences: {queue: scanner}
        """);

    assertThat(site.expect(0, "agwp gate --local --only unit")).containsPattern("unit:2 +passed")
        .contains("3 checks passed. 2 checks were not selected.").doesNotContain("Gate passed", "lint");
  }

  @Test
  void server_runs_the_version_of_the_commit_without_new_secrets_and_a_full_gate_reuses_it() throws IOException {
    Command.installed("bwrap", "bubblewrap");
    site.startServer();
    site.environment.put("DEPLOY_KEY", "offered by the worker");
    site.worker("--run-checks --concurrency 2 --secret DEPLOY_KEY");
    String checks = """
        checks:
          build: {inputs: [source], run: cp source app, artifacts: [app]}
          unit: {after: [build], run: grep good app}
        """;
    site.shell("echo bad > source");
    site.commit(checks);
    site.shell("git checkout -q -b change");
    site.commit(checks.replace("grep good", "grep bad") + "  deploy: {run: exit 0, secrets: [DEPLOY_KEY]}\n");

    assertThat(site.expect(2, "agwp gate --only deploy")).contains("checks.yaml:4: check deploy cannot run", "secret DEPLOY_KEY");
    assertThat(site.expect(0, "agwp gate --timeout 2m --only unit")).contains("checks.yaml of the commit itself", "2 checks passed.");

    // The base's version of unit fails, and receives the artifact that the partial run has built.
    assertThat(site.expect(1, "agwp gate --timeout 2m --attestations ../out")).contains("Enqueued 1 check", "Failed: unit.");
    assertThat(site.shell("agwp gates list --json").lines()).singleElement().asString().contains("\"decision\":\"failed\"", "\"passed_count\":1");
    assertThat(site.expect(1, "agwp verify ../out --key ../worker.pub")).containsPattern("build +verified").endsWith(": unit, unit+own\n");
  }
}
