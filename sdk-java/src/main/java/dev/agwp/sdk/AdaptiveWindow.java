package dev.agwp.sdk;

import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.nullness.NullMarked;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Decides how many jobs a worker with {@link Worker.Builder#adaptiveBatching} claims ahead, and how long they may wait. Thread-safe. */
@NullMarked
final class AdaptiveWindow {
  static final int MAX_JOBS = 1_000;
  /** The worker holds up to this many windows beside its running jobs: one waiting, and the others as pending reports. */
  static final int WINDOWS_HELD = 3;
  /** The window is the number of jobs that the slots finish in this time. */
  private static final double WORK_AHEAD_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  /** The window is also at most the number of jobs that did finish in about this time, so it grows gradually, and closes when the slots are stuck. */
  private static final double RECENT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
  private static final double WEIGHT_OF_LATEST_DURATION = 1.0 / 16;
  private static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final int WAITS_PER_TIMEOUT = 10;
  /** Each release is a request, and the waiting jobs must all be released well before their timeouts. */
  private static final long JOBS_PER_SECOND_OF_TIMEOUT = 50;
  private static final long REMEMBER_TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final int concurrency;
  private final LongSupplier clock;
  private double meanNanos;
  private double recentJobs;
  private long recentAtNanos;
  private long maxJobs = MAX_JOBS;
  private long maxJobsSinceNanos;

  /** @param clock like {@link System#nanoTime} */
  AdaptiveWindow(int concurrency, LongSupplier clock) {
    this.concurrency = concurrency;
    this.clock = clock;
    recentAtNanos = clock.getAsLong();
  }

  /** Returns how long a claimed job may wait for a slot before it is released. */
  static long maxWaitNanos(Job job) {
    Integer timeout = job.getTimeoutSeconds();
    return timeout == null ? MAX_WAIT_NANOS : Math.min(MAX_WAIT_NANOS, TimeUnit.SECONDS.toNanos(timeout) / WAITS_PER_TIMEOUT);
  }

  synchronized int jobs() {
    long now = clock.getAsLong();
    return (int) Math.min(Math.min((double) maxJobsAt(now), recentJobsAt(now)), concurrency * WORK_AHEAD_NANOS / Math.max(1, meanNanos));
  }

  synchronized void claimed(Job job) {
    Integer timeout = job.getTimeoutSeconds();
    long now = clock.getAsLong();
    if (timeout != null && timeout * JOBS_PER_SECOND_OF_TIMEOUT <= maxJobsAt(now)) {
      maxJobs = timeout * JOBS_PER_SECOND_OF_TIMEOUT;
      maxJobsSinceNanos = now;
    }
  }

  synchronized void handlerRan(long nanos) {
    long now = clock.getAsLong();
    meanNanos = meanNanos == 0 ? nanos : meanNanos + (nanos - meanNanos) * WEIGHT_OF_LATEST_DURATION;
    recentJobs = recentJobsAt(now) + 1;
    recentAtNanos = now;
  }

  /** Closes the window, because jobs have waited too long. */
  synchronized void close() {
    recentJobs = 0;
  }

  private long maxJobsAt(long now) {
    return now - maxJobsSinceNanos < REMEMBER_TIMEOUT_NANOS ? maxJobs : MAX_JOBS;
  }

  private double recentJobsAt(long now) {
    return recentJobs * Math.exp((recentAtNanos - now) / RECENT_NANOS);
  }
}
