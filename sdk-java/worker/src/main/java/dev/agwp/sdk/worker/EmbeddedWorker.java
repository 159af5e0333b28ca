package dev.agwp.sdk.worker;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.Worker;
import dev.agwp.sdk.worker.check.CheckRunner;
import dev.agwp.sdk.worker.process.Watchdog;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;

/** {@code ag-worker --run-checks} on threads of another program. It handles no signals, and ignores the variables that configure a client. */
@NullMarked
public final class EmbeddedWorker implements AutoCloseable {
  private final AgWorker options = new AgWorker();
  private final LineBuffer lines;
  private final ProgressLines progress;
  private final CheckRunner runner;
  private Optional<Running> running = Optional.empty();

  private record Running(Worker worker, Thread claims, ToolchainReporter toolchain) {}

  /**
   * Tests the sandbox, which needs no server yet.
   *
   * @param arguments the options of ag-worker
   * @param slowSteps receives the progress of a slow start or preparation of a check, such as the pull of an image, from any thread
   * @throws IllegalArgumentException if an option is invalid or the sandbox cannot start
   */
  public EmbeddedWorker(List<String> arguments, PrintStream log, Consumer<String> slowSteps) throws InterruptedException {
    try {
      new CommandLine(options).setExpandAtFiles(false).parseArgs(arguments.toArray(String[]::new));
    } catch (CommandLine.ParameterException invalid) {
      throw new IllegalArgumentException(invalid.getMessage(), invalid);
    }
    options.output.printTo(log);
    lines = new LineBuffer(new PrintWriter(log, true, StandardCharsets.UTF_8), Integer.MAX_VALUE);
    lines.start();
    progress = new ProgressLines(lines, options.json);
    progress.copyPreparationsTo(slowSteps);
    runner = options.checkRunner(progress);
  }

  /**
   * Reports the toolchain and starts to claim checks.
   *
   * @param token the client's token, which is masked in the output of checks
   * @throws IllegalArgumentException if an option is invalid
   */
  public void start(AgwpClient client, URI server, String token) {
    Worker worker = options.builder(client, progress).handler(options.checkHandler(runner, client, () -> List.of(token), () -> {}, progress));
    Thread claims = new Thread(worker::run, "agwp-claims");
    claims.setUncaughtExceptionHandler((thread, failure) -> progress.warning("the worker stopped: " + failure));
    ToolchainReporter toolchain = options.toolchainReporter(runner, client, progress);
    running = Optional.of(new Running(worker, claims, toolchain));
    claims.start();
    toolchain.start();
    progress.ready(server, options.queues, options.label());
  }

  public boolean isRunning() {
    return running.filter(started -> started.claims().isAlive()).isPresent();
  }

  /** Stops the running checks and releases their claims. */
  @Override
  public void close() {
    running.ifPresent(started -> {
      started.toolchain().close();
      started.worker().close();
    });
    Watchdog.stopIfIdle();
    lines.awaitWritten();
  }
}
