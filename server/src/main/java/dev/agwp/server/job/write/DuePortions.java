package dev.agwp.server.job.write;

/**
 * How many due jobs one statement looks at. Where thousands come after each that dies it runs out of time, and so would the same for ever: after a
 * failure {@link DueJobs} begins again with one, and claims take no more until it has caught up.
 */
final class DuePortions {
  private static final int OF_WATCH_MAX = 1_000;
  /** A claim sees what has just become due; a flood of it is left to the watch. */
  private static final int OF_CLAIM_MAX = 100;

  private volatile int ofWatch = OF_WATCH_MAX;

  int ofWatch() {
    return ofWatch;
  }

  int ofClaim() {
    return ofWatch == OF_WATCH_MAX ? OF_CLAIM_MAX : 1;
  }

  void failed() {
    ofWatch = 1;
  }

  /** A full portion of the watch went through. An empty one proves nothing: a claim may have held the jobs. */
  void passed(int jobs) {
    ofWatch = Math.min(2 * jobs, OF_WATCH_MAX);
  }

  void nothingIsDue() {
    ofWatch = OF_WATCH_MAX;
  }
}
