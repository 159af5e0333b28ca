package dev.agwp.server.job;

import static dev.agwp.server.problem.ErrorCode.ALREADY_EXISTS;
import static dev.agwp.server.problem.ErrorCode.FAILED_PRECONDITION;
import static dev.agwp.server.problem.ErrorCode.PERMISSION_DENIED;

import dev.agwp.server.caller.Caller;
import dev.agwp.server.job.graph.GraphRerun;
import dev.agwp.server.job.store.JobHeader;
import dev.agwp.server.job.store.JobMapper;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.store.NewJob;
import dev.agwp.server.job.store.StateMapper;
import dev.agwp.server.job.write.EnqueueCall;
import dev.agwp.server.job.write.JobEvents;
import dev.agwp.server.job.write.JobWrites;
import dev.agwp.server.message.Job;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.Transaction;
import dev.agwp.server.storage.UniqueViolation;
import java.util.List;

/** rerunJob: enqueues a copy of a finished job. If the original did not pass, the copy replaces it for its dependents and its integration. */
public final class RerunJob {
  private final Database database;
  private final JobWrites writes;

  RerunJob(Database database, JobWrites writes) {
    this.database = database;
    this.writes = writes;
  }

  Job run(RequestContext context, String jobId) {
    database.checkRoom(context.deadline());
    try {
      return database.inTurn(context.deadline(), tx -> rerun(tx, context, jobId)).toMessage();
    } catch (UniqueViolation keyInUse) {
      throw new ApiException(ALREADY_EXISTS,
          "a cancelled dependent of job " + jobId + " cannot be queued again, because another job with its unique key is still queued or claimed");
    }
  }

  private JobRow rerun(Transaction tx, RequestContext context, String jobId) {
    Caller caller = context.caller();
    HiddenJobs.refuse(tx, caller, jobId);
    // Two statements, because one that has waited for the lock would read the dependencies from before the wait.
    StateMapper.of(tx).lock(new String[] {jobId});
    JobRow original = JobMapper.of(tx).find(jobId);
    if (original == null) {
      throw LostClaim.unknown(tx, jobId);
    }
    if (original.finishedAt() == null) {
      throw new ApiException(FAILED_PRECONDITION, "job " + jobId + " is " + original.state() + "; only a finished job can be rerun");
    }
    NewJob job = NewJob.rerunOf(original, caller);
    writes.payloads().check(tx, job, FAILED_PRECONDITION, "job " + jobId, "");
    JobRow copy = writes.enqueue(tx, EnqueueCall.of(List.of(job))).get(job.jobId());
    if (copy == null) {
      throw new ApiException(ALREADY_EXISTS, "another job with the unique key of job " + jobId + " is still queued or claimed");
    }
    context.memory().requireRow(jobId, copy.bytes());
    GraphRerun graph = new GraphRerun(tx, jobId, copy.jobId());
    graph.copyDependencies(job.after());
    if (!"passed".equals(original.outcome())) {
      writes.replaced(tx, jobId, JobEvents.enqueued(job, copy));
      graph.moveDependents(original.parentId(), jobIds -> requeueDependents(tx, caller, jobId, jobIds));
    }
    writes.wakeups().dependenciesChanged(tx);
    return copy;
  }

  private void requeueDependents(Transaction tx, Caller caller, String originalId, String[] jobIds) {
    List<JobHeader> requeued = StateMapper.of(tx).requeueBlocked(jobIds);
    if (!requeued.stream().allMatch(dependent -> caller.queues().allow(dependent.queue()))) {
      throw new ApiException(PERMISSION_DENIED,
          "rerunning job " + originalId + " would requeue dependents in other queues; this credential is for " + caller.queues());
    }
    writes.checkRetry(tx, requeued);
    writes.requeued(tx, caller, requeued, "cancelled");
  }
}
