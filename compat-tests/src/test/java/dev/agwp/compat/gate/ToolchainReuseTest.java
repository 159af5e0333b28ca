package dev.agwp.compat.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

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

/** A pass holds only for the tools that it ran with. */
@Thorough
@Timeout(400)
@EnabledOnOs(OS.LINUX)
final class ToolchainReuseTest {
  private static final String BREAK_TOOL = "echo 'exit 1 # stricter' > ../tools/linter";
  private static final String REPAIR_TOOL = "echo 'exit 0' > ../tools/linter";
  private static final String NEW_COMMIT = "git commit -q --allow-empty -m Next";

  private final GateSite site;
  private final Path tools;

  ToolchainReuseTest(@TempDir Path directory) throws IOException {
    Command.installed("bwrap", "bubblewrap");
    site = new GateSite(directory);
    tools = directory.resolve("tools");
    site.shell("mkdir ../tools src && touch src/main && " + REPAIR_TOOL + " && chmod -R a+rx ../tools");
    site.environment.put("PATH", tools + ":" + site.environment.get("PATH"));
    site.commit("checks: {lint: {inputs: [src], run: linter}}");
  }

  @AfterEach
  void stop() {
    site.close();
  }

  @Test
  void a_pass_counts_only_while_the_queue_has_its_toolchain() throws IOException {
    site.startServer();
    Process worker = site.worker("--run-checks --mount " + tools);
    site.expect(0, "agwp gate --timeout 2m");

    site.shell(NEW_COMMIT + "; " + BREAK_TOOL);
    await("the running worker reports the change").atMost(GateSite.PATIENCE)
        .untilAsserted(() -> assertThat(site.shell("agwp gate --plan")).containsPattern("lint +run +its last pass ran with another toolchain"));
    assertThat(site.expect(1, "agwp gate --timeout 2m --commit HEAD~")).contains("Rerunning lint: its last pass ran with another toolchain.");

    GateSite.stop(worker);
    site.shell(REPAIR_TOOL);
    worker = site.worker("--run-checks --mount " + tools);
    site.expect(0, "agwp gate --timeout 2m");
    GateSite.stop(worker);
    assertThat(site.expect(0, NEW_COMMIT + "; agwp gate --timeout 1m")).contains("1 reused");

    site.worker("--run-checks --mount " + tools + " --toolchain other");
    assertThat(site.shell("agwp gate --plan")).containsPattern("lint +run +its last pass ran with another toolchain");
  }

  @Test
  void a_local_gate_repeats_no_pass_after_the_tools_changed() {
    String sandboxed = "agwp gate --local --sandbox bubblewrap --worker-option=--mount=" + tools;
    site.expect(0, "agwp gate --local");
    site.expect(0, sandboxed);

    site.shell(BREAK_TOOL);

    assertThat(site.expect(1, sandboxed)).contains("another toolchain", "Failed: lint.");
    assertThat(site.expect(1, "agwp gate --local")).contains("Failed: lint.");
    assertThat(site.shell(NEW_COMMIT + "; agwp gate --local --plan")).containsPattern("lint +run +a local gate without a sandbox");
  }
}
