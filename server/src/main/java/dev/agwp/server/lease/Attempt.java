package dev.agwp.server.lease;

import java.util.List;

/**
 * What came of one try to acquire.
 *
 * @param lease null when something stood in its way
 * @param isNew false for the lease that the same request got before
 * @param blocker null when nothing did
 * @param toEndFirst tokens of expired leases in its way, where they are too many for its transaction
 */
record Attempt(LeaseRow lease, boolean isNew, Blocker blocker, List<Long> toEndFirst) {
  static Attempt given(LeaseRow lease) {
    return new Attempt(lease, true, null, List.of());
  }

  static Attempt repeated(LeaseRow lease) {
    return new Attempt(lease, false, null, List.of());
  }

  static Attempt blocked(Blocker blocker) {
    return new Attempt(null, false, blocker, List.of());
  }

  static Attempt toGoOnAfter(List<Long> expired) {
    return new Attempt(null, false, null, expired);
  }

  boolean isToGoOn() {
    return !toEndFirst.isEmpty();
  }

  boolean isGranted() {
    return lease != null;
  }
}
