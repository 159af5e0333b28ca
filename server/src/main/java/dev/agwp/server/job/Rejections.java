package dev.agwp.server.job;

import static dev.agwp.server.problem.ErrorCode.FAILED_PRECONDITION;
import static dev.agwp.server.problem.ErrorCode.NOT_FOUND;
import static dev.agwp.server.problem.Reason.FENCING_TOKEN_REQUIRED;
import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.toMap;

import dev.agwp.server.audit.AuditLog;
import dev.agwp.server.audit.AuditMapper;
import dev.agwp.server.contract.ResultValidator;
import dev.agwp.server.job.store.ClaimMapper;
import dev.agwp.server.job.store.Completion;
import dev.agwp.server.job.store.Heartbeat;
import dev.agwp.server.job.store.HolderMapper;
import dev.agwp.server.job.store.JobMapper;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.store.JobStatus;
import dev.agwp.server.job.store.KeptKeyMapper;
import dev.agwp.server.job.store.OfHolder;
import dev.agwp.server.job.write.JobEvents;
import dev.agwp.server.job.write.UnfencedCounts;
import dev.agwp.server.job.write.WriteResult;
import dev.agwp.server.job.write.WriteResult.Rejected;
import dev.agwp.server.job.write.WriteResult.Repeated;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.ErrorCode;
import dev.agwp.server.request.Deadline;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.Transaction;
import dev.agwp.spec.audit.Event;
import jakarta.annotation.Nullable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;

/** Determines why holder calls changed no row, and writes an audit event for each rejected completion (ADR-0020). Changes no job. */
final class Rejections {
  private final Database database;
  private final ResultValidator results;

  Rejections(Database database, ResultValidator results) {
    this.database = database;
    this.results = results;
  }

  /** Explains a call that missed in this transaction. A rejection is returned, not thrown, so that its count and audit event are committed. */
  WriteResult explainMiss(Transaction tx, OfHolder call) {
    JobRow job = JobMapper.of(tx).find(call.jobId());
    if (job == null) {
      return reject(tx, call, null, LostClaim.unknown(tx, call.jobId()));
    }
    if (isRepeated(call, job.status())) {
      call.call().memory().requireRow(job.jobId(), job.bytes());
      List<JobRow> next = call.next() == null ? List.of() : ClaimMapper.of(tx).findClaimed(List.of(call.next()));
      return new Repeated(next.isEmpty() ? List.of(job) : List.of(job, next.get(0)));
    }
    freeKeptKey(tx, call, job.status());
    ApiException error = invalidAttestation(tx, call, job.queue());
    if (error == null) {
      error = LostClaim.explain(tx, call.call(), job, lostClaimCode(call));
    }
    if (error == null && call instanceof Completion completion) {
      error = RefusedAttestation.explain(tx, completion, job);
      error = error == null ? results.explain(tx, completion) : error;
    }
    if (error == null) {
      error = LostClaim.justClaimedAgain(call.call(), lostClaimCode(call));
    }
    if (error.reason() == FENCING_TOKEN_REQUIRED) {
      UnfencedCounts.count(tx, List.of(call.call()), each -> job.queue());
    }
    return reject(tx, call, job.queue(), error);
  }

  /**
   * Finds the lost claims among the misses with one query, and returns their rejections by job ID (ADR-0070). A single miss is skipped, because
   * retrying it alone also takes one transaction.
   */
  Map<String, Rejected> rejectLostClaims(Deadline deadline, List<? extends OfHolder> misses) {
    if (misses.size() < 2) {
      return Map.of();
    }
    Map<String, Rejected> rejected = new HashMap<>();
    try {
      return database.inTransaction(deadline, tx -> collectLostClaims(tx, misses, rejected));
    } catch (ApiException unavailable) {
      // The audit events may have been committed, so a retry could record them twice.
      rejected.replaceAll((jobId, rejection) -> new Rejected(unavailable));
      return rejected;
    }
  }

  private static Map<String, Rejected> collectLostClaims(Transaction tx, List<? extends OfHolder> misses, Map<String, Rejected> rejected) {
    // The transaction can run twice.
    rejected.clear();
    Map<String, JobStatus> jobs =
        HolderMapper.of(tx).statuses(misses.stream().map(OfHolder::call).toList()).stream().collect(toMap(JobStatus::jobId, job -> job));
    List<LongFunction<Event>> events = new ArrayList<>();
    for (OfHolder call : misses) {
      JobStatus job = jobs.get(call.jobId());
      if (job == null || isRepeated(call, job)) {
        continue;
      }
      ApiException lost = LostClaim.of(call.call(), job, lostClaimCode(call));
      if (lost != null) {
        freeKeptKey(tx, call, job);
        ApiException error = requireNonNullElse(invalidAttestation(tx, call, job.queue()), lost);
        rejected.put(call.jobId(), new Rejected(error));
        if (call instanceof Completion completion) {
          events.add(nowMs -> JobEvents.refused(completion, job.queue(), error, nowMs));
        }
      }
    }
    if (!events.isEmpty()) {
      long nowMs = AuditMapper.of(tx).now();
      events.forEach(event -> AuditLog.add(tx, event.apply(nowMs)));
    }
    return rejected;
  }

  /** Rejects a call for a job that the caller may not see. The audit event omits the queue, whose subscribers must not learn of the caller. */
  Rejected rejectHidden(Deadline deadline, OfHolder call) {
    ApiException error = database.read(deadline, tx -> LostClaim.unknown(tx, call.jobId()));
    return call instanceof Completion ? database.inTransaction(deadline, tx -> reject(tx, call, null, error)) : new Rejected(error);
  }

  /** Rejects a call without a fencing token whose job another call of the same request has claimed. */
  Rejected rejectReclaimed(Deadline deadline, OfHolder call) {
    ApiException error = LostClaim.justClaimedAgain(call.call(), lostClaimCode(call));
    return call instanceof Completion completion ? rejectCompletion(deadline, completion, error) : new Rejected(error);
  }

  /** Writes the audit event in a transaction of its own. */
  Rejected rejectCompletion(Deadline deadline, Completion completion, ApiException error) {
    return database.inTransaction(deadline, tx -> {
      JobRow job = JobMapper.of(tx).find(completion.jobId());
      return reject(tx, completion, job == null ? null : job.queue(), error);
    });
  }

  private static Rejected reject(Transaction tx, OfHolder call, @Nullable String queue, ApiException error) {
    if (call instanceof Completion completion) {
      AuditLog.add(tx, JobEvents.refused(completion, queue, error, AuditMapper.of(tx).now()));
    }
    return new Rejected(error);
  }

  /** Any call but a heartbeat shows that the worker of a cancelled claim has stopped. The job may have been retried since. */
  private static void freeKeptKey(Transaction tx, OfHolder call, JobStatus job) {
    if (!(call instanceof Heartbeat) && (job.state().equals("cancelled") || job.state().equals("queued"))) {
      KeptKeyMapper.of(tx).free(job.queue(), job.jobId(), call.call().holder().name(), call.call().token().attempts());
    }
  }

  private static boolean isRepeated(OfHolder call, JobStatus job) {
    return call instanceof Completion completion && completion.isStoredIn(job);
  }

  @Nullable
  private static ApiException invalidAttestation(Transaction tx, OfHolder call, String queue) {
    return call instanceof Completion completion ? RefusedAttestation.objection(tx, completion, queue) : null;
  }

  private static ErrorCode lostClaimCode(OfHolder call) {
    return call instanceof Completion ? FAILED_PRECONDITION : NOT_FOUND;
  }
}
