package dev.agwp.server.http.entrance;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Whether the thread that accepts goes before readers and workers: for as long as a rush takes, and in a flood for a fifth of the time. */
final class Precedence {
  private static final long SAVED_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);
  /** So many times as long as it was taken does it take to have saved it again. */
  private static final int SAVES_SLOWER = 4;

  private final Consumer<Boolean> told;
  private long savedNanos = SAVED_NANOS_MAX;
  private long askedNanos;
  private volatile boolean taken;

  /** @param told when it is taken, and with false when it is given back */
  Precedence(Consumer<Boolean> told, long nowNanos) {
    this.told = told;
    this.askedNanos = nowNanos;
  }

  /** By one thread, again and again while it is wanted. */
  void ask(boolean wanted, long nowNanos) {
    long sinceNanos = nowNanos - askedNanos;
    askedNanos = nowNanos;
    savedNanos = taken ? Math.max(-SAVED_NANOS_MAX, savedNanos - sinceNanos) : Math.min(SAVED_NANOS_MAX, savedNanos + sinceNanos / SAVES_SLOWER);
    if (taken != (wanted && savedNanos > 0)) {
      taken = !taken;
      told.accept(taken);
    }
  }

  boolean isTaken() {
    return taken;
  }
}
