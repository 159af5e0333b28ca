package dev.agwp.server.lease;

import static dev.agwp.server.problem.ErrorCode.FAILED_PRECONDITION;
import static dev.agwp.server.problem.ErrorCode.NOT_FOUND;
import static dev.agwp.server.problem.Reason.LEASE_RELEASED;
import static dev.agwp.server.problem.Reason.NOT_HOLDER;
import static dev.agwp.server.problem.Reason.REMOVED;
import static dev.agwp.server.problem.Reason.STALE_FENCING_TOKEN;
import static dev.agwp.server.problem.Reason.UNKNOWN_LEASE;

import dev.agwp.server.archive.Removed;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.Reason;
import dev.agwp.server.storage.Transaction;

/** Says why a call on a lease changed no row. */
final class LostLease {
  private LostLease() {}

  /** @param lease as it stands; null when there is none */
  static ApiException explain(Transaction tx, LeaseCall call, LeaseRow lease) {
    if (lease == null) {
      return Removed.LEASE.isAsOld(tx, call.leaseId())
          ? new ApiException(NOT_FOUND, "lease " + call.leaseId() + " is no longer kept: retention deletes finished leases of this age")
              .because(REMOVED)
          : new ApiException(NOT_FOUND, "no lease has the id " + call.leaseId()).because(UNKNOWN_LEASE);
    }
    if (!lease.holder().equals(call.holder())) {
      return lost(call, NOT_HOLDER, "it has another holder");
    }
    if (lease.fencingToken() != call.fencingToken()) {
      // Never the right number: whoever has lost its lease must not be able to go on with another's.
      return lost(call, STALE_FENCING_TOKEN, "the fencing_token does not match the lease");
    }
    if (lease.isReleased()) {
      return lost(call, LEASE_RELEASED, "it was released");
    }
    return lost(call, STALE_FENCING_TOKEN, "it expired, and an overlapping lease has since been granted");
  }

  private static ApiException lost(LeaseCall call, Reason reason, String why) {
    return new ApiException(FAILED_PRECONDITION, "lease " + call.leaseId() + " is not held by " + call.holder() + ": " + why
        + "; stop changing its files").because(reason);
  }
}
