package dev.agwp.server.lease;

import dev.agwp.server.audit.AuditLog;
import dev.agwp.server.audit.AuditMapper;
import dev.agwp.server.message.Lease;
import dev.agwp.server.message.ReleaseLeaseRequest;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.Transaction;
import java.util.List;
import java.util.function.Consumer;

/** releaseLease: gives a lease back, and lets those who wait for its paths try. */
final class ReleaseLease {
  private final Database database;
  private final Consumer<String> freed;

  /** @param freed told the repo after the commit: an acquire that tries now must see the paths free */
  ReleaseLease(Database database, Consumer<String> freed) {
    this.database = database;
    this.freed = freed;
  }

  Lease run(RequestContext context, String leaseId, ReleaseLeaseRequest request) {
    LeaseCall call = LeaseCall.of(context.caller(), leaseId, request.getHolder(), request.getFencingToken());
    LeaseRow released = database.inTransaction(context.deadline(), tx -> {
      LeaseRow lease = LeaseMapper.of(tx).release(call);
      if (lease == null) {
        return releasedBefore(tx, call);
      }
      LeaseMapper.of(tx).endPaths(lease.repo(), List.of(lease.fencingToken()));
      AuditLog.add(tx, LeaseEvents.released(lease, AuditMapper.of(tx).now(), call.requestId()));
      return lease;
    });
    freed.accept(released.repo());
    return released.toMessage();
  }

  /** The repeat of a call whose answer was lost. */
  private static LeaseRow releasedBefore(Transaction tx, LeaseCall call) {
    LeaseRow lease = LeaseMapper.of(tx).find(call.leaseId());
    if (lease == null || !lease.isReleased() || !call.isOfHolderOf(lease)) {
      throw LostLease.explain(tx, call, lease);
    }
    return lease;
  }
}
