package dev.agwp.server.job;

import static dev.agwp.server.problem.ErrorCode.FAILED_PRECONDITION;
import static dev.agwp.server.problem.Reason.ATTESTATION_INVALID;
import static dev.agwp.server.problem.Reason.ATTESTATION_REQUIRED;
import static dev.agwp.server.problem.Reason.ATTESTATION_UNSIGNED;
import static java.util.stream.Collectors.toSet;

import dev.agwp.attestation.DsseEnvelope;
import dev.agwp.attestation.Statement;
import dev.agwp.server.attestation.Evidence;
import dev.agwp.server.attestation.KeyMapper;
import dev.agwp.server.caller.Caller;
import dev.agwp.server.job.store.Completion;
import dev.agwp.server.job.store.JobMapper;
import dev.agwp.server.job.store.JobQueueRow;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.Reason;
import dev.agwp.server.queue.QueueMapper;
import dev.agwp.server.storage.Transaction;
import java.util.List;
import java.util.Set;

/** Explains why a completion's attestation is rejected: it contradicts the completion, or is not what the queue requires (ADR-0019). */
final class RefusedAttestation {
  private static final String NONE = "none";

  private RefusedAttestation() {}

  /** What the queue has against the evidence, whoever holds the job; null for nothing. */
  static ApiException objection(Transaction tx, Completion completion, String queue) {
    return completion.objection() == null || policy(tx, queue).equals(NONE) ? null : completion.objection();
  }

  /** The first completion that the caller's queue has something against, unless it has won before; null for none. */
  static Completion first(Transaction tx, Caller caller, List<Completion> completions) {
    List<String> jobIds = completions.stream().map(each -> each.call().jobId()).toList();
    Set<String> requiring = JobMapper.of(tx).queuesOf(jobIds.toArray(String[]::new)).stream()
        .filter(job -> caller.queues().allow(job.queue()) && !policy(tx, job.queue()).equals(NONE))
        .map(JobQueueRow::jobId).collect(toSet());
    return completions.stream()
        .filter(each -> requiring.contains(each.call().jobId()))
        .filter(each -> !each.isStoredIn(JobMapper.of(tx).find(each.jobId()).status()))
        .findFirst().orElse(null);
  }

  private static String policy(Transaction tx, String queue) {
    return QueueMapper.of(tx).find(queue).attestation();
  }

  /** Null when the attestation is not why. @param job as it stands */
  static ApiException explain(Transaction tx, Completion completion, JobRow job) {
    ApiException mismatch = completion.isStatement() ? mismatch(completion, job) : null;
    if (mismatch != null) {
      return mismatch;
    }
    String policy = policy(tx, job.queue());
    return policy.equals(NONE) ? null : unlikeThePolicy(tx, completion, job, policy);
  }

  private static ApiException mismatch(Completion completion, JobRow job) {
    Evidence evidence = completion.evidence();
    if (!evidence.isOfThisJobAndCaller()) {
      return evidence.objection();
    }
    if (evidence.isAboutOther(job.subjectDigest())) {
      return Evidence.mismatch("names no subject with the job's subject_digest " + job.subjectDigest()
          + ": attest a subject whose digest has \"sha256\" with these lower-case hex digits");
    }
    String subject = job.subject();
    if (evidence.isAboutOther(subject)) {
      return Evidence.mismatch("does not name the job's subject " + subject + ": attest a subject whose digest has \""
          + subject.substring(0, subject.indexOf(':')) + "\" with these lower-case hex digits");
    }
    if (evidence.isOfOther(job.attempts())) {
      return Evidence.mismatch("names attempt " + evidence.statement().fencingToken()
          + ", which is not the claim being completed: attest the job's attempts value from the claimJob response");
    }
    if (evidence.contradicts(completion.outcome())) {
      return Evidence.mismatch("has the result " + evidence.statement().result() + ", but the outcome is " + completion.outcome()
          + ": report the outcome that the statement attests");
    }
    return null;
  }

  private static ApiException unlikeThePolicy(Transaction tx, Completion completion, JobRow job, String policy) {
    Evidence evidence = completion.evidence();
    if (!completion.isStatement()) {
      return refused(job, ATTESTATION_REQUIRED, "requires an attestation: send an in-toto Statement, " + Statement.MEDIA_TYPE
          + " or in " + DsseEnvelope.MEDIA_TYPE);
    }
    if (policy.equals("required")) {
      return null;
    }
    if (!evidence.enveloped()) {
      return refused(job, ATTESTATION_UNSIGNED, "requires a signed attestation: send the in-toto Statement in " + DsseEnvelope.MEDIA_TYPE);
    }
    if (evidence.keyIds().stream().allMatch(keyId -> KeyMapper.of(tx).find(keyId).revokedAt() != null)) {
      return refused(job, ATTESTATION_INVALID, "requires an attestation that is signed by a key of the principal "
          + completion.call().holder().principal() + ": no signature verifies with an unrevoked key of that principal");
    }
    return null;
  }

  private static ApiException refused(JobRow job, Reason why, String what) {
    return new ApiException(FAILED_PRECONDITION, "the queue " + job.queue() + " " + what).because(why);
  }
}
