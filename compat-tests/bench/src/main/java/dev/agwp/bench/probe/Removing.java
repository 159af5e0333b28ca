package dev.agwp.bench.probe;

import dev.agwp.bench.measure.Callers;
import dev.agwp.bench.measure.Row;
import dev.agwp.bench.measure.Spread;
import dev.agwp.bench.measure.Sql;
import dev.agwp.bench.product.Agwp;
import dev.agwp.bench.product.HttpCaller;
import dev.agwp.bench.product.HttpClaims;
import dev.agwp.bench.product.LeanHttp;
import dev.agwp.bench.product.Way;
import java.io.IOException;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * How much slower jobs go through, one at a time, while a million old ones are removed with their attestations. One server is timed in short
 * spans, and its retention is switched on and off: what else the machine does slows both.
 */
public record Removing(String database, Supplier<Agwp> started) implements Probe {
  public static final String SLOWER = "time of a job, to before and after";

  private static final int CALLERS = 64;
  private static final int JOBS_AT_ONCE = 3_000;
  private static final int TURNS = 3;
  private static final int SPAN_SECONDS = 15;
  private static final Pattern LEFT = Pattern.compile("\"succeeded\":(\\d+)");

  @Override
  public String name() {
    return Row.FLAT + "removing, " + database;
  }

  /** Each run has a server of its own, which works until its retention first looks. */
  @Override
  public void warmUp(Duration atMost) {}

  @Override
  public Map<String, Double> run(int samples) throws IOException, SQLException, InterruptedException {
    try (Agwp server = started.get()) {
      jobsPerSecond(server, 1);
      change(server, "old-jobs.sql");
      jobsPerSecond(server, SPAN_SECONDS);
      List<Double> slower = new ArrayList<>();
      List<Double> speeds = new ArrayList<>();
      List<Double> removed = new ArrayList<>();
      for (int turn = 0; turn < TURNS; turn++) {
        double before = untilRemovalBegins(server);
        long left = left(server);
        long start = System.nanoTime();
        double meanwhile = jobsPerSecond(server, SPAN_SECONDS);
        removed.add((left - left(server)) / ((System.nanoTime() - start) / 1e9));
        change(server, "old-jobs-stay.sql");
        slower.add((before + jobsPerSecond(server, SPAN_SECONDS)) / 2 / meanwhile);
        speeds.add(meanwhile);
      }
      return new TreeMap<>(Map.of(SLOWER, new Spread(slower).median(), SLOWER + ", at worst", new Spread(slower).max(),
          "jobs/s meanwhile", new Spread(speeds).median(), "removed/s", new Spread(removed).median()));
    }
  }

  /** Retention looks once a minute. Answers the speed of the last span in which nothing was removed. */
  private static double untilRemovalBegins(Agwp server) throws IOException, SQLException, InterruptedException {
    double before = jobsPerSecond(server, SPAN_SECONDS);
    long left = left(server);
    change(server, "old-jobs-go.sql");
    for (double next = before; left(server) == left; next = jobsPerSecond(server, SPAN_SECONDS / 2)) {
      before = next;
    }
    return before;
  }

  private static double jobsPerSecond(Agwp server, int seconds) throws IOException, SQLException, InterruptedException {
    URI uri = server.uri();
    long start = System.nanoTime();
    int jobs = 0;
    while (System.nanoTime() - start < seconds * 1e9) {
      String queue = HttpClaims.nextQueue();
      server.enqueue(queue, JOBS_AT_ONCE);
      jobs += Callers.run(JOBS_AT_ONCE, CALLERS, number -> Way.ONE_AT_A_TIME.caller(HttpCaller.Client.LEAN.connect(uri), queue, "w" + number)).jobs();
    }
    return jobs / ((System.nanoTime() - start) / 1e9);
  }

  private static void change(Agwp server, String file) throws SQLException {
    try (Connection connection = DriverManager.getConnection(server.jdbcUrl())) {
      Sql.run(connection, file);
    }
  }

  private static long left(Agwp server) throws IOException, SQLException {
    try (LeanHttp http = new LeanHttp(server.uri())) {
      long left = Long.parseLong(LEFT.matcher(http.get("/v1/queues/old")).results().findFirst().orElseThrow().group(1));
      if (left == 0) {
        throw new IOException("all was removed before the last turn: there must be more in old-jobs.sql");
      }
      return left;
    }
  }
}
