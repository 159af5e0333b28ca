package dev.agwp.sdk;

import dev.agwp.sdk.nullness.NullMarked;
import java.util.concurrent.TimeUnit;

/** How many jobs a claim or a report may have. Servers before 1.10.0 accept fewer, and may have been upgraded two leases later. */
@NullMarked
final class BatchLimit {
  static final int OF_EVERY_SERVER = 100;
  private static final int OF_CURRENT_SERVERS = 1_000;
  private static final int LEASES_UNTIL_NEXT_TRY = 2;

  private final long pauseNanos;
  private volatile long nextTryNanos = System.nanoTime();

  BatchLimit(int leaseSeconds) {
    pauseNanos = LEASES_UNTIL_NEXT_TRY * TimeUnit.SECONDS.toNanos(leaseSeconds);
  }

  int jobs() {
    return System.nanoTime() - nextTryNanos >= 0 ? OF_CURRENT_SERVERS : OF_EVERY_SERVER;
  }

  /** Lowers the limit if the server or a proxy may have rejected a request for its size. Returns whether to send the request in smaller batches. */
  boolean lowerAfter(AgwpException rejection, int jobs) {
    boolean mayBeTooLarge = jobs > OF_EVERY_SERVER && ("invalid_argument".equals(rejection.code()) || rejection.status() == 413);
    if (mayBeTooLarge) {
      nextTryNanos = System.nanoTime() + pauseNanos;
    }
    return mayBeTooLarge;
  }
}
