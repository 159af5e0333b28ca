package dev.agwp.bench.product;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.Outcome;
import dev.agwp.sdk.Worker;
import dev.agwp.sdk.WorkerListener;
import dev.agwp.sdk.model.Job;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** The SDK's worker for Java with a handler that does nothing. Says how long a queue took it, then works until it is ended. */
final class JavaWorker {
  private JavaWorker() {}

  public static void main(String[] args) {
    String queue = args[1];
    int callers = Integer.parseInt(args[2]);
    byte[] statement = args[5].getBytes(StandardCharsets.UTF_8);
    AgwpClient client = AgwpClient.builder(URI.create(args[0])).build();
    Worker.builder(client, "w1", List.of(queue))
        .concurrency(callers)
        .listener(new Stopwatch(Integer.parseInt(args[3]), Integer.parseInt(args[4])))
        .handler(job -> Outcome.passed(null).withAttestation("application/vnd.in-toto+json", statement))
        .run();
  }

  /** Starts after the jobs that warm up and stops after the last one. */
  private static final class Stopwatch implements WorkerListener {
    private final int startAfter;
    private final int count;
    private final AtomicInteger reported = new AtomicInteger();
    private volatile long start;

    Stopwatch(int startAfter, int count) {
      this.startAfter = startAfter;
      this.count = count;
    }

    @Override
    public void reported(Job job, Outcome outcome) {
      int number = reported.incrementAndGet();
      if (number == startAfter) {
        start = System.nanoTime();
        System.out.println("BEGUN");
      } else if (number == startAfter + count) {
        System.out.println("RESULT Java " + System.getProperty("java.version") + ": " + count + " " + (System.nanoTime() - start) / 1e9);
      }
    }
  }
}
