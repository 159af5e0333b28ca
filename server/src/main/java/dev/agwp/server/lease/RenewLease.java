package dev.agwp.server.lease;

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
      LeaseRow renewed = LeaseMapper.of(tx).renew(call, request.getTtlSeconds());
      if (renewed == null) {
        throw LostLease.explain(tx, call, LeaseMapper.of(tx).find(call.leaseId()));
      }
      AuditLog.add(tx, LeaseEvents.renewed(renewed, renewed.ttlSeconds(), call.requestId()));
      return renewed.toMessage();
    });
  }
}
