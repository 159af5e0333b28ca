package dev.agwp.bench.product;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.Outcome;
import dev.agwp.sdk.Worker;
import dev.agwp.sdk.WorkerListener;
import dev.agwp.sdk.model.Job;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** The main class of a {@link WorkerJvm}. One input line starts workers whose handlers do nothing, and a later line closes them. */
final class JavaWorker {
  static final String BEGUN = "BEGUN";
  static final String SECONDS = "SECONDS ";
  static final String CLOSED = "CLOSED";
  /** As an input line, requests the number of acknowledged reports. Also the prefix of the response. */
  static final String COUNT = "COUNT ";
  private static final int CONCURRENCY_MAX = 1_000;

  private JavaWorker() {}

  public static void main(String[] args) throws IOException, InterruptedException {
    Thread.setDefaultUncaughtExceptionHandler((thread, failed) -> {
      failed.printStackTrace();
      Runtime.getRuntime().halt(1);
    });
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      String[] fields = line.split("\t", -1);
      Stopwatch stopwatch = new Stopwatch(Integer.parseInt(fields[4]));
      try (AgwpClient client = AgwpClient.builder(URI.create(fields[0])).build()) {
        Map<Worker, Thread> workers = new LinkedHashMap<>();
        for (int left = Integer.parseInt(fields[3]); left > 0; left -= CONCURRENCY_MAX) {
          Worker.Builder builder = Worker.builder(client, "w" + workers.size(), List.of(fields[1])).concurrency(Math.min(left, CONCURRENCY_MAX));
          Worker worker = worker(builder, WorkerOptions.valueOf(fields[2]), stopwatch);
          workers.put(worker, new Thread(worker::run));
        }
        workers.values().forEach(Thread::start);
        while (COUNT.equals(input.readLine())) {
          System.out.println(COUNT + stopwatch.reported.get());
        }
        for (Map.Entry<Worker, Thread> worker : workers.entrySet()) {
          worker.getKey().close();
          worker.getValue().join();
        }
      }
      System.out.println(CLOSED);
    }
  }

  private static Worker worker(Worker.Builder builder, WorkerOptions options, Stopwatch stopwatch) {
    byte[] statement = (options == WorkerOptions.ATTESTED ? Agwp.STATEMENT : "").getBytes(StandardCharsets.UTF_8);
    return builder.listener(stopwatch).handler(job -> {
      stopwatch.start();
      return statement.length == 0 ? Outcome.passed(null) : Outcome.passed(null).withAttestation("application/vnd.in-toto+json", statement);
    });
  }

  /** Runs from the first handler call until the last report is acknowledged. */
  private static final class Stopwatch implements WorkerListener {
    private final int jobs;
    private final AtomicBoolean started = new AtomicBoolean();
    private final AtomicInteger reported = new AtomicInteger();
    private volatile long start;

    Stopwatch(int jobs) {
      this.jobs = jobs;
    }

    void start() {
      if (!started.get() && started.compareAndSet(false, true)) {
        start = System.nanoTime();
        System.out.println(BEGUN);
      }
    }

    @Override
    public void reported(Job job, Outcome outcome) {
      if (jobs == WorkerJvm.ANNOUNCE_EACH_JOB) {
        System.out.println(WorkerJvm.REPORTED);
      } else if (reported.incrementAndGet() == jobs) {
        System.out.println(SECONDS + (System.nanoTime() - start) / 1e9);
      }
    }
  }
}
