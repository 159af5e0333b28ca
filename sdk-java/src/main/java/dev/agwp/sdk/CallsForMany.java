package dev.agwp.sdk;

import java.util.concurrent.TimeUnit;

/** Whether to try a batch operation. A 1.0.0 server has none, but may have been upgraded two lease periods later. */
final class CallsForMany {
  private static final int LEASES_WITHOUT = 2;

  private final long withoutNanos;
  private volatile long againNanos = System.nanoTime();

  CallsForMany(int leaseSeconds) {
    withoutNanos = LEASES_WITHOUT * TimeUnit.SECONDS.toNanos(leaseSeconds);
  }

  boolean areTried() {
    return System.nanoTime() - againNanos >= 0;
  }

  void refused(AgwpException refusal) {
    if (refusal.isOfNoOperation()) {
      againNanos = System.nanoTime() + withoutNanos;
    }
  }
}
