package dev.agwp.server.job;

import static dev.agwp.server.problem.ErrorCode.ALREADY_EXISTS;
import static dev.agwp.server.problem.ErrorCode.FAILED_PRECONDITION;

import dev.agwp.server.caller.Caller;
import dev.agwp.server.job.graph.FollowUps;
import dev.agwp.server.job.store.JobMapper;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.write.JobEvents;
import dev.agwp.server.job.write.JobWrites;
import dev.agwp.server.message.Job;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.queue.QueueSignals;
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
  private final QueueSignals signals;

  public RetryJob(Database database, JobWrites writes, QueueSignals signals) {
    this.database = database;
    this.writes = writes;
    this.signals = signals;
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
    signals.mayBeClaimable(retried.queue());
    return retried.toMessage();
  }

  private JobRow retry(Transaction tx, Caller caller, String jobId) {
    JobRow found;
    // It may die or be cancelled after the UPDATE has passed it over as alive.
    do {
      JobRow job = JobMapper.of(tx).retry(jobId);
      if (job != null) {
        writes.retried(tx, jobId);
        writes.changed(tx, List.of(JobEvents.retried(caller, job)));
        writes.changed(tx, FollowUps.requeue(tx, writes, caller, job));
        return job;
      }
      found = JobMapper.of(tx).find(jobId);
    } while (found != null && RETRIABLE.contains(found.state()));
    throw found == null ? LostClaim.unknown(tx, jobId) : notRetried(found);
  }

  private static ApiException notRetried(JobRow job) {
    ApiException refusal = new ApiException(FAILED_PRECONDITION,
        "job " + job.jobId() + " is " + job.state() + "; only a dead or cancelled job can be retried");
    return job.isQueued() || job.isClaimed() ? refusal : refusal.because(LostClaim.ended(job.state()));
  }
}
