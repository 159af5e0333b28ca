package dev.agwp.server.job;

import dev.agwp.server.attestation.SigningKeys;
import dev.agwp.server.job.claim.ClaimJob;
import dev.agwp.server.job.claim.ClaimWaiters;
import dev.agwp.server.job.claim.JobClaimer;
import dev.agwp.server.job.write.BatchWriter;
import dev.agwp.server.job.write.JobWrites;
import dev.agwp.server.storage.Database;
import dev.agwp.server.worker.WorkerContacts;
import io.micrometer.core.instrument.MeterRegistry;

/** The operations on jobs, one object for each. */
public record JobOperations(
    EnqueueJob enqueue,
    ClaimJob claim,
    HeartbeatJob heartbeat,
    CompleteJob complete,
    FailJob fail,
    ReleaseJob release,
    CancelJob cancel,
    RetryJob retry,
    RerunJob rerun,
    SkipJob skip,
    ReadJobs read,
    SearchJobs search) {

  /**
   * @param fencingRequired whether calls of holders must carry a fencing token, whatever their queue says
   * @param compress whether attestations are stored compressed
   */
  public static JobOperations on(
      Database database, JobWrites writes, JobClaimer claimer, ClaimWaiters waiters, MeterRegistry metrics,
      WorkerContacts contacts, boolean fencingRequired, boolean compress) {
    BatchWriter writer = new BatchWriter(database, writes, claimer, metrics);
    Rejections rejections = new Rejections(database, writes.results());
    HolderCallExecutor executor = new HolderCallExecutor(database, writer, rejections, contacts, fencingRequired);
    return new JobOperations(
        new EnqueueJob(database, writer, writes),
        new ClaimJob(database, writer, claimer, waiters, contacts),
        new HeartbeatJob(executor),
        new CompleteJob(database, executor, rejections, new SigningKeys(database), metrics, compress),
        new FailJob(executor),
        new ReleaseJob(executor),
        new CancelJob(database, writes),
        new RetryJob(database, writes),
        new RerunJob(database, writes),
        new SkipJob(database, writes),
        new ReadJobs(database),
        new SearchJobs(database));
  }
}
