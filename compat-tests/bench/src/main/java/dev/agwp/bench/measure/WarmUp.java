package dev.agwp.bench.measure;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;

/** Does what will be measured until it gets no faster: a JVM goes on compiling for long. */
public final class WarmUp {
  private static final double ALIKE = 0.05;
  /** Shorter ones are alike though a JVM still gets faster. */
  private static final double SPAN_SECONDS = 10;
  private static final double SPAN_SECONDS_MIN = 0.5;

  private WarmUp() {}

  /** So long of it. Answers jobs per second. */
  public interface Span {
    double run(double seconds) throws IOException, SQLException, InterruptedException;
  }

  /** Ends with the first span that differs from the one before by less than 5 %, or with the first, from the second on, that ends too late. */
  public static void run(Duration atMost, Span span) throws IOException, SQLException, InterruptedException {
    long end = System.nanoTime() + atMost.toNanos();
    double seconds = Math.max(SPAN_SECONDS_MIN, Math.min(SPAN_SECONDS, atMost.toMillis() / 2_000.0));
    double before;
    double now = span.run(seconds);
    do {
      before = now;
      now = span.run(seconds);
    } while (Math.abs(now - before) >= ALIKE * before && System.nanoTime() < end);
  }
}
