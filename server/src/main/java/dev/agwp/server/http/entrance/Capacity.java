package dev.agwp.server.http.entrance;

import java.util.concurrent.TimeUnit;

/**
 * Whether the workers would have kept up with all who came, had none been refused: at the pace that they had while they were not idle, which is
 * the least that they can do. For one thread at a time.
 */
final class Capacity {
  /** Of a shorter one too much depends on how many bursts fall into it. */
  private static final long SPAN_NANOS = TimeUnit.SECONDS.toNanos(2);

  private long spanBeganNanos;
  private long countedUntilNanos;
  private boolean busy;
  private long busyNanos;
  private long came;
  private long begun;

  Capacity(long nowNanos) {
    spanBeganNanos = nowNanos;
    countedUntilNanos = nowNanos;
  }

  void oneComes() {
    came++;
  }

  void oneBegins() {
    begun++;
  }

  void workersAreBusy(boolean are, long nowNanos) {
    busyNanos += busy ? nowNanos - countedUntilNanos : 0;
    countedUntilNanos = nowNanos;
    busy = are;
  }

  /** Whether a span has ended now in which they would have; the next begins then. */
  boolean hasSufficed(long nowNanos) {
    long spanNanos = nowNanos - spanBeganNanos;
    if (spanNanos < SPAN_NANOS) {
      return false;
    }
    workersAreBusy(busy, nowNanos);
    boolean sufficed = came * busyNanos < begun * spanNanos && busyNanos < spanNanos;
    spanBeganNanos = nowNanos;
    busyNanos = 0;
    came = 0;
    begun = 0;
    return sufficed;
  }
}
