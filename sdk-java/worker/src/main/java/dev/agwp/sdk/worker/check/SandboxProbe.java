package dev.agwp.sdk.worker.check;

import dev.agwp.sdk.worker.process.OutputTail;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Tests a sandbox with a script that writes to its checkout and to the caches. */
final class SandboxProbe {
  private static final String SCRIPT = "while IFS= read -r each; do : > \"$each/.agwp-probe\"; done <<< \"$DIRECTORIES\"";
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private SandboxProbe() {}

  /** Returns the sandbox if it works, and otherwise throws with the cause. */
  static Sandbox test(Sandbox sandbox, List<Mount> caches, boolean network, Consumer<String> warnings, Progress progress)
      throws IOException, InterruptedException {
    Map<String, String> directories =
        Map.of("DIRECTORIES", caches.stream().map(cache -> cache.target() + "\n").collect(Collectors.joining()) + ".");
    return progress.during(network ? "Testing the sandbox's network" : "Testing the sandbox", () -> {
      OutputTail output = new OutputTail();
      try (Workspace workspace = new Workspace(SCRIPT, warnings)) {
        if (new ScriptLauncher(sandbox, Duration.ZERO).run(workspace, network, directories, TIMEOUT, output).orElse(1) != 0) {
          throw new IOException(output.text());
        }
      } catch (SetupException failure) {
        throw new IOException(failure.getMessage(), failure);
      }
      return sandbox;
    });
  }
}
