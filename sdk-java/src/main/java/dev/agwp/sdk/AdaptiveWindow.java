package dev.agwp.sdk;

import dev.agwp.sdk.nullness.NullMarked;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Derives from the durations of a worker's handlers how many jobs the worker claims ahead. Thread-safe. */
@NullMarked
final class AdaptiveWindow {
  static final int MAX_JOBS = 1_000;
  /** The window is the number of jobs that the slots finish in this time. It is closed for handlers that take longer. */
  private static final double WORK_AHEAD_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  /** The window is also at most the number of jobs that did finish in about this time, so it grows gradually, and closes when the slots are stuck. */
  private static final double RECENT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
  private static final double WEIGHT_OF_LATEST_DURATION = 1.0 / 16;
  private static final int MIN_RUNS = 8;

  private final int concurrency;
  private final LongSupplier clock;
  private double meanNanos;
  private double recentJobs;
  private long recentAtNanos;
  /** Handler runs since the start or the last {@link #close}. */
  private long runs;

  /** @param clock like {@link System#nanoTime} */
  AdaptiveWindow(int concurrency, LongSupplier clock) {
    this.concurrency = concurrency;
    this.clock = clock;
    recentAtNanos = clock.getAsLong();
  }

  synchronized int jobs() {
    if (runs < MIN_RUNS || meanNanos >= WORK_AHEAD_NANOS) {
      return 0;
    }
    return (int) Math.min(Math.min(MAX_JOBS, recentJobsAt(clock.getAsLong())), concurrency * WORK_AHEAD_NANOS / Math.max(1, meanNanos));
  }

  synchronized void handlerRan(long nanos) {
    long now = clock.getAsLong();
    meanNanos = meanNanos == 0 ? nanos : meanNanos + (nanos - meanNanos) * WEIGHT_OF_LATEST_DURATION;
    recentJobs = recentJobsAt(now) + 1;
    recentAtNanos = now;
    runs++;
  }

  /** Closes the window, because jobs have waited too long. */
  synchronized void close() {
    recentJobs = 0;
    runs = 0;
  }

  private double recentJobsAt(long now) {
    return recentJobs * Math.exp((recentAtNanos - now) / RECENT_NANOS);
  }
}
