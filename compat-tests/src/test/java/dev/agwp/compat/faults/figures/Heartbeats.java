package dev.agwp.compat.faults.figures;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.compat.faults.callers.Session;
import dev.agwp.compat.faults.figures.Goal.Measured;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** Keeps many jobs running as workers do by default, with three heartbeats a lease, and asks PostgreSQL how it wrote them. */
final class Heartbeats {
  private static final int JOBS = 10_000;
  private static final String QUEUE = "running";
  private static final String WORKER = "keeper";
  private static final int LEASE_SECONDS = 60;
  private static final long APART_NANOS = Duration.ofSeconds(LEASE_SECONDS).toNanos() / 3 / JOBS;
  private static final int CALLERS = 16;
  private static final double PERCENT_MIN = 90;

  private final List<JsonNode> jobs;
  private final long beganNanos = System.nanoTime();
  private final AtomicLong sent = new AtomicLong();

  private Heartbeats(List<JsonNode> jobs) {
    this.jobs = jobs;
  }

  static List<Measured> measure(Duration length) throws SQLException {
    try (Alone alone = new Alone()) {
      alone.enqueue(QUEUE, JOBS);
      Heartbeats heartbeats = new Heartbeats(claimAll(alone));
      try (Crowd crowd = new Crowd(Stream.generate(() -> heartbeats.keeper(Session.patient(alone.uri()))).limit(CALLERS))) {
        LockSupport.parkNanos(length.toNanos());
      }
      // What a connection has counted is in the statistics by the time it has ended.
      alone.server.close();
      Awaitility.await().until(() -> alone.postgres.count("select count(*) from pg_stat_activity where application_name like 'agwp%'") == 0);
      // No other update can be: a claim changes the state, and to put off a job that is due changes recheck_at, which are both in indexes.
      long inPlace = alone.postgres.count("select n_tup_hot_upd from pg_stat_user_tables where relname = 'job'");
      long updates = alone.postgres.count("select n_tup_upd from pg_stat_user_tables where relname = 'job'") - JOBS;
      double percent = 100.0 * inPlace / heartbeats.sent.get();
      return List.of(Goal.HOT_HEARTBEATS.measured(percent > PERCENT_MIN,
          "%.1f %% of %,d in %d s; %.1f %% of all updates of these jobs, which the server also looks at once a lease", percent, heartbeats.sent.get(),
          length.toSeconds(), 100.0 * inPlace / updates));
    }
  }

  private static List<JsonNode> claimAll(Alone alone) {
    List<JsonNode> jobs = new ArrayList<>();
    while (jobs.size() < JOBS) {
      alone.operator.post("/v1/jobs/claim", Alone.claim(QUEUE, WORKER).put("max_jobs", 100).put("lease_seconds", LEASE_SECONDS)).orThrow()
          .get("jobs").forEach(jobs::add);
    }
    return jobs;
  }

  /** In the order in which they were claimed, so that neighbours on a page come together. */
  private Runnable keeper(Session caller) {
    return () -> {
      long number = sent.getAndIncrement();
      LockSupport.parkNanos(beganNanos + number * APART_NANOS - System.nanoTime());
      JsonNode job = jobs.get((int) (number % JOBS));
      caller.post("/v1/jobs/" + job.get("job_id").asText() + "/heartbeat", Alone.holding(job, WORKER).put("lease_seconds", LEASE_SECONDS)).orThrow();
    };
  }
}
