package dev.agwp.server.job.refusal;

import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.toMap;

import dev.agwp.server.audit.AuditLog;
import dev.agwp.server.audit.AuditMapper;
import dev.agwp.server.job.store.Completion;
import dev.agwp.server.job.store.JobMapper;
import dev.agwp.server.job.store.JobStatus;
import dev.agwp.server.job.store.OfHolder;
import dev.agwp.server.job.write.JobEvents;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.ErrorCode;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.Transaction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Refuses in one transaction those calls of a request whose claims are lost, as all of a worker that was paused (ADR-0070). It changes no job. */
public final class LostCalls<C extends OfHolder> {
  private final List<C> calls;
  private final ErrorCode code;
  private final Grounds<C> grounds;
  private final Map<String, ApiException> refusals = new HashMap<>();

  /**
   * @param calls that have changed no row: of one kind, each about another job
   * @param code what the contract says a lost claim is for this operation
   */
  public LostCalls(List<C> calls, ErrorCode code, Grounds<C> grounds) {
    this.calls = calls;
    this.code = code;
    this.grounds = grounds;
  }

  /** The refusals by the id of the job. A call that has none is to be applied alone, as is a single one, for which this would save nothing. */
  public Map<String, ApiException> refuse(Database database) {
    if (calls.size() < 2) {
      return Map.of();
    }
    try {
      return database.inTransaction(this::explain);
    } catch (ApiException unavailable) {
      // Their events may be stored or not: neither are they told as refused, nor recorded again.
      refusals.replaceAll((jobId, refusal) -> unavailable);
      return refusals;
    }
  }

  private Map<String, ApiException> explain(Transaction tx) {
    refusals.clear();
    Map<String, JobStatus> jobs =
        JobMapper.of(tx).statuses(calls.stream().map(OfHolder::call).toList()).stream().collect(toMap(JobStatus::jobId, job -> job));
    for (C call : calls) {
      JobStatus job = jobs.get(call.call().jobId());
      ApiException lost = job == null || grounds.hasLeft(job, call) ? null : LostClaim.of(call.call(), job, code);
      if (lost != null) {
        refusals.put(job.jobId(), requireNonNullElse(grounds.objection(tx, job.queue(), call), lost));
      }
    }
    recordCompletions(tx, jobs);
    return refusals;
  }

  private void recordCompletions(Transaction tx, Map<String, JobStatus> jobs) {
    List<Completion> refused = calls.stream().filter(call -> call instanceof Completion && refusals.containsKey(call.call().jobId()))
        .map(Completion.class::cast).toList();
    if (refused.isEmpty()) {
      return;
    }
    long nowMs = AuditMapper.of(tx).now();
    for (Completion each : refused) {
      String jobId = each.call().jobId();
      AuditLog.add(tx, JobEvents.refused(each, jobs.get(jobId).queue(), refusals.get(jobId), nowMs));
    }
  }
}
