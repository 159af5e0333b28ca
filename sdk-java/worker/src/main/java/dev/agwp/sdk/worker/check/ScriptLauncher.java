package dev.agwp.sdk.worker.check;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.agwp.checks.run.SetupFailure;
import dev.agwp.sdk.worker.git.GitCheckout;
import dev.agwp.sdk.worker.process.ProcessTree;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/** Runs the script of a workspace once, in a sandbox. */
final class ScriptLauncher {
  private static final String LAUNCHER = resource("launcher.sh");
  /** A process that escaped from an unsandboxed script can keep the output open. */
  private static final Duration READ_TO_END = Duration.ofSeconds(5);
  /** The launcher's own grace period ends a little later than the worker's. */
  private static final Duration EXIT_MARGIN = Duration.ofSeconds(2);
  /** The statuses after SIGHUP, SIGINT and SIGTERM. */
  private static final Set<Integer> STOP_SIGNALS = Set.of(129, 130, 143);

  private final Sandbox sandbox;
  private final Duration killGrace;

  ScriptLauncher(Sandbox sandbox, Duration killGrace) {
    this.sandbox = sandbox;
    this.killGrace = killGrace;
  }

  /**
   * Returns the script's exit status, or nothing after a timeout. No process of the script is left when this method ends.
   *
   * @throws IOException if the sandbox did not start the script
   * @throws SetupException if the script needs network access, and the sandbox cannot provide it safely
   */
  OptionalInt run(Workspace workspace, boolean network, Map<String, String> variables, Duration timeout, OutputStream log)
      throws IOException, SetupException, InterruptedException {
    StartMarker output = new StartMarker(log);
    List<String> launcher = new ArrayList<>(List.of("bash", "-c", LAUNCHER, "launcher", output.text()));
    launcher.addAll(sandbox.isolates() ? List.of(Sandbox.CHECKOUT.toString(), Sandbox.SCRIPT.toString(), String.valueOf(killGrace.toMillis() / 100))
        : List.of(workspace.checkout().toString(), workspace.script().toString()));
    // An isolated launcher applies the grace period itself.
    ProcessTree process = ProcessTree.start(List.of(), sandbox.prepare(workspace, network, launcher), sandbox.isolates() ? Duration.ZERO : killGrace,
        builder -> {
          GitCheckout.enter(workspace.tmp(), builder);
          sandbox.restrict(builder.environment());
        });
    Thread reader = process.outputReader(output);
    OptionalInt status = OptionalInt.empty();
    Runnable disconnect = () -> {};
    try (process) {
      reader.start();
      if (network && !sandbox.sharesNetwork()) {
        disconnect = connect(process, workspace);
      }
      sendVariables(process.stdin(), sandbox.variables(workspace), variables);
      try {
        status = process.waitFor(timeout);
      } finally {
        if (status.isEmpty() && sandbox.isolates()) {
          stop(process, workspace);
        }
      }
    } finally {
      disconnect.run();
      reader.join(READ_TO_END.toMillis());
      output.detach();
    }
    if (!output.hasStarted()) {
      throw new IOException(output.diagnostics().isEmpty() ? "it ended without a message" : output.diagnostics());
    }
    if (ProcessTree.hasOwnSession() ? STOP_SIGNALS.contains(status.orElse(0)) : status.orElse(0) != 0) {
      // A supervisor that signals every process may reach the worker later. The worker then releases the job instead of failing it.
      Thread.sleep(EXIT_MARGIN.toMillis());
    }
    return status;
  }

  /** The launcher waits for its variables, so the script cannot use the network before this method has restricted it. */
  private Runnable connect(ProcessTree process, Workspace workspace) throws SetupException, InterruptedException {
    try {
      return sandbox.connect(process.handle(), workspace);
    } catch (IOException failure) {
      stop(process, workspace);
      throw new SetupException(SetupFailure.NETWORK_UNAVAILABLE,
          "the worker cannot isolate a check with network: true (" + String.valueOf(failure.getMessage()).replace('\n', ' ') + "). "
              + PrivateNetwork.REMEDY);
    }
  }

  private static void sendVariables(OutputStream input, Map<String, String> defaults, Map<String, String> variables) {
    StringBuilder records = new StringBuilder();
    Stream.of(defaults, variables).forEach(each -> each.forEach((name, value) -> records.append(name).append('=').append(value).append('\0')));
    try {
      input.write(records.append('\0').toString().getBytes(UTF_8));
      input.flush();
    } catch (IOException exited) {
      // The sandbox did not start, and its output says why.
    }
  }

  /** A signal to the sandbox would kill the script without running its traps, so the launcher signals the processes inside. */
  private void stop(ProcessTree process, Workspace workspace) throws InterruptedException {
    boolean ended = false;
    try {
      process.stdin().close();
      ended = process.waitFor(killGrace.plus(EXIT_MARGIN)).isPresent();
    } catch (IOException exited) {
      // The launcher no longer reads its input.
    } finally {
      if (!ended) {
        sandbox.kill(workspace);
      }
    }
  }

  private static String resource(String name) {
    try (InputStream content = requireNonNull(ScriptLauncher.class.getResourceAsStream(name))) {
      return new String(content.readAllBytes(), UTF_8);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
