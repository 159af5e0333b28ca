package dev.agwp.server.job.write;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.ibatis.exceptions.PersistenceException;

/**
 * How many due jobs one statement looks at. Where thousands come after each that dies it runs out of time, and so would the same for ever: after a
 * portion that was too much {@link DueJobs} begins again with one, and claims take no more until it has caught up.
 */
final class DuePortions {
  private static final int OF_WATCH_MAX = 1_000;
  /** A claim sees what has just become due; a flood of it is left to the watch. */
  private static final int OF_CLAIM_MAX = 100;
  /** What fails sooner has met a lock or a broken connection, and was not too much. */
  private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(1);
  /** Longer than a few replicas take to fail at the same jobs, one after the other. */
  private static final long WARY_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final LongSupplier nanoTime;
  private volatile int ofWatch = OF_WATCH_MAX;
  private volatile long failedNanos;

  DuePortions(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  int ofWatch() {
    return ofWatch;
  }

  int ofClaim() {
    return ofWatch == OF_WATCH_MAX ? OF_CLAIM_MAX : 1;
  }

  /** Runs the statements of one portion, which was too much if they fail after long. */
  <T> T tried(Supplier<T> portion) {
    long beganNanos = nowNanos();
    try {
      return portion.get();
    } catch (PersistenceException failure) {
      if (hasTakenLong(beganNanos)) {
        failed();
      }
      throw failure;
    }
  }

  long nowNanos() {
    return nanoTime.getAsLong();
  }

  boolean hasTakenLong(long beganNanos) {
    return nowNanos() - beganNanos >= SLOW_NANOS;
  }

  void failed() {
    failedNanos = nowNanos();
    ofWatch = 1;
  }

  /** A full portion of the watch went through. */
  void passed(int jobs) {
    ofWatch = Math.min(2 * jobs, OF_WATCH_MAX);
  }

  void nothingIsDue() {
    ofWatch = OF_WATCH_MAX;
  }

  /** What is still due is locked: by another server that is about to fail at it or, after that time, by somebody's open transaction. */
  void restIsHeld() {
    if (nowNanos() - failedNanos >= WARY_NANOS) {
      ofWatch = OF_WATCH_MAX;
    }
  }
}
