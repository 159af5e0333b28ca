package dev.agwp.server.job.write;

import dev.agwp.attestation.Sha256;
import dev.agwp.server.caller.Caller;
import dev.agwp.server.job.store.Cancellation;
import dev.agwp.server.job.store.Claiming;
import dev.agwp.server.job.store.Completion;
import dev.agwp.server.job.store.Failure;
import dev.agwp.server.job.store.Holder;
import dev.agwp.server.job.store.HolderCall;
import dev.agwp.server.job.store.JobHeader;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.store.NewJob;
import dev.agwp.server.job.store.OfHolder;
import dev.agwp.server.job.store.Release;
import dev.agwp.server.job.store.SettledJob;
import dev.agwp.server.problem.ApiException;
import dev.agwp.spec.audit.Event;
import dev.agwp.spec.audit.Event.Field;
import dev.agwp.spec.audit.EventKind;
import java.nio.charset.StandardCharsets;

/** What changes of jobs leave in the audit log: who, which claim, and digests, but never a payload, a result or an attestation. */
public final class JobEvents {
  private JobEvents() {}

  public static Event enqueued(NewJob call, JobRow job) {
    String subject = call.options() == null ? null : call.options().subject();
    return byCaller(EventKind.JOB_ENQUEUED, call.caller(), job.header())
        .with(Field.DETAIL, subject == null ? null : "subject=" + subject)
        .with(Field.SUBJECT_DIGEST, job.subjectDigest())
        .with(Field.PAYLOAD_DIGEST, digest(call.payload()));
  }

  static Event claimed(Claiming call, JobHeader job) {
    return byHolder(EventKind.JOB_CLAIMED, call.holder(), call.httpRequestId(), job);
  }

  /** @param job as the call has left it */
  public static Event applied(OfHolder call, JobHeader job) {
    if (call instanceof Completion completion) {
      return ofCall(EventKind.JOB_COMPLETED, call, job)
          .with(Field.OUTCOME, completion.outcome())
          .with(Field.RESULT_DIGEST, digest(completion.result()))
          .with(Field.ATTESTATION_DIGEST, completion.attestationDigest())
          .with(Field.DETAIL, EvidenceFaults.detail(completion));
    }
    if (call instanceof Failure failure) {
      return ofCall(EventKind.JOB_FAILED, call, job).with(Field.REASON, failure.reason());
    }
    return ofCall(call instanceof Release ? EventKind.JOB_RELEASED : EventKind.JOB_HEARTBEAT, call, job);
  }

  static Event cancelled(Cancellation why, JobHeader job) {
    Caller caller = why.caller();
    return (caller == null ? ofJob(EventKind.JOB_CANCELLED, null, null, job) : byCaller(EventKind.JOB_CANCELLED, caller, job))
        .with(Field.REASON, why.reason())
        .with(Field.DETAIL, why.successorId() == null ? null : "superseded_by=" + why.successorId());
  }

  static Event notStarted(JobHeader job) {
    return ofJob(EventKind.JOB_FAILED, null, null, job).with(Field.REASON, "not_started");
  }

  /** The event of a step. The value may be null. */
  public static Event stepSaved(HolderCall call, JobHeader job, String value, String detail, long atMs) {
    return Event.of(EventKind.JOB_STEP_SAVED, atMs)
        .with(Field.PRINCIPAL, call.holder().principal())
        .with(Field.WORKER, call.holder().worker())
        .with(Field.QUEUE, job.queue())
        .with(Field.JOB_ID, job.jobId())
        .with(Field.ATTEMPTS, job.attempts())
        .with(Field.OUTCOME, job.state())
        .with(Field.RESULT_DIGEST, digest(value))
        .with(Field.DETAIL, detail)
        .with(Field.REQUEST_ID, call.requestId());
  }

  public static Event signalled(Caller caller, JobHeader job, String name, String value, long atMs) {
    return ofJob(EventKind.JOB_SIGNALLED, caller.principal(), caller.requestId(), job, atMs)
        .with(Field.PAYLOAD_DIGEST, digest(value))
        .with(Field.DETAIL, "signal=" + name);
  }

  public static Event retried(Caller caller, JobHeader job) {
    return byCaller(EventKind.JOB_RETRIED, caller, job);
  }

  /** The event of a halting job that an operator has skipped. The job does not change, so the time is given. */
  public static Event skipped(Caller caller, JobHeader job, long atMs) {
    return ofJob(EventKind.JOB_SKIPPED, caller.principal(), caller.requestId(), job, atMs);
  }

  /** Of a claim that an operator has ended. */
  public static Event takenBack(Caller caller, JobHeader job) {
    return byCaller(EventKind.JOB_RELEASED, caller, job);
  }

  public static Event moved(Caller caller, JobHeader job) {
    return byCaller(EventKind.JOB_MOVED, caller, job);
  }

  static Event leaseExpired(SettledJob settled, String state) {
    Holder holder = Holder.parse(settled.claimedBy());
    JobHeader job = settled.job();
    return Event.of(EventKind.JOB_LEASE_EXPIRED, settled.settledAt())
        .with(Field.PRINCIPAL, holder.principal())
        .with(Field.WORKER, holder.worker())
        .with(Field.QUEUE, job.queue())
        .with(Field.JOB_ID, job.jobId())
        .with(Field.ATTEMPTS, job.attempts())
        .with(Field.OUTCOME, state);
  }

  static Event cannotBeClaimed(JobHeader job) {
    return ofJob(EventKind.JOB_FAILED, null, null, job).with(Field.REASON, "no_claims_left");
  }

  /**
   * Of a completion that changed nothing: the digest of its attestation and why, so that a refused claim to have validated something is
   * on record.
   *
   * @param queue null when the job is not known
   */
  public static Event refused(Completion completion, String queue, ApiException refusal, long atMs) {
    HolderCall call = completion.call();
    return Event.of(EventKind.COMPLETION_REFUSED, atMs)
        .with(Field.PRINCIPAL, call.holder().principal())
        .with(Field.WORKER, call.holder().worker())
        .with(Field.QUEUE, queue)
        .with(Field.JOB_ID, call.jobId())
        .with(Field.ATTEMPTS, call.token().attempts())
        .with(Field.OUTCOME, completion.outcome())
        .with(Field.REASON, refusal.reason() == null ? refusal.code().word() : refusal.reason().word())
        .with(Field.ATTESTATION_DIGEST, completion.attestationDigest())
        .with(Field.REQUEST_ID, call.requestId());
  }

  private static Event ofCall(EventKind kind, OfHolder call, JobHeader job) {
    return byHolder(kind, call.call().holder(), call.call().requestId(), job);
  }

  private static Event byHolder(EventKind kind, Holder holder, String requestId, JobHeader job) {
    return ofJob(kind, holder.principal(), requestId, job).with(Field.WORKER, holder.worker());
  }

  private static Event byCaller(EventKind kind, Caller caller, JobHeader job) {
    return ofJob(kind, caller.principal(), caller.requestId(), job);
  }

  private static Event ofJob(EventKind kind, String principal, String requestId, JobHeader job) {
    return ofJob(kind, principal, requestId, job, job.updatedAt());
  }

  private static Event ofJob(EventKind kind, String principal, String requestId, JobHeader job, long atMs) {
    return Event.of(kind, atMs)
        .with(Field.PRINCIPAL, principal)
        .with(Field.QUEUE, job.queue())
        .with(Field.JOB_ID, job.jobId())
        .with(Field.ATTEMPTS, job.attempts())
        .with(Field.OUTCOME, job.state())
        .with(Field.REQUEST_ID, requestId);
  }

  private static String digest(String json) {
    return json == null ? null : Sha256.of(json.getBytes(StandardCharsets.UTF_8));
  }
}
