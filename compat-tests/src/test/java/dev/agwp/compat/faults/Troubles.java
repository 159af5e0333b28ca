package dev.agwp.compat.faults;

import dev.agwp.compat.faults.callers.DrivenWorkers;
import dev.agwp.compat.faults.callers.Session;
import dev.agwp.compat.faults.cluster.Cluster;
import dev.agwp.compat.faults.cluster.Link;
import dev.agwp.compat.faults.cluster.Replica;
import dev.agwp.compat.faults.history.History;
import dev.agwp.testing.Command;
import dev.agwp.testing.Deadlocks;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ConditionTimeoutException;

/** Has the faults of a plan come and go: those of links beside all others, which come one after the other. */
final class Troubles implements AutoCloseable {
  /** Three times as many as a server has connections. */
  private static final int STUCK_CALLS = 30;

  private final Cluster cluster;
  private final DrivenWorkers workers;
  private final CountDownLatch over = new CountDownLatch(1);
  private final Queue<Trouble> made = new ConcurrentLinkedQueue<>();
  private final List<Thread> lanes;
  private volatile IllegalStateException failed;

  /** A fault that was made, by the clock of the run. */
  record Trouble(Fault.Kind kind, long beganNanos, long endedNanos) {}

  Troubles(Cluster cluster, DrivenWorkers workers, List<Fault> plan) {
    this.cluster = cluster;
    this.workers = workers;
    long beganNanos = History.nowNanos();
    lanes = List.of(true, false).stream()
        .map(ofLinks -> new Thread(() -> walk(plan.stream().filter(fault -> ofLinks == (trouble(fault) != null)).toList(), beganNanos), "troubles"))
        .toList();
    lanes.forEach(Thread::start);
  }

  private void walk(List<Fault> plan, long beganNanos) {
    try {
      for (Fault fault : plan) {
        if (over.await(fault.beginsMs() - TimeUnit.NANOSECONDS.toMillis(History.nowNanos() - beganNanos), TimeUnit.MILLISECONDS)) {
          return;
        }
        long nowNanos = History.nowNanos();
        happen(fault);
        made.add(new Trouble(fault.kind(), nowNanos, History.nowNanos()));
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    } catch (SQLException | IllegalStateException | UncheckedIOException | ConditionTimeoutException | AssertionError broken) {
      failed = new IllegalStateException("a fault could not be made", broken);
    }
  }

  void awaitAll() throws InterruptedException {
    for (Thread lane : lanes) {
      lane.join();
    }
  }

  List<Trouble> made() {
    return List.copyOf(made);
  }

  private static Link.Trouble trouble(Fault fault) {
    return switch (fault.kind()) {
      case SLOW_CALLERS, SLOW_DATABASE -> Link.Trouble.SLOW;
      case CUT_CALLERS, CUT_DATABASE -> Link.Trouble.CUT;
      case RESET_CALLERS, RESET_DATABASE -> Link.Trouble.RESET;
      case HALF_CLOSED_CALLERS -> Link.Trouble.HALF_CLOSE;
      case LOST_CALLERS, LOST_DATABASE -> Link.Trouble.BLACK_HOLE;
      default -> null;
    };
  }

  private void happen(Fault fault) throws InterruptedException, SQLException {
    Replica replica = cluster.replicas().get(fault.whom() % cluster.replicas().size());
    switch (fault.kind()) {
      case STOPPED_REPLICA -> {
        Command.signal("STOP", replica.process());
        last(fault);
        Command.signal("CONT", replica.process());
      }
      case STOPPED_AFTER_UPDATE, STOPPED_BEFORE_COMMIT, STOPPED_AFTER_COMMIT, STOPPED_BEFORE_REPLY -> {
        ProcessHandle stopped = cluster.stopAt(fault.kind().place());
        last(fault);
        Command.signal("CONT", stopped);
      }
      case KILLED_REPLICA -> replica.crash();
      case KILLED_AFTER_UPDATE, KILLED_BEFORE_COMMIT, KILLED_AFTER_COMMIT, KILLED_BEFORE_REPLY -> cluster.killAt(fault.kind().place());
      case STOPPED_WORKER -> {
        workers.freeze(fault.whom());
        last(fault);
        workers.thaw(fault.whom());
      }
      case KILLED_WORKER -> workers.kill(fault.whom());
      case ENDED_CONNECTIONS -> cluster.postgres().endConnections();
      case FROZEN_DATABASE -> {
        cluster.postgres().freeze();
        last(fault);
        cluster.postgres().thaw();
      }
      case KILLED_DATABASE -> cluster.postgres().crash();
      case FAILED_OVER_DATABASE, PARTITIONED_DATABASE, FAILED_OVER_TO_OLDER_DATABASE -> failOver(fault);
      case HELD_SNAPSHOT -> during(fault, "begin isolation level repeatable read; select count(*) from job");
      case LOCKED_JOBS -> during(fault, "begin; select seq from job order by seq desc limit 5 for update");
      case FULL_DISK -> {
        cluster.fillDisk();
        last(fault);
        cluster.freeDisk();
      }
      case EXHAUSTED_POOL -> exhaustPool(fault, replica);
      case DEADLOCKS -> {
        Deadlocks.when("random() < 0.4", "random() < 0.4").forEach(cluster.postgres()::run);
        last(fault);
        Deadlocks.NO_MORE.forEach(cluster.postgres()::run);
      }
      case SLOW_COMMITS -> slowCommits(fault);
      default -> {
        Link link = fault.kind().isOfPostgres() ? replica.database() : replica.callers();
        link.trouble(trouble(fault));
        last(fault);
        link.trouble(Link.Trouble.NONE);
      }
    }
  }

  /** Whether or not the run is over meanwhile: what began is ended by who began it. */
  private void last(Fault fault) throws InterruptedException {
    over.await(fault.forMs(), TimeUnit.MILLISECONDS);
  }

  private void failOver(Fault fault) throws InterruptedException, SQLException {
    cluster.postgres().addStandby(fault.kind() != Fault.Kind.FAILED_OVER_TO_OLDER_DATABASE);
    if (fault.kind() != Fault.Kind.FAILED_OVER_DATABASE) {
      cluster.postgres().cutOffStandby();
    }
    last(fault);
    cluster.failOver();
  }

  /** Two commits take as long as the fault lasts, and keep their locks; all others overtake them. */
  private void slowCommits(Fault fault) throws InterruptedException {
    cluster.postgres().run("""
        create function slow() returns trigger language plpgsql as $$ begin perform pg_sleep_until('%s'); return null; end $$;
        create constraint trigger slow after insert on audit_segment initially deferred for each row
          when (pg_try_advisory_xact_lock(round(random())::int)) execute function slow()""".formatted(Instant.now().plusMillis(fault.forMs())));
    last(fault);
    cluster.postgres().run("drop function slow cascade");
  }

  private void during(Fault fault, String transaction) throws InterruptedException, SQLException {
    try (Connection connection = cluster.postgres().connect(); Statement statement = connection.createStatement()) {
      statement.execute(transaction);
      last(fault);
      statement.execute("rollback");
    }
  }

  /** All connections of one server wait for a table that no call of the run needs; the other servers go on. */
  private void exhaustPool(Fault fault, Replica replica) throws InterruptedException, SQLException {
    try (Connection connection = cluster.postgres().connect(); Statement statement = connection.createStatement()) {
      statement.execute("begin; lock table schedule");
      for (int i = 0; i < STUCK_CALLS; i++) {
        new Thread(() -> getSchedule(replica), "stuck").start();
      }
      last(fault);
      statement.execute("rollback");
    }
  }

  /** Not a list, of which few get a connection (ADR-0063). */
  private static void getSchedule(Replica replica) {
    try (Session stuck = Session.patient(replica.directUri())) {
      stuck.get("/v1/schedules/none", null);
    }
  }

  /** Ends what goes wrong, and waits until it has. */
  @Override
  public void close() throws InterruptedException {
    over.countDown();
    awaitAll();
    if (failed != null) {
      throw failed;
    }
  }
}
