package dev.agwp.server.lease;

import static java.util.Objects.requireNonNullElse;

import dev.agwp.server.audit.AuditLog;
import dev.agwp.server.message.Lease;
import dev.agwp.server.message.RenewLeaseRequest;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.storage.Database;

/** renewLease: lets a lease expire later. */
final class RenewLease {
  private final Database database;

  RenewLease(Database database) {
    this.database = database;
  }

  Lease run(RequestContext context, String leaseId, RenewLeaseRequest request) {
    LeaseCall call = LeaseCall.of(context.caller(), leaseId, request.getHolder(), request.getFencingToken());
    return database.inTransaction(context.deadline(), tx -> {
      Integer specified = request.getTtlSeconds();
      int ttlSeconds = specified != null ? specified : requireNonNullElse(LeaseMapper.of(tx).findTtl(leaseId), AcquireLease.TTL_SECONDS_DEFAULT);
      LeaseRow renewed = LeaseMapper.of(tx).renew(call, ttlSeconds);
      if (renewed == null) {
        throw LostLease.explain(tx, call, LeaseMapper.of(tx).find(call.leaseId()));
      }
      if (specified != null) {
        LeaseMapper.of(tx).storeTtl(leaseId, specified);
      }
      AuditLog.add(tx, LeaseEvents.renewed(renewed, ttlSeconds, call.requestId()));
      return renewed.toMessage();
    });
  }
}
