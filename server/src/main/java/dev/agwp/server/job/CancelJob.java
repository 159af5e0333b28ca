package dev.agwp.server.job;

import static dev.agwp.server.problem.ErrorCode.FAILED_PRECONDITION;

import dev.agwp.server.caller.Caller;
import dev.agwp.server.job.store.Cancellation;
import dev.agwp.server.job.store.JobMapper;
import dev.agwp.server.job.store.JobRow;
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
    writes.cancel(tx, List.of(Cancellation.byUser(jobId, caller)));
    JobRow job = JobMapper.of(tx).find(jobId);
    if (job == null) {
      throw LostClaim.unknown(tx, jobId);
    }
    // A job that was cancelled earlier is returned too, so that the call can be repeated.
    if (!job.state().equals("cancelled")) {
      throw new ApiException(FAILED_PRECONDITION, "job " + jobId + " has already finished as " + job.state()).because(LostClaim.ended(job.state()));
    }
    return job;
  }
}
