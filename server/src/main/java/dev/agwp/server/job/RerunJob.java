package dev.agwp.server.job;

import static dev.agwp.server.problem.ErrorCode.ALREADY_EXISTS;
import static dev.agwp.server.problem.ErrorCode.FAILED_PRECONDITION;
import static dev.agwp.server.problem.ErrorCode.PERMISSION_DENIED;

import dev.agwp.server.caller.Caller;
import dev.agwp.server.job.graph.GraphRerun;
import dev.agwp.server.job.sequence.Sequences;
import dev.agwp.server.job.store.JobMapper;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.store.NewJob;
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
    JobRow original = JobMapper.of(tx).findAndLock(jobId);
    if (original == null) {
      throw LostClaim.unknown(tx, jobId);
    }
    if (original.finishedAt() == null) {
      throw new ApiException(FAILED_PRECONDITION, "job " + jobId + " is " + original.state() + "; only a finished job can be rerun");
    }
    NewJob job = NewJob.rerunOf(original, caller);
    JobRow copy = Sequences.enqueue(tx, writes, job);
    if (copy == null) {
      throw new ApiException(ALREADY_EXISTS, "another job with the unique key of job " + jobId + " is still queued or claimed");
    }
    context.memory().requireRow(jobId, copy.bytes());
    GraphRerun graph = new GraphRerun(tx, jobId, copy.jobId());
    graph.copyDependencies(job.after());
    if (!"passed".equals(original.outcome())) {
      writes.replaced(tx, jobId, JobEvents.enqueued(job, copy));
      List<GraphRerun.Requeued> requeued = graph.moveDependents(original.parentId());
      if (!requeued.stream().allMatch(dependent -> caller.queues().allow(dependent.queue()))) {
        throw new ApiException(PERMISSION_DENIED,
            "rerunning job " + jobId + " would requeue dependents in other queues; this credential is for " + caller.queues());
      }
      writes.retried(tx, requeued.stream().map(GraphRerun.Requeued::jobId).toList());
      writes.changed(tx, requeued.stream()
          .map(dependent -> JobEvents.requeued(caller, dependent.jobId(), dependent.queue(), dependent.attempts(), dependent.updatedAt())).toList());
    }
    writes.dependenciesChanged(tx);
    writes.mayBeClaimable(tx, List.of(copy.queue()));
    return copy;
  }
}
