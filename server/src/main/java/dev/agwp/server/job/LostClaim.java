package dev.agwp.server.job;

import static dev.agwp.server.problem.ErrorCode.FAILED_PRECONDITION;
import static dev.agwp.server.problem.ErrorCode.NOT_FOUND;
import static dev.agwp.server.problem.Reason.FENCING_TOKEN_REQUIRED;
import static dev.agwp.server.problem.Reason.JOB_CANCELLED;
import static dev.agwp.server.problem.Reason.JOB_ENDED;
import static dev.agwp.server.problem.Reason.NOT_HOLDER;
import static dev.agwp.server.problem.Reason.REMOVED;
import static dev.agwp.server.problem.Reason.STALE_FENCING_TOKEN;
import static dev.agwp.server.problem.Reason.UNKNOWN_JOB;

import dev.agwp.server.archive.Removed;
import dev.agwp.server.job.store.HolderCall;
import dev.agwp.server.job.store.JobMapper;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.store.JobStatus;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.ErrorCode;
import dev.agwp.server.problem.Reason;
import dev.agwp.server.queue.QueueMapper;
import dev.agwp.server.storage.Transaction;
import java.util.Objects;

/** Says why a call of a holder changed no row. */
public final class LostClaim {
  private LostClaim() {}

  /**
   * Null when the caller holds the job by this very call, so that its claim is not why.
   *
   * @param job as it stands
   * @param code what the contract says a lost claim is for this operation
   */
  public static ApiException explain(Transaction tx, HolderCall call, JobRow job, ErrorCode code) {
    ApiException lost = of(call, job.status(), code);
    if (lost != null || call.token().isGiven()) {
      return lost;
    }
    if (call.token().required()) {
      return tokenRequired("this server");
    }
    if (QueueMapper.of(tx).find(job.queue()).requireFencing()) {
      return tokenRequired("the queue " + job.queue());
    }
    return null;
  }

  /** Null when the caller holds the job, and names no other claim of it. */
  static ApiException of(HolderCall call, JobStatus job, ErrorCode code) {
    if (job.state().equals("queued")) {
      return lost(call, code, NOT_HOLDER, "it is queued again");
    }
    if (!job.state().equals("claimed")) {
      return lost(call, code, ended(job.state()), "it has finished as " + job.state());
    }
    if (!call.holder().name().equals(job.claimedBy())) {
      return lost(call, code, NOT_HOLDER, "it has another holder");
    }
    if (call.token().isGiven() && !call.token().isOf(job)) {
      // Never the current number: whoever has lost its claim must not be able to go on with another's.
      return lost(call, code, STALE_FENCING_TOKEN, "the fencing_token does not match the current claim");
    }
    return null;
  }

  /** Returns the error for a call that the fencing guard has rejected like a heartbeat. */
  public static ApiException rejection(Transaction tx, HolderCall call) {
    JobRow job = JobMapper.of(tx).find(call.jobId());
    return job == null ? unknown(tx, call.jobId())
        : Objects.requireNonNullElse(explain(tx, call, job, NOT_FOUND), justClaimedAgain(call, NOT_FOUND));
  }

  /** Nothing is why any more: the job was somebody else's when the call came, and is the caller's now. */
  public static ApiException justClaimedAgain(HolderCall call, ErrorCode code) {
    return lost(call, code, NOT_HOLDER, "it was just claimed again");
  }

  private static ApiException lost(HolderCall call, ErrorCode code, Reason reason, String why) {
    return new ApiException(code, "job " + call.jobId() + " is not held by " + call.holder().name() + ": " + why
        + "; stop working on it").because(reason);
  }

  private static ApiException tokenRequired(String who) {
    return new ApiException(FAILED_PRECONDITION, who + " requires a fencing_token: send the job's attempts value from the claimJob response, "
        + "1..4294967295").because(FENCING_TOKEN_REQUIRED);
  }

  /** Of a job that there is none of, or that is hidden from the caller. */
  public static ApiException unknown(Transaction tx, String jobId) {
    return Removed.JOB.isAsOld(tx, jobId)
        ? new ApiException(NOT_FOUND, "job " + jobId + " is no longer kept: retention deletes finished jobs of this age").because(REMOVED)
        : new ApiException(NOT_FOUND, "no job has the id " + jobId).because(UNKNOWN_JOB);
  }

  /** Which of the two ends a job that is neither queued nor claimed has come to. */
  public static Reason ended(String state) {
    return state.equals("cancelled") ? JOB_CANCELLED : JOB_ENDED;
  }
}
