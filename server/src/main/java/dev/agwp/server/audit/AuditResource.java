package dev.agwp.server.audit;

import static dev.agwp.server.problem.ErrorCode.PERMISSION_DENIED;

import dev.agwp.server.api.AuditApi;
import dev.agwp.server.caller.Caller;
import dev.agwp.server.message.AuditHead;
import dev.agwp.server.message.ListAuditEventsResponse;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.request.RequestContext;

/** The audit operations over HTTP. */
public final class AuditResource implements AuditApi {
  private final ReadAudit readAudit;

  public AuditResource(ReadAudit readAudit) {
    this.readAudit = readAudit;
  }

  @Override
  public ListAuditEventsResponse listAuditEvents(RequestContext context, Long after, Integer limit) {
    refuseWhoMaySeeSomeQueues(context.caller());
    return readAudit.page(context, after, limit);
  }

  @Override
  public AuditHead getAuditHead(RequestContext context) {
    refuseWhoMaySeeSomeQueues(context.caller());
    return readAudit.head(context.deadline());
  }

  private static void refuseWhoMaySeeSomeQueues(Caller caller) {
    if (!caller.queues().areAll()) {
      throw new ApiException(PERMISSION_DENIED, "this credential is for " + caller.queues() + " only, but the audit log covers all queues");
    }
  }
}
