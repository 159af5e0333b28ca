package dev.agwp.compat.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.testing.Checkout;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The services of checks in a sandbox. The grace period exceeds the gate's timeout, so no test passes by waiting for it. */
@CiTier
@Timeout(300)
@EnabledOnOs(OS.LINUX)
final class CheckServicesTest {
  private static final String LOCAL_GATE = "agwp gate --local --timeout 2m --worker-option=--kill-grace=5m --sandbox ";
  /** Uses only the programs of the test image. */
  private static final String CHECKS = """
      defaults:
        services:
          db:
            run: |
              trap '' TERM
              mkdir "$AGWP_TMPDIR/data"
              echo "listening in $PWD" > /dev/stderr
              : > up
              sleep 600
            ready: test -e up
      checks:
        passes: {run: test -d "$AGWP_TMPDIR/data"}
        retried: {run: echo "own failure"; kill -KILL -1; exit 3, retries: 1}
        slow: {run: trap 'echo cleaned up' EXIT; sleep 600, timeout_seconds: 1}
        broken:
          run: exit 0
          services:
            cache: {run: echo "no such config"; exit 2, ready: exit 1}
      """;

  private final GateSite site;

  CheckServicesTest(@TempDir Path directory) throws IOException {
    Command.installed("bwrap", "bubblewrap");
    site = new GateSite(directory);
  }

  @AfterEach
  void stop() {
    site.close();
  }

  @Test
  void services_run_in_bubblewrap() throws IOException {
    assertOutcomes("bubblewrap");
  }

  @Test
  @Thorough
  void services_run_in_a_container() throws IOException {
    TestImage.build(site);

    assertOutcomes("container --worker-option=--image=" + TestImage.NAME);
  }

  private void assertOutcomes(String sandbox) throws IOException {
    site.commit(CHECKS);

    assertThat(site.expect(1, LOCAL_GATE + sandbox)).containsPattern("passes +passed").containsPattern("retried +failed .* exit status 3")
        .containsPattern("slow +failed .* timed out").contains("service_failed: service cache exited with status 2: no such config",
            "[db] listening in /sandbox/checkout", "Starting try 2 of 2", "cleaned up", "Failed: retried, slow. Dead: broken.");
  }

  @Test
  @Thorough
  void the_next_gate_tries_a_failed_service_again_and_a_cancellation_ends_it() throws IOException {
    site.startServer();
    site.shell("mkdir ../tools");
    site.worker("--run-checks --kill-grace 5m --mount ../tools:/tools");
    site.commit("checks: {unit: {run: exit 0, services: {db: {run: cat /tools/config; touch up, ready: test -e up}}}}");

    assertThat(site.expect(2, "agwp gate --timeout 2m")).contains("No decision", "service db exited with status 1", "/tools/config");
    assertThat(site.expect(0, "touch ../tools/config; agwp gate --timeout 2m")).contains("1 check passed").doesNotContain("Flaky");

    String name = site.directory + "/service";
    site.commit("checks: {unit: {run: exit 0, services: {db: {run: trap '' TERM; exec -a %s sleep 600, ready: exit 1, timeout_seconds: 600}}}}"
        .formatted(name));
    site.start("gate", "agwp gate --timeout 4m");
    await().atMost(GateSite.PATIENCE).until(() -> isRunning(name));
    site.shell("agwp jobs cancel \"$(agwp jobs list --state claimed --json | grep -oE '[0-9a-f-]{36}' | sed -n 1p)\"");
    await().atMost(GateSite.PATIENCE).until(() -> !isRunning(name));
  }

  private boolean isRunning(String name) {
    return site.run("grep -qsa '^" + name + "' /proc/[0-9]*/cmdline").status() == 0;
  }

  @Test
  @Thorough
  void the_postgresql_recipe_of_the_manual_works() throws IOException {
    Command.installed("pg_config", "postgresql");
    site.commit(Pattern.compile("```yaml\n(.*?)```", Pattern.DOTALL).matcher(Files.readString(Checkout.path("server/docs/services.md"))).results()
        .findFirst().orElseThrow().group(1));

    assertThat(site.expect(0, LOCAL_GATE + "bubblewrap")).contains("1 check passed");
  }
}
