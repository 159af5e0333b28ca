package dev.agwp.server.job;

import static dev.agwp.server.problem.ErrorCode.FAILED_PRECONDITION;

import dev.agwp.server.caller.Caller;
import dev.agwp.server.job.store.JobMapper;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.store.KeptKeyMapper;
import dev.agwp.server.job.write.JobEvents;
import dev.agwp.server.job.write.JobWrites;
import dev.agwp.server.message.Job;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.Transaction;
import java.util.List;

/** cancelJob: ends a job that has not ended. */
public final class CancelJob {
  private final Database database;
  private final JobWrites writes;

  public CancelJob(Database database, JobWrites writes) {
    this.database = database;
    this.writes = writes;
  }

  Job run(RequestContext context, String jobId) {
    Caller caller = context.caller();
    return database.inTransaction(context.deadline(), tx -> {
      HiddenJobs.refuse(tx, caller, jobId);
      return cancel(tx, caller, jobId).toMessage();
    });
  }

  private JobRow cancel(Transaction tx, Caller caller, String jobId) {
    JobRow job;
    // It may be retried after the UPDATE has passed it over as ended.
    do {
      KeptKeyMapper.of(tx).keepBeforeCancel(jobId);
      JobRow cancelled = JobMapper.of(tx).cancel(jobId);
      if (cancelled != null) {
        writes.changed(tx, List.of(JobEvents.cancelled(caller, cancelled)));
        return cancelled;
      }
      job = JobMapper.of(tx).find(jobId);
      if (job == null) {
        throw LostClaim.unknown(tx, jobId);
      }
    } while (job.isQueued() || job.isClaimed());
    // Cancelled before: the repeat of a call whose answer was lost.
    if (!job.state().equals("cancelled")) {
      throw new ApiException(FAILED_PRECONDITION, "job " + jobId + " has already finished as " + job.state()).because(LostClaim.ended(job.state()));
    }
    return job;
  }
}
