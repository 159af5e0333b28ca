package dev.agwp.server.background;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A warning of what every call meets while it lasts. It is logged once in ten seconds. */
public final class RareWarning {
  private static final long EVERY_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Logger log;
  private final AtomicLong nextNanos = new AtomicLong(System.nanoTime());

  public RareWarning(Class<?> who) {
    log = LoggerFactory.getLogger(who);
  }

  /** @return whether it was logged this time */
  public boolean log(String format, Object... arguments) {
    long now = System.nanoTime();
    long next = nextNanos.get();
    boolean isDue = now - next >= 0 && nextNanos.compareAndSet(next, now + EVERY_NANOS);
    if (isDue) {
      log.warn(format, arguments);
    }
    return isDue;
  }
}
