package dev.agwp.server.job;

import static dev.agwp.server.problem.ErrorCode.ALREADY_EXISTS;
import static dev.agwp.server.problem.ErrorCode.FAILED_PRECONDITION;

import dev.agwp.server.caller.Caller;
import dev.agwp.server.job.store.JobHeader;
import dev.agwp.server.job.store.JobMapper;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.store.StateMapper;
import dev.agwp.server.job.write.FollowUps;
import dev.agwp.server.job.write.JobWrites;
import dev.agwp.server.message.Job;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.Transaction;
import dev.agwp.server.storage.UniqueViolation;
import java.util.List;
import java.util.Set;

/** retryJob: puts a dead or cancelled job back on its queue. */
public final class RetryJob {
  private static final Set<String> RETRIABLE = Set.of("dead", "cancelled");

  private final Database database;
  private final JobWrites writes;

  public RetryJob(Database database, JobWrites writes) {
    this.database = database;
    this.writes = writes;
  }

  Job run(RequestContext context, String jobId) {
    Caller caller = context.caller();
    JobRow retried;
    try {
      retried = database.inTransaction(context.deadline(), tx -> {
        HiddenJobs.refuse(tx, caller, jobId);
        return retry(tx, caller, jobId);
      });
    } catch (UniqueViolation keyTaken) {
      throw new ApiException(ALREADY_EXISTS, "another job with the unique key of job " + jobId + " is still queued or claimed");
    }
    return retried.toMessage();
  }

  private JobRow retry(Transaction tx, Caller caller, String jobId) {
    JobRow job = JobMapper.of(tx).findAndLock(jobId);
    if (job == null) {
      throw LostClaim.unknown(tx, jobId);
    }
    if (!RETRIABLE.contains(job.state())) {
      throw notRetried(job);
    }
    List<JobHeader> retried = StateMapper.of(tx).retry(new Long[] {job.seq()});
    writes.checkRetry(tx, retried);
    writes.requeued(tx, caller, retried, job.state());
    FollowUps.requeue(tx, writes, caller, job.header());
    return JobMapper.of(tx).find(jobId);
  }

  private static ApiException notRetried(JobRow job) {
    ApiException refusal = new ApiException(FAILED_PRECONDITION,
        "job " + job.jobId() + " is " + job.state() + "; only a dead or cancelled job can be retried");
    return job.isQueued() || job.isClaimed() ? refusal : refusal.because(LostClaim.ended(job.state()));
  }
}
