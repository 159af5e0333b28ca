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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Runs the script of a workspace once, in a sandbox. */
final class ScriptLauncher {
  private static final String LAUNCHER = resource("launcher.sh");
  /** A process that escaped from an unsandboxed script can keep the output open. */
  private static final Duration READ_TO_END = Duration.ofSeconds(5);
  /** The launcher's own grace period ends a little later than the worker's. */
  private static final Duration EXIT_MARGIN = Duration.ofSeconds(2);
  /** Without a sandbox, a service needs some time to release what outlives its process, such as shared memory. */
  private static final Duration SERVICE_GRACE = Duration.ofSeconds(2);
  /** A launcher whose script has ended exits immediately, unless the machine is overloaded. */
  private static final Duration LAUNCHER_EXIT = Duration.ofSeconds(30);
  private static final Duration MIN_START_LIMIT = Duration.ofMinutes(1);
  private static final Duration START_POLL = Duration.ofMillis(10);
  /** The statuses after SIGHUP, SIGINT and SIGTERM. */
  private static final Set<Integer> STOP_SIGNALS = Set.of(129, 130, 143);

  private final Sandbox sandbox;
  private final Duration killGrace;

  ScriptLauncher(Sandbox sandbox, Duration killGrace) {
    this.sandbox = sandbox;
    this.killGrace = killGrace;
  }

  /**
   * Runs the script of a check after its services, and returns the script's exit status, or nothing after a timeout.
   *
   * @param lostServices receives the name of each service that stopped while the script ran, if the script failed
   * @throws SetupException also if a service does not start
   */
  OptionalInt run(Workspace workspace, CheckJob job, Map<String, String> variables, Consumer<String> lostServices)
      throws IOException, SetupException, InterruptedException {
    boolean network = job.spec().network();
    Duration timeout = Duration.ofSeconds(job.spec().timeoutSeconds());
    if (job.spec().services().isEmpty()) {
      return run(workspace, network, variables, timeout, job.log());
    }
    Map<String, String> extended = new LinkedHashMap<>(variables);
    extended.put("AGWP_TMPDIR", (sandbox.isolates() ? Workspace.TMP : workspace.tmp()).toString());
    try (Services services = new Services(job, !sandbox.isolates() || (network && sandbox.sharesNetwork()))) {
      OptionalInt status = launch(workspace, network, extended, timeout, services.scriptOutput(), Optional.of(services));
      if (status.orElse(1) != 0) {
        services.scriptFailed();
        services.lost().forEach(lostServices);
      }
      return status;
    }
  }

  /**
   * Returns the script's exit status, or nothing after a timeout. No process of the script is left when this method ends.
   *
   * @throws IOException if the sandbox did not start the script
   * @throws SetupException if the script needs network access, and the sandbox cannot provide it safely
   */
  OptionalInt run(Workspace workspace, boolean network, Map<String, String> variables, Duration timeout, OutputStream log)
      throws IOException, SetupException, InterruptedException {
    return launch(workspace, network, variables, timeout, log, Optional.empty());
  }

  private OptionalInt launch(Workspace workspace, boolean network, Map<String, String> variables, Duration timeout, OutputStream log,
      Optional<Services> services) throws IOException, SetupException, InterruptedException {
    StartMarker output = new StartMarker(log);
    List<String> launcher = new ArrayList<>(List.of("bash", "-c", LAUNCHER, "launcher", output.text()));
    launcher.addAll(sandbox.isolates() ? List.of(Sandbox.CHECKOUT.toString(), Sandbox.SCRIPT.toString(), String.valueOf(killGrace.toMillis() / 100))
        : List.of(workspace.checkout().toString(), workspace.script().toString()));
    // An isolated launcher applies the grace period itself.
    ProcessTree process = ProcessTree.start(List.of(), sandbox.prepare(workspace, network, launcher), sandbox.isolates() ? Duration.ZERO : killGrace,
        builder -> {
          GitCheckout.enter(workspace.tmp(), builder);
          sandbox.restrict(builder.environment());
          builder.redirectErrorStream(services.isEmpty());
        });
    LauncherCommands commands = new LauncherCommands(process.stdin(), output);
    List<Thread> readers =
        Stream.concat(Stream.of(process.outputReader(output)), services.stream().map(any -> process.errorReader(commands))).toList();
    Optional<SetupException> serviceFailure = Optional.empty();
    OptionalInt status = OptionalInt.empty();
    Runnable disconnect = () -> {};
    try (process) {
      readers.forEach(Thread::start);
      if (network && !sandbox.sharesNetwork()) {
        disconnect = connect(process, workspace);
      }
      sendVariables(process.stdin(), services.isPresent(), sandbox.variables(workspace), variables);
      try {
        status = services.isPresent() ? runWithServices(process, commands, services.get(), timeout) : awaitScript(process, output, timeout);
      } catch (SetupException failure) {
        serviceFailure = Optional.of(failure);
      } finally {
        if (status.isEmpty() && sandbox.isolates()) {
          stop(process, workspace);
        }
        if (services.isPresent()) {
          closeInput(process);
          process.close(SERVICE_GRACE);
        }
      }
    } finally {
      disconnect.run();
      for (Thread reader : readers) {
        reader.join(READ_TO_END.toMillis());
      }
      output.detach();
    }
    if (!output.hasStarted()) {
      throw new IOException(output.diagnostics().isEmpty() ? "it ended without a message" : output.diagnostics());
    }
    if (serviceFailure.isPresent()) {
      throw serviceFailure.get();
    }
    if (ProcessTree.hasOwnSession() ? STOP_SIGNALS.contains(status.orElse(0)) : status.orElse(0) != 0) {
      // A supervisor that signals every process may reach the worker later. The worker then releases the job instead of failing it.
      Thread.sleep(EXIT_MARGIN.toMillis());
    }
    return status;
  }

  /** The timeout begins when the sandbox is ready, so that a slow sandbox cannot fail the commit. */
  private static OptionalInt awaitScript(ProcessTree process, StartMarker output, Duration timeout) throws InterruptedException {
    long deadline = System.nanoTime() + Math.max(timeout.toNanos(), MIN_START_LIMIT.toNanos());
    while (!output.hasStarted() && process.waitFor(START_POLL).isEmpty()) {
      if (System.nanoTime() - deadline > 0) {
        return OptionalInt.empty();
      }
    }
    return process.waitFor(timeout);
  }

  private static OptionalInt runWithServices(ProcessTree process, LauncherCommands commands, Services services, Duration timeout)
      throws SetupException, IOException, InterruptedException {
    CompletableFuture<?> exit = process.process().onExit();
    services.start(commands, exit);
    if (!services.runScript(commands, exit, timeout)) {
      return OptionalInt.empty();
    }
    closeInput(process);
    return process.waitFor(LAUNCHER_EXIT);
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

  private static void sendVariables(OutputStream input, boolean hasServices, Map<String, String> defaults, Map<String, String> variables) {
    StringBuilder records = new StringBuilder(hasServices ? "services\0" : "\0");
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
      closeInput(process);
      ended = process.waitFor(killGrace.plus(EXIT_MARGIN)).isPresent();
    } finally {
      if (!ended) {
        sandbox.kill(workspace);
      }
    }
  }

  private static void closeInput(ProcessTree process) {
    try {
      process.stdin().close();
    } catch (IOException exited) {
      // The launcher no longer reads its input.
    }
  }

  static String resource(String name) {
    try (InputStream content = requireNonNull(ScriptLauncher.class.getResourceAsStream(name))) {
      return new String(content.readAllBytes(), UTF_8);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
