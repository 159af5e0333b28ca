package dev.agwp.sdk;

import java.util.concurrent.TimeUnit;

/** Whether a call for many is worth a try. A server before release 1.3.0 has none; after two leases it may have been upgraded. */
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
