package dev.agwp.server.job;

import static dev.agwp.server.problem.ErrorCode.NOT_FOUND;

import dev.agwp.server.attestation.AttestationMapper;
import dev.agwp.server.attestation.StoredAttestation;
import dev.agwp.server.caller.Caller;
import dev.agwp.server.job.sequence.SequenceMapper;
import dev.agwp.server.job.store.ClaimMapper;
import dev.agwp.server.job.store.JobMapper;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.message.Job;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.Reason;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.storage.Database;
import java.util.function.Consumer;

/** getJob and getAttestation. */
public final class ReadJobs {
  private final Database database;

  public ReadJobs(Database database) {
    this.database = database;
  }

  public Job one(RequestContext context, String jobId) {
    return one(context, jobId, job -> {});
  }

  /** @param found is told of its row, and may refuse the call */
  Job one(RequestContext context, String jobId, Consumer<JobRow> found) {
    Caller caller = context.caller();
    return database.read(context.deadline(), tx -> {
      JobRow job = JobMapper.of(tx).find(jobId);
      if (job == null || !caller.queues().allow(job.queue())) {
        throw LostClaim.unknown(tx, jobId);
      }
      found.accept(job);
      boolean halts = job.inSequence() && job.finishedAt() != null && !SequenceMapper.of(tx).haltingAmong(new Long[] {job.seq()}).isEmpty();
      String waitingFor = job.isQueued() ? ClaimMapper.of(tx).waitingFor(jobId) : null;
      JobMapper.WaitingStep step = "run_at".equals(waitingFor) && job.attempts() > 0 ? JobMapper.of(tx).waitingStep(job) : null;
      Job message = job.toMessage().haltsSequence(halts ? true : null);
      return step == null ? message.waitingFor(waitingFor) : message.waitingFor(step.kind()).waitingStep(step.name());
    });
  }

  StoredAttestation attestation(RequestContext context, String jobId) {
    Caller caller = context.caller();
    return database.read(context.deadline(), tx -> {
      HiddenJobs.refuse(tx, caller, jobId);
      StoredAttestation attestation = AttestationMapper.of(tx).find(jobId);
      // It may be kept longer than its job, whose queue it then tells itself.
      if (attestation != null && (attestation.queue() == null || caller.queues().allow(attestation.queue()))) {
        return attestation;
      }
      JobRow job = JobMapper.of(tx).find(jobId);
      if (job == null) {
        throw LostClaim.unknown(tx, jobId);
      }
      throw job.attestationDigest() == null ? new ApiException(NOT_FOUND, "job " + jobId + " has no attestation")
          : new ApiException(NOT_FOUND, "the attestation of job " + jobId + " is no longer kept").because(Reason.REMOVED);
    });
  }
}
