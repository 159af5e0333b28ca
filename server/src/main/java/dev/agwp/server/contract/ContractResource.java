package dev.agwp.server.contract;

import static dev.agwp.server.problem.ErrorCode.FAILED_PRECONDITION;
import static dev.agwp.server.problem.ErrorCode.NOT_FOUND;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import dev.agwp.attestation.Sha256;
import dev.agwp.server.api.ContractsApi;
import dev.agwp.server.audit.AuditLog;
import dev.agwp.server.audit.AuditMapper;
import dev.agwp.server.caller.Caller;
import dev.agwp.server.contract.schema.JobContract;
import dev.agwp.server.http.message.JsonObject;
import dev.agwp.server.message.CheckQueueContractRequest;
import dev.agwp.server.message.ContractCheck;
import dev.agwp.server.message.QueueContract;
import dev.agwp.server.message.SetQueueContractRequest;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.Reason;
import dev.agwp.server.queue.QueueMapper;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.Transaction;
import dev.agwp.spec.audit.Event;
import dev.agwp.spec.audit.Event.Field;
import dev.agwp.spec.audit.EventKind;
import jakarta.annotation.Nullable;
import java.util.List;

/** The operations on the contracts of queues. */
public final class ContractResource implements ContractsApi {
  /** The check of a queue's jobs uses at most half of the time that the request has left. */
  private static final long MAX_CHECK_MS = 5_000;
  /** For the jobs that arrived during that check. Other writes may wait meanwhile. */
  private static final long MAX_FINAL_CHECK_MS = 500;
  /** Earlier revisions serve only to validate the results of jobs that were enqueued under them. */
  private static final int KEPT_REVISIONS = 100;

  private final Database database;

  public ContractResource(Database database) {
    this.database = database;
  }

  @Override
  public QueueContract getQueueContract(RequestContext context, String queue) {
    context.caller().checkQueue("queue", queue);
    return toMessage(context, database.read(context.deadline(), tx -> existing(tx, queue)));
  }

  @Override
  public ContractCheck checkQueueContract(RequestContext context, String queue, CheckQueueContractRequest request) {
    context.caller().checkQueue("queue", queue);
    return checkBacklog(context, queue, JobContract.compile(JsonObject.text("document", request.getDocument()))).toMessage();
  }

  @Override
  public QueueContract setQueueContract(RequestContext context, String queue, SetQueueContractRequest request) {
    Caller caller = context.caller();
    caller.checkQueue("queue", queue);
    String document = JsonObject.text("document", request.getDocument());
    JobContract contract = JobContract.compile(document);
    int expected = requireNonNullElse(request.getExpectedRevision(), 0);
    ContractRow unchanged = database.read(context.deadline(), tx -> unchanged(tx, queue, document, expected));
    if (unchanged != null) {
      return unchanged.toMessage();
    }
    BacklogCheck check = Boolean.TRUE.equals(request.getForce()) ? null : checkBacklog(context, queue, contract);
    if (check != null) {
      check.requirePassed();
    }
    database.checkRoom(context.deadline());
    return database.inTransaction(context.deadline(), tx -> {
      QueueMapper.of(tx).ensure(List.of(queue));
      QueueMapper.of(tx).lock(List.of(queue));
      ContractRow concurrent = unchanged(tx, queue, document, expected);
      if (concurrent != null) {
        return concurrent;
      }
      if (check != null) {
        check.run(query -> query.accept(tx), MAX_FINAL_CHECK_MS).requirePassed();
      }
      return store(tx, caller, queue, document, check == null);
    }).toMessage();
  }

  @Override
  public QueueContract removeQueueContract(RequestContext context, String queue) {
    Caller caller = context.caller();
    caller.checkQueue("queue", queue);
    return database.inTransaction(context.deadline(), tx -> {
      QueueMapper.of(tx).lock(List.of(queue));
      ContractRow removed = existing(tx, queue);
      ContractMapper.of(tx).setCurrent(queue, null);
      AuditLog.add(tx, event(EventKind.CONTRACT_REMOVED, AuditMapper.of(tx).now(), caller, removed, ""));
      return toMessage(context, removed);
    });
  }

  private static QueueContract toMessage(RequestContext context, ContractRow row) {
    context.memory().requireRow(row.queue(), row.document().length());
    return row.toMessage();
  }

  private static ContractRow existing(Transaction tx, String queue) {
    ContractRow current = ContractMapper.of(tx).current(queue);
    if (current == null) {
      throw new ApiException(NOT_FOUND, "the queue " + queue + " has no contract");
    }
    return current;
  }

  /**
   * Returns the current revision if it has this document, and null if the document may replace it.
   *
   * @throws ApiException {@code failed_precondition} if the caller expects another revision
   */
  @Nullable
  private static ContractRow unchanged(Transaction tx, String queue, String document, int expected) {
    ContractRow current = ContractMapper.of(tx).current(queue);
    if (current != null && JsonObject.same(current.document(), document)) {
      return current;
    }
    if (expected != (current == null ? 0 : current.revision())) {
      String actual = current == null ? "no contract" : "revision " + current.revision() + " of its contract";
      throw new ApiException(FAILED_PRECONDITION, "expected_revision is " + expected + ", but the queue " + queue + " has " + actual)
          .at("expected_revision").because(Reason.STALE_REVISION);
    }
    return null;
  }

  private BacklogCheck checkBacklog(RequestContext context, String queue, JobContract contract) {
    return new BacklogCheck(queue, contract).run(query -> database.browse(context.deadline(), tx -> {
      query.accept(tx);
      return true;
    }), context.deadline().remainingMs(2 * MAX_CHECK_MS) / 2);
  }

  private static ContractRow store(Transaction tx, Caller caller, String queue, String document, boolean forced) {
    ContractMapper contracts = ContractMapper.of(tx);
    ContractRow row = new ContractRow(queue, contracts.lastRevision(queue) + 1, caller.principal(), AuditMapper.of(tx).now(), document);
    contracts.add(row);
    contracts.setCurrent(queue, row.revision());
    contracts.deleteUpTo(queue, row.revision() - KEPT_REVISIONS);
    AuditLog.add(tx, event(EventKind.CONTRACT_UPDATED, row.createdAt(), caller, row, " force=" + forced));
    return row;
  }

  private static Event event(EventKind kind, long nowMs, Caller caller, ContractRow row, String moreDetail) {
    return Event.of(kind, nowMs)
        .with(Field.PRINCIPAL, caller.principal())
        .with(Field.QUEUE, row.queue())
        .with(Field.DETAIL, "revision=" + row.revision() + " sha256=" + Sha256.hex(row.document().getBytes(UTF_8)) + moreDetail)
        .with(Field.REQUEST_ID, caller.requestId());
  }
}
