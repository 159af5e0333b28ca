package dev.agwp.bench.probe;

import dev.agwp.bench.measure.ChildProcess;
import dev.agwp.bench.measure.Timing;
import dev.agwp.bench.product.Agwp;
import dev.agwp.bench.product.LeanHttp;
import dev.agwp.bench.product.WorkerJvm;
import dev.agwp.bench.product.WorkerOptions;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/** The latency of one job in an idle system: from before the enqueue request until the Java worker's listener is notified of the report. */
public record IdleWorker(Agwp server, WorkerJvm jvm, WorkerOptions options, int concurrency) implements Probe.Figures {
  /** Time for the worker to return to its long poll. */
  private static final long IDLE_NANOS = 10_000_000;
  private static final int WARM_UP_JOBS_PER_SECOND = 100;
  private static final int SAMPLES_PER_SECOND = 75;

  @Override
  public Map<String, Double> measure(Timing timing) throws IOException, SQLException, InterruptedException {
    latencies((int) timing.warmUp().toSeconds() * WARM_UP_JOBS_PER_SECOND, 0);
    long[] nanos = latencies((int) (timing.seconds() * SAMPLES_PER_SECOND), IDLE_NANOS);
    Arrays.sort(nanos);
    Map<String, Double> figures = new LinkedHashMap<>();
    List.of(50, 99).forEach(percent -> figures.put("p" + percent + ", ms", nanos[nanos.length * percent / 100] / 1e6));
    return figures;
  }

  private long[] latencies(int samples, long idleNanos) throws IOException, SQLException, InterruptedException {
    String queue = server.fill(0);
    return jvm.withWorker(server.uri(), queue, concurrency, options, WorkerJvm.ANNOUNCE_EACH_JOB, worker -> {
      long[] nanos = new long[samples];
      try (LeanHttp producer = new LeanHttp(server.uri())) {
        // The first job waits for the worker to start.
        latency(producer, queue, worker);
        for (int i = 0; i < samples; i++) {
          LockSupport.parkNanos(idleNanos);
          nanos[i] = latency(producer, queue, worker);
        }
      }
      return nanos;
    });
  }

  private static long latency(LeanHttp producer, String queue, ChildProcess worker) throws IOException {
    long start = System.nanoTime();
    producer.post("/v1/jobs", Agwp.enqueueing(queue));
    worker.lineWith(WorkerJvm.REPORTED);
    return System.nanoTime() - start;
  }
}
