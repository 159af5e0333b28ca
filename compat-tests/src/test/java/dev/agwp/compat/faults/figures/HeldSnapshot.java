package dev.agwp.compat.faults.figures;

import dev.agwp.compat.faults.figures.Goal.Measured;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Two servers on a PostgreSQL each, of which one has a snapshot held, as by a backup or a forgotten session. They take turns at full speed, so that
 * what else the machine does slows both.
 */
final class HeldSnapshot {
  private static final int CALLERS = 16;
  private static final Duration TURN = Duration.ofSeconds(1);
  private static final double PERCENT_MIN = 80;

  private final List<SteadyWorker> ofHeld;
  private final List<SteadyWorker> ofFree;

  private HeldSnapshot(Alone held, Alone free) {
    ofHeld = workers(held);
    ofFree = workers(free);
  }

  private static List<SteadyWorker> workers(Alone alone) {
    return Stream.generate(() -> new SteadyWorker(List.of(alone.uri()))).limit(CALLERS).toList();
  }

  /** Jobs that were completed. */
  private record Jobs(long held, long free) {}

  /** @param length for which it is held, of which the last quarter counts */
  static List<Measured> measure(Duration length) throws SQLException {
    try (Alone held = new Alone(); Alone free = new Alone(); Connection holder = held.postgres.connect();
        Statement statement = holder.createStatement()) {
      HeldSnapshot both = new HeldSnapshot(held, free);
      Duration quarter = length.dividedBy(4);
      // Until the JVMs have compiled.
      both.work(quarter);
      statement.execute("begin isolation level repeatable read; select count(*) from job");
      Jobs before = both.work(length.minus(quarter));
      Jobs last = both.work(quarter);
      double percent = 100.0 * last.held() / last.free();
      return List.of(Goal.HELD_SNAPSHOT.measured(percent >= PERCENT_MIN,
          "%.0f %% in the last %d s of %d, %,d jobs against %,d; %,d had ended under it before",
          percent, quarter.toSeconds(), length.toSeconds(), last.held(), last.free(), before.held()));
    }
  }

  private Jobs work(Duration length) {
    Jobs jobs = new Jobs(0, 0);
    long endNanos = System.nanoTime() + length.toNanos();
    do {
      jobs = new Jobs(jobs.held() + turn(ofHeld), jobs.free() + turn(ofFree));
    } while (System.nanoTime() < endNanos);
    return jobs;
  }

  private static long turn(List<SteadyWorker> workers) {
    workers.forEach(worker -> worker.completed = 0);
    try (Crowd crowd = new Crowd(workers.stream())) {
      LockSupport.parkNanos(TURN.toNanos());
    }
    return workers.stream().mapToLong(worker -> worker.completed).sum();
  }
}
