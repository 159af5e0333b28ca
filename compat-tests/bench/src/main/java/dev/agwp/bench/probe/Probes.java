package dev.agwp.bench.probe;

import dev.agwp.bench.measure.Contender;
import dev.agwp.bench.measure.Pace;
import dev.agwp.bench.measure.Row;
import dev.agwp.bench.measure.Spread;
import dev.agwp.bench.measure.Sql;
import dev.agwp.bench.product.Agwp;
import dev.agwp.bench.product.JvmWorker;
import dev.agwp.bench.product.Storage;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The probes that need no class of their own. */
public final class Probes {
  private static final Duration COLD = Duration.ofSeconds(5);
  private static final double MIB = 1024 * 1024;

  private Probes() {}

  /** The median time to readiness on an empty database. If there is a second jar, the two start in turns. */
  public static Probe.Figures startUp(List<Path> jars, Storage storage, int starts) {
    return timing -> {
      List<Spread> seconds = jars.stream().map(jar -> new Spread(new ArrayList<>())).toList();
      for (int round = 0; round < starts; round++) {
        for (int turn = 0; turn < jars.size(); turn++) {
          int jar = (round + turn) % jars.size();
          try (Agwp server = new Agwp("agwp-starting", jars.get(jar), storage)) {
            seconds.get(jar).rounds().add(server.secondsToReady());
          }
        }
      }
      Map<String, Double> figures = new LinkedHashMap<>();
      figures.put("time to readiness, s", seconds.get(0).median());
      if (jars.size() > 1) {
        figures.put("baseline, s", seconds.get(1).median());
        figures.put("ratio", seconds.get(0).to(seconds.get(1)));
      }
      return figures;
    };
  }

  /** The throughput of a new replica with a warm worker. The warm server enqueues, and is idle during the measurement. */
  public static Probe.Figures cold(Row row, JvmWorker worker, Path jar) {
    return timing -> {
      double warm = row.run(timing).perSecond();
      int jobs = (int) (2 * warm * COLD.toSeconds());
      String queue = worker.server().fill(jobs);
      try (Agwp replica = new Agwp("agwp-cold", jar, worker.server()::jdbcUrl)) {
        int completed = new JvmWorker(worker.label(), replica, worker.jvm(), worker.options()).jobsIn(COLD, queue, row.callers());
        return relative((double) completed / COLD.toSeconds(), warm, "a warm server");
      }
    };
  }

  /** The throughput from a queue that holds this many claimable jobs. SQL inserts them, because the API would take much longer. */
  public static Probe.Figures backlog(Row row, JvmWorker worker, int size) {
    return timing -> {
      Contender.Result usual = row.run(timing);
      String queue = worker.server().fill(0);
      try (Connection connection = DriverManager.getConnection(worker.server().jdbcUrl());
          PreparedStatement insert = connection.prepareStatement(Sql.named("backlog-claimable.sql"))) {
        insert.setString(1, queue);
        insert.setInt(2, size + usual.jobs());
        insert.executeUpdate();
        Sql.run(connection, "settle-postgresql.sql");
      }
      return relative(worker.drain(queue, usual.jobs(), row.callers(), pid -> result -> {}).perSecond(), usual.perSecond(), "no backlog");
    };
  }

  public static Probe.Figures enqueueRate(Agwp server, int batchSize, int producers) {
    return timing -> {
      Pace pace = new Pace();
      Pace.Run<Contender.Result> run = jobs -> server.enqueue(server.fill(0), jobs, batchSize, producers);
      // The first run warms up.
      pace.lasting(timing.seconds(), run);
      return Map.of("jobs/s", pace.lasting(timing.seconds(), run).perSecond());
    };
  }

  /** The heap in use after the load of the earlier measurements. */
  public static Probe.Figures liveHeap(Agwp server) {
    return timing -> Map.of("MiB", server.liveHeapBytes() / MIB);
  }

  private static Map<String, Double> relative(double perSecond, double baseline, String baselineName) {
    Map<String, Double> figures = new LinkedHashMap<>();
    figures.put("jobs/s", perSecond);
    figures.put("ratio to " + baselineName, perSecond / baseline);
    return figures;
  }
}
