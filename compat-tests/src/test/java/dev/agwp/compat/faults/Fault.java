package dev.agwp.compat.faults;

import dev.agwp.compat.faults.callers.DrivenWorkers;
import dev.agwp.compat.faults.callers.JobCalls;
import dev.agwp.compat.faults.cluster.MortalServer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Something that goes wrong in a run.
 *
 * @param beginsMs since the run began
 * @param whom which of the replicas, workers or links
 */
public record Fault(long beginsMs, long forMs, Kind kind, int whom) {
  public enum Kind {
    SLOW_CALLERS, CUT_CALLERS, RESET_CALLERS, HALF_CLOSED_CALLERS, LOST_CALLERS, SLOW_DATABASE, CUT_DATABASE, RESET_DATABASE, LOST_DATABASE,
    STOPPED_REPLICA, STOPPED_AFTER_UPDATE, STOPPED_BEFORE_COMMIT, STOPPED_AFTER_COMMIT, STOPPED_BEFORE_REPLY,
    KILLED_REPLICA, KILLED_AFTER_UPDATE, KILLED_BEFORE_COMMIT, KILLED_AFTER_COMMIT, KILLED_BEFORE_REPLY, STOPPED_WORKER,
    KILLED_WORKER, ENDED_CONNECTIONS, FROZEN_DATABASE, KILLED_DATABASE, FAILED_OVER_DATABASE,
    HELD_SNAPSHOT, LOCKED_JOBS, FULL_DISK, EXHAUSTED_POOL, DEADLOCKS, SLOW_COMMITS,
    /** Its commits wait for a standby that it no longer reaches, and which takes over in the end. */
    PARTITIONED_DATABASE,
    /** No commit waited for the standby: the last of them are lost. */
    FAILED_OVER_TO_OLDER_DATABASE;

    /** Where in a change a server dies or is stopped; null for all other kinds. */
    MortalServer.Place place() {
      return Stream.of(MortalServer.Place.values()).filter(place -> name().endsWith(place.name())).findFirst().orElse(null);
    }

    boolean isDeathOfServer() {
      return this == KILLED_REPLICA || place() != null && !isStopAtPlace();
    }

    boolean isStopAtPlace() {
      return place() != null && name().startsWith("STOPPED");
    }

    /** Whether it needs PostgreSQL. */
    public boolean isOfPostgres() {
      return name().endsWith("DATABASE")
          || List.of(ENDED_CONNECTIONS, HELD_SNAPSHOT, LOCKED_JOBS, EXHAUSTED_POOL, DEADLOCKS, SLOW_COMMITS).contains(this);
    }

    /** How long it must last before it shows: a worker or a change sleeps longer than a lease lasts, a call gives up waiting for a connection. */
    private int showsAfterMs() {
      return switch (this) {
        case STOPPED_WORKER -> DrivenWorkers.LEASE_SECONDS * 1_000;
        case STOPPED_AFTER_UPDATE, STOPPED_BEFORE_COMMIT, STOPPED_AFTER_COMMIT, STOPPED_BEFORE_REPLY, SLOW_COMMITS ->
            2 * JobCalls.LEASE_SECONDS * 1_000;
        case EXHAUSTED_POOL -> 5_000;
        default -> 0;
      };
    }
  }

  private static final int FOR_MS_MIN = 300;
  private static final int FOR_MS_MORE = 1_200;

  /** The faults of a run, the first first: those of a seed are always the same, and each kind comes once before any comes again. */
  static List<Fault> plan(long seed, long runMs, long everyMs, List<Kind> kinds) {
    Random random = new Random(seed);
    List<Fault> plan = new ArrayList<>();
    List<Kind> left = new ArrayList<>();
    for (long at = everyMs / 2; at + everyMs / 2 < runMs; at += everyMs / 2 + random.nextInt((int) everyMs)) {
      if (left.isEmpty()) {
        left.addAll(kinds);
      }
      Kind kind = left.remove(random.nextInt(left.size()));
      int forMs = FOR_MS_MIN + random.nextInt(FOR_MS_MORE) + kind.showsAfterMs();
      plan.add(new Fault(at, forMs, kind, random.nextInt(1_000)));
    }
    plan.sort(Comparator.comparingLong(Fault::beginsMs));
    return plan;
  }
}
