package dev.agwp.bench.product;

import dev.agwp.bench.measure.Contender;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Concurrent HTTP clients, each with its own thread and connection, timed from their common start. */
final class Callers {
  /** Returned by a step when its client has no more work. */
  static final int DONE = -1;
  private static final long RUN_SECONDS_MAX = 120;

  private Callers() {}

  interface Step {
    /** Returns the number of jobs that the client with this number processed, or {@link #DONE}. */
    int run(LeanHttp http, int number) throws IOException;
  }

  /** Repeats the step until the clients have processed this many jobs. */
  static Contender.Result run(int jobs, int callers, URI server, Step step) throws IOException, InterruptedException {
    List<LeanHttp> connections = new ArrayList<>();
    ExecutorService threads = Executors.newFixedThreadPool(callers);
    try {
      AtomicInteger processed = new AtomicInteger();
      List<Callable<Void>> clients = new ArrayList<>();
      for (int i = 0; i < callers; i++) {
        connections.add(new LeanHttp(server));
        clients.add(client(connections.get(i), i, step, processed, jobs));
      }
      long start = System.nanoTime();
      List<Future<Void>> finished = threads.invokeAll(clients);
      double seconds = (System.nanoTime() - start) / 1e9;
      for (Future<Void> client : finished) {
        client.get();
      }
      if (processed.get() < jobs) {
        throw new IOException("only " + processed + " of " + jobs + " jobs were processed in " + RUN_SECONDS_MAX + " s");
      }
      return new Contender.Result(processed.get(), seconds);
    } catch (ExecutionException failed) {
      throw new IOException("a caller failed: " + failed.getCause(), failed.getCause());
    } finally {
      threads.shutdownNow();
      for (LeanHttp connection : connections) {
        connection.close();
      }
    }
  }

  private static Callable<Void> client(LeanHttp http, int number, Step step, AtomicInteger processed, int jobs) {
    return () -> {
      long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(RUN_SECONDS_MAX);
      try {
        for (int count = 0; count != DONE && processed.addAndGet(count) < jobs && System.nanoTime() < deadline;) {
          count = step.run(http, number);
        }
        return null;
      } catch (IOException failed) {
        // This client's jobs will never finish, so stop the other clients.
        processed.addAndGet(jobs);
        throw failed;
      }
    };
  }
}
