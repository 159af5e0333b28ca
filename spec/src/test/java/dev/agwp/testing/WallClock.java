package dev.agwp.testing;

/** Assertions on elapsed time. A busy machine fails them without a bug, so only the thorough tier evaluates them. */
public final class WallClock {
  private WallClock() {}

  /** Runs the assertion with {@code -Dthorough}. A test that asserts nothing else belongs in that tier as a whole: mark it {@link Thorough}. */
  public static void check(Runnable assertion) {
    if (Thorough.ASKED) {
      assertion.run();
    }
  }

  /** A deadline for something that the product promises within so many seconds: that time with {@code -Dthorough}, and a generous one otherwise. */
  public static int seconds(int promised) {
    return Thorough.ASKED ? promised : Math.max(promised, 30);
  }
}
