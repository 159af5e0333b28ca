package dev.agwp.server.job;

import dev.agwp.server.api.JobsApi;
import dev.agwp.server.attestation.StoredAttestation;
import dev.agwp.server.http.message.Answer;
import dev.agwp.server.job.store.JobSearch;
import dev.agwp.server.message.ClaimJobRequest;
import dev.agwp.server.message.ClaimJobResponse;
import dev.agwp.server.message.CompleteJobRequest;
import dev.agwp.server.message.CompleteJobsRequest;
import dev.agwp.server.message.CountJobsResponse;
import dev.agwp.server.message.EnqueueJobRequest;
import dev.agwp.server.message.EnqueueJobsRequest;
import dev.agwp.server.message.EnqueueJobsResponse;
import dev.agwp.server.message.FailJobRequest;
import dev.agwp.server.message.FailJobsRequest;
import dev.agwp.server.message.HeartbeatJobRequest;
import dev.agwp.server.message.HeartbeatJobsRequest;
import dev.agwp.server.message.Job;
import dev.agwp.server.message.JobResults;
import dev.agwp.server.message.ListJobsResponse;
import dev.agwp.server.message.ReleaseJobRequest;
import dev.agwp.server.request.RequestContext;
import java.time.OffsetDateTime;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The job operations over HTTP, in the order of the contract. */
public final class JobResource implements JobsApi {
  private static final int CREATED = 201;

  private final JobOperations operations;
  private final JobWaiters waiters;

  public JobResource(JobOperations operations, JobWaiters waiters) {
    this.operations = operations;
    this.waiters = waiters;
  }

  @Override
  public Job enqueueJob(RequestContext context, EnqueueJobRequest message) {
    EnqueueJob.Enqueued enqueued = operations.enqueue().one(context, message);
    if (enqueued.stored()) {
      Answer.status(context, CREATED);
    }
    return enqueued.job();
  }

  @Override
  public EnqueueJobsResponse enqueueJobs(RequestContext context, EnqueueJobsRequest message) {
    Answer.status(context, CREATED);
    return new EnqueueJobsResponse().jobs(operations.enqueue().all(context, message.getJobs()));
  }

  @Override
  public ListJobsResponse listJobs(RequestContext context, String queue, String state, Integer pageSize, String pageToken, String labels,
      String worker, String outcome, String errorReason, String text, OffsetDateTime createdAfter, OffsetDateTime createdBefore, String name,
      String uniqueKey, String concurrencyKey, String sequenceKey, String idSuffix, String parentId, String nameContains, String rerunOf,
      Boolean isRerun, String type, Boolean haltsSequence) {
    JobSearch search = SearchJobs.asked(queue, state, labels, worker, outcome, errorReason, text, createdAfter, createdBefore,
        new JobSearch.Identifiers(name, uniqueKey, concurrencyKey, sequenceKey, idSuffix, parentId, nameContains, rerunOf, isRerun, type,
            haltsSequence));
    return operations.search().page(context, search, pageSize, pageToken);
  }

  @Override
  public CountJobsResponse countJobs(RequestContext context, String groupBy, String queue, String state, String pageToken, String labels,
      String worker, String outcome, String errorReason, String text, OffsetDateTime createdAfter, OffsetDateTime createdBefore, String name,
      String uniqueKey, String concurrencyKey, String sequenceKey, String idSuffix, String parentId, String nameContains, String rerunOf,
      Boolean isRerun, String type, Boolean haltsSequence) {
    JobSearch search = SearchJobs.asked(queue, state, labels, worker, outcome, errorReason, text, createdAfter, createdBefore,
        new JobSearch.Identifiers(name, uniqueKey, concurrencyKey, sequenceKey, idSuffix, parentId, nameContains, rerunOf, isRerun, type,
            haltsSequence));
    return operations.search().count(context, search, groupBy, pageToken);
  }

  @Override
  public CompletionStage<ClaimJobResponse> claimJob(RequestContext context, ClaimJobRequest message) {
    return operations.claim().run(context, message);
  }

  @Override
  public JobResults heartbeatJobs(RequestContext context, HeartbeatJobsRequest message) {
    return operations.heartbeat().all(context, message.getHeartbeats());
  }

  @Override
  public JobResults completeJobs(RequestContext context, CompleteJobsRequest message) {
    return operations.complete().all(context, message.getCompletions(), Boolean.TRUE.equals(message.getOmitJobs()));
  }

  @Override
  public JobResults failJobs(RequestContext context, FailJobsRequest message) {
    return operations.fail().all(context, message.getFailures());
  }

  @Override
  public CompletionStage<Job> getJob(RequestContext context, String jobId, Integer waitSeconds) {
    boolean mayWait = waitSeconds != null && waitSeconds > 0;
    // A call that is going to wait holds no memory meanwhile.
    Job job = operations.read().one(context, jobId, row -> context.memory().requireRecord(mayWait && row.finishedAt() == null ? 0 : row.bytes()));
    if (!mayWait || job.getFinishedAt() != null) {
      return CompletableFuture.completedFuture(job);
    }
    CompletionStage<Boolean> waited = waiters.untilEnded(context, jobId, waitSeconds);
    CompletionStage<Job> atLast =
        waited.thenApply(ended -> operations.read().one(context, jobId, row -> context.memory().requireRecord(row.bytes())));
    return context.deadline().limitLongPoll(waitSeconds, atLast.toCompletableFuture());
  }

  @Override
  public Job heartbeatJob(RequestContext context, String jobId, HeartbeatJobRequest message) {
    return operations.heartbeat().one(context, jobId, message);
  }

  @Override
  public Job completeJob(RequestContext context, String jobId, CompleteJobRequest message) {
    return operations.complete().one(context, jobId, message);
  }

  @Override
  public Job failJob(RequestContext context, String jobId, FailJobRequest message) {
    return operations.fail().one(context, jobId, message);
  }

  @Override
  public Job releaseJob(RequestContext context, String jobId, ReleaseJobRequest message) {
    return operations.release().run(context, jobId, message);
  }

  @Override
  public Job cancelJob(RequestContext context, String jobId) {
    return operations.cancel().run(context, jobId);
  }

  @Override
  public Job retryJob(RequestContext context, String jobId) {
    return operations.retry().run(context, jobId);
  }

  @Override
  public Job skipJob(RequestContext context, String jobId) {
    return operations.skip().run(context, jobId);
  }

  @Override
  public Job rerunJob(RequestContext context, String jobId) {
    Job copy = operations.rerun().run(context, jobId);
    Answer.status(context, CREATED);
    return copy;
  }

  @Override
  public ListJobsResponse listDependents(RequestContext context, String jobId, Integer pageSize, String pageToken) {
    return operations.search().dependents(context, jobId, pageSize, pageToken);
  }

  @Override
  public ListJobsResponse listDependencies(RequestContext context, String jobId, Integer pageSize, String pageToken) {
    return operations.search().dependencies(context, jobId, pageSize, pageToken);
  }

  @Override
  public byte[] getAttestation(RequestContext context, String jobId) {
    StoredAttestation attestation = operations.read().attestation(context, jobId);
    context.memory().requireRecord(attestation.body().length);
    Answer.mediaType(context, attestation.mediaType());
    return attestation.body();
  }
}
