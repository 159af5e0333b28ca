package dev.agwp.bench.product;

import dev.agwp.bench.measure.Contender;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The Java worker in a JVM that stays warm between runs, timed from its first job as db-scheduler is. */
public record JvmWorker(String label, Agwp server, WorkerJvm jvm, WorkerOptions options) implements Contender {
  /** Is called with the worker's process ID when the first job starts. */
  public interface Watch {
    Span begins(long pid) throws IOException, SQLException;
  }

  /** Is called after the last job, while the worker still runs. */
  public interface Span {
    void ends(Result result) throws IOException, SQLException;
  }

  @Override
  public String name() {
    return options.describe(label);
  }

  @Override
  public String version() {
    return "Java " + System.getProperty("java.version");
  }

  @Override
  public Result run(int jobs, int callers) throws IOException, SQLException, InterruptedException {
    return drain(server.fill(jobs, options.jobFields()), jobs, callers, pid -> result -> {});
  }

  /** Returns the number of jobs that a new worker completes in this time. */
  public int jobsIn(Duration time, String queue, int callers) throws IOException, SQLException {
    return jvm.withWorker(server.uri(), queue, callers, options, Integer.MAX_VALUE, process -> {
      new CompletableFuture<Boolean>().completeOnTimeout(true, time.toMillis(), TimeUnit.MILLISECONDS).join();
      process.send(JavaWorker.COUNT);
      return Integer.parseInt(process.lineWith(JavaWorker.COUNT).substring(JavaWorker.COUNT.length()));
    });
  }

  /** Completes this many jobs of a filled queue. */
  public Result drain(String queue, int jobs, int callers, Watch watch) throws IOException, SQLException {
    return jvm.withWorker(server.uri(), queue, callers, options, jobs, process -> {
      process.lineWith(JavaWorker.BEGUN);
      Span span = watch.begins(process.pid());
      String seconds = process.lineWith(JavaWorker.SECONDS).substring(JavaWorker.SECONDS.length());
      Result result = new Result(jobs, Double.parseDouble(seconds));
      span.ends(result);
      return result;
    });
  }
}
