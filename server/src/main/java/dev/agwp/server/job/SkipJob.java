package dev.agwp.server.job;

import static dev.agwp.server.problem.ErrorCode.FAILED_PRECONDITION;

import dev.agwp.server.audit.AuditLog;
import dev.agwp.server.audit.AuditMapper;
import dev.agwp.server.job.sequence.SequenceMapper;
import dev.agwp.server.job.store.JobMapper;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.write.JobEvents;
import dev.agwp.server.job.write.JobWrites;
import dev.agwp.server.message.Job;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.storage.Database;

/** skipJob: lets a sequence continue without the dead or failed job that halts it. */
public final class SkipJob {
  private final Database database;
  private final JobWrites writes;

  SkipJob(Database database, JobWrites writes) {
    this.database = database;
    this.writes = writes;
  }

  Job run(RequestContext context, String jobId) {
    return database.inTransaction(context.deadline(), tx -> {
      HiddenJobs.refuse(tx, context.caller(), jobId);
      // The lock orders this call with a retry or a rerun of the job.
      JobRow job = JobMapper.of(tx).findAndLock(jobId);
      if (job == null) {
        throw LostClaim.unknown(tx, jobId);
      }
      if (SequenceMapper.of(tx).skip(job.seq()) == 0) {
        throw new ApiException(FAILED_PRECONDITION, "job " + jobId + " does not halt a sequence"
            + (job.finishedAt() == null ? "; to remove an unfinished job from its sequence, cancel it" : ""));
      }
      AuditLog.add(tx, JobEvents.skipped(context.caller(), job.header(), AuditMapper.of(tx).now()));
      writes.wakeups().sequencesChanged(tx);
      return job;
    }).toMessage();
  }
}
