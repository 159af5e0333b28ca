package dev.agwp.compat.faults.cluster;

import java.time.Instant;
import java.util.concurrent.locks.LockSupport;

/** What a JVM with {@link ClockAgent} reads in place of the clock. */
public final class WrongClock {
  private static volatile long aheadMs;

  private WrongClock() {}

  static void setAhead(long ms) {
    aheadMs = ms;
  }

  public static long currentTimeMillis() {
    return System.currentTimeMillis() + aheadMs;
  }

  /** The JVM waits by the right clock: who reckons by one that is behind would not wait at all, and try again without end. */
  public static void parkUntil(long deadlineMs) {
    LockSupport.parkUntil(deadlineMs - aheadMs);
  }

  public static Instant moved(Instant now) {
    return now.plusMillis(aheadMs);
  }
}
