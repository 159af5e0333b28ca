package dev.agwp.bench.product;

import dev.agwp.bench.measure.ChildProcess;
import dev.agwp.bench.measure.Folders;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** A JVM that runs {@link JavaWorker}s, one after another. It starts on first use. */
public final class WorkerJvm implements AutoCloseable {
  /** The line that a worker prints when the server has acknowledged a report, if it is started with {@link #ANNOUNCE_EACH_JOB}. */
  public static final String REPORTED = "REPORTED";
  public static final int ANNOUNCE_EACH_JOB = 0;
  private static final int RUN_SECONDS_MAX = 300;

  private final Path sdkJar;
  private Optional<ChildProcess> running = Optional.empty();

  public WorkerJvm(Path sdkJar) {
    this.sdkJar = sdkJar;
  }

  /** Reads the output of a running worker. */
  public interface Measurement<T> {
    T of(ChildProcess process) throws IOException, SQLException;
  }

  /**
   * Starts a worker, measures it and closes it. A failure ends the JVM, and the next call starts a new one.
   *
   * @param jobs the number of jobs to time, or {@link #ANNOUNCE_EACH_JOB}
   */
  public <T> T withWorker(URI server, String queue, int concurrency, WorkerOptions options, int jobs, Measurement<T> measurement)
      throws IOException, SQLException {
    ChildProcess process = process();
    Future<?> watchdog = CompletableFuture.runAsync(process::close, CompletableFuture.delayedExecutor(RUN_SECONDS_MAX, TimeUnit.SECONDS));
    try {
      process.send("%s\t%s\t%s\t%s\t%s".formatted(server, queue, options, concurrency, jobs));
      T measured = measurement.of(process);
      process.send("close");
      process.lineWith(JavaWorker.CLOSED);
      return measured;
    } catch (IOException | SQLException failed) {
      close();
      throw failed;
    } finally {
      watchdog.cancel(false);
    }
  }

  public long pid() throws IOException {
    return process().pid();
  }

  private ChildProcess process() throws IOException {
    if (running.isEmpty()) {
      String classPath = Folders.TARGET.resolve("classes") + File.pathSeparator + sdkJar;
      // The options of the benchmark's own JVM, in which db-scheduler runs.
      List<String> command = List.of(Agwp.java().get(0), "-Xmx1g", "-cp", classPath, JavaWorker.class.getName());
      running = Optional.of(ChildProcess.startWithInput("worker-java", command));
    }
    return running.orElseThrow();
  }

  @Override
  public void close() {
    running.ifPresent(ChildProcess::close);
    running = Optional.empty();
  }
}
