package dev.agwp.bench;

import dev.agwp.bench.measure.Folders;
import dev.agwp.bench.measure.Postgres;
import dev.agwp.bench.product.Agwp;
import dev.agwp.bench.product.Claimed;
import dev.agwp.bench.product.HttpClaims;
import dev.agwp.bench.product.HttpWorker;
import dev.agwp.bench.product.LeanHttp;
import dev.agwp.bench.product.Storage;
import dev.agwp.bench.report.Machine;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Whether size and latency level out while jobs go through as fast as they can and are removed some minutes after they ended. */
@Command(name = "soak", mixinStandardHelpOptions = true, sortOptions = false,
    description = "Has jobs go through at full speed for long, with retention; the report is target/soak.md.")
final class Soak implements Callable<Integer> {
  private static final int CALLERS = 16;
  private static final int JOBS_AT_ONCE = 10_000;
  private static final int CALLS_A_MINUTE = 3_000;
  private static final int MIDDLE = 50;
  private static final int NEARLY_ALL = 99;
  private static final double MILLION = 1e6;
  private static final Pattern BYTES = Pattern.compile("(?m)^agwp_database_bytes\\{[^}]*} (\\S+)$");

  @ParentCommand
  private Bench bench;

  @Option(names = "--minutes", paramLabel = "N", defaultValue = "60", description = "How long (default: ${DEFAULT-VALUE}).")
  private int minutes;

  @Option(names = "--retain-minutes", paramLabel = "N", defaultValue = "5",
      description = "How long jobs, and events of the audit log, are kept (default: ${DEFAULT-VALUE}).")
  private int retainMinutes;

  /**
   * What a minute was like.
   *
   * @param megabytes what the database took at its end
   * @param middleMs a lone claim, or completion, beside the others: half were answered in less
   * @param mostMs 99 of 100 were
   */
  record Minute(double jobsPerSecond, double megabytes, double middleMs, double mostMs) {}

  @Override
  public Integer call() throws IOException, SQLException, InterruptedException {
    Files.createDirectories(Folders.SCRATCH);
    String kept = retainMinutes + "m";
    List<Minute> all = new ArrayList<>();
    try (Postgres postgres = Postgres.start();
        Agwp server = new Agwp("agwp-soaked", bench.server(), Storage.on(postgres),
            "--retain-succeeded", kept, "--retain-audit", kept, "--audit-key", key().toString())) {
      for (int i = 1; i <= minutes; i++) {
        Minute minute = minute(server);
        all.add(minute);
        System.out.println(line(i, minute));
        Files.writeString(Folders.TARGET.resolve("soak.md"), table(all, postgres));
      }
    }
    return 0;
  }

  private static Path key() throws IOException {
    try {
      byte[] key = KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPrivate().getEncoded();
      return Files.writeString(Folders.SCRATCH.resolve("audit.pem"),
          "-----BEGIN PRIVATE KEY-----\n" + Base64.getEncoder().encodeToString(key) + "\n-----END PRIVATE KEY-----\n");
    } catch (NoSuchAlgorithmException inNoJdk) {
      throw new IllegalStateException(inNoJdk);
    }
  }

  private static Minute minute(Agwp server) throws IOException, SQLException, InterruptedException {
    URI uri = server.uri();
    long start = System.nanoTime();
    long end = start + Duration.ofMinutes(1).toNanos();
    ExecutorService alone = Executors.newSingleThreadExecutor();
    try {
      Future<List<Double>> calls = alone.submit(() -> loneCalls(uri, end));
      int jobs = 0;
      while (System.nanoTime() < end) {
        String queue = Agwp.nextQueue();
        server.enqueue(queue, JOBS_AT_ONCE, Agwp.JOBS_PER_ENQUEUE, 1);
        jobs += new HttpClaims(server, HttpClaims.BATCH, true).drain(queue, JOBS_AT_ONCE, CALLERS).jobs();
      }
      double seconds = (System.nanoTime() - start) / 1e9;
      List<Double> ms = calls.get();
      return new Minute(jobs / seconds, megabytes(uri), ms.get(ms.size() * MIDDLE / 100), ms.get(ms.size() * NEARLY_ALL / 100));
    } catch (ExecutionException failed) {
      throw new IOException("a lone call failed: " + failed.getCause(), failed.getCause());
    } finally {
      alone.shutdownNow();
    }
  }

  /** How many milliseconds each took, in order. */
  private static List<Double> loneCalls(URI uri, long end) throws IOException {
    List<Double> ms = new ArrayList<>();
    try (LeanHttp http = new LeanHttp(uri)) {
      HttpWorker worker = new HttpWorker(http, "alone", "w1");
      while (System.nanoTime() < end && ms.size() < CALLS_A_MINUTE) {
        http.post("/v1/jobs", Agwp.enqueueing("alone"));
        long start = System.nanoTime();
        Claimed job = worker.claim(1).get(0);
        long claimed = System.nanoTime();
        worker.complete(job);
        ms.add((claimed - start) / MILLION);
        ms.add((System.nanoTime() - claimed) / MILLION);
      }
    }
    ms.sort(null);
    return ms;
  }

  private static double megabytes(URI uri) throws IOException {
    try (LeanHttp http = new LeanHttp(uri)) {
      return BYTES.matcher(http.get("/metrics")).results().map(MatchResult::group).mapToDouble(
          line -> Double.parseDouble(line.substring(line.lastIndexOf(' ')))).sum() / MILLION;
    }
  }

  private String table(List<Minute> all, Postgres postgres) throws SQLException, IOException {
    Machine machine = Machine.here(postgres, bench.commit());
    StringBuilder table = new StringBuilder("`compat-tests/bench/run soak --minutes " + minutes + " --retain-minutes " + retainMinutes
        + "`\n\n" + machine.commit() + " on " + machine.hardware() + ", " + machine.java() + ", "
        + machine.database() + "\n\n"
        + "| minute | jobs/s | MB | lone call p50, ms | p99, ms |\n| ---: | ---: | ---: | ---: | ---: |\n");
    for (int i = 0; i < all.size(); i++) {
      table.append(line(i + 1, all.get(i))).append('\n');
    }
    return table.toString();
  }

  private static String line(int number, Minute minute) {
    return String.format(Locale.ROOT, "| %d | %.0f | %.0f | %.1f | %.1f |", number, minute.jobsPerSecond(), minute.megabytes(),
        minute.middleMs(), minute.mostMs());
  }
}
