package dev.agwp.server.lease;

/**
 * What came of one try to acquire.
 *
 * @param lease null when something stood in its way
 * @param isNew false for the lease that the same request got before
 * @param blocker null when nothing did
 */
record Attempt(LeaseRow lease, boolean isNew, Blocker blocker) {
  /** Expired leases were ended, and there are more of them: the next try gets further. */
  static final Attempt TO_GO_ON = new Attempt(null, false, null);

  static Attempt given(LeaseRow lease) {
    return new Attempt(lease, true, null);
  }

  static Attempt repeated(LeaseRow lease) {
    return new Attempt(lease, false, null);
  }

  static Attempt blocked(Blocker blocker) {
    return new Attempt(null, false, blocker);
  }

  boolean isToGoOn() {
    return lease == null && blocker == null;
  }

  boolean isGranted() {
    return lease != null;
  }
}
