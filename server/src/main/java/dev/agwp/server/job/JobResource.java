package dev.agwp.server.job;

import dev.agwp.server.allowance.AnswerShare;
import dev.agwp.server.allowance.Deadline;
import dev.agwp.server.api.JobsApi;
import dev.agwp.server.attestation.StoredAttestation;
import dev.agwp.server.caller.Caller;
import dev.agwp.server.http.CurrentRequest;
import dev.agwp.server.http.message.Answer;
import dev.agwp.server.job.search.SearchJobs;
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
import jakarta.ws.rs.container.ContainerRequestContext;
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
  public Job enqueueJob(EnqueueJobRequest message) {
    EnqueueJob.Enqueued enqueued = operations.enqueue().one(Caller.of(CurrentRequest.get()), message);
    if (enqueued.stored()) {
      Answer.status(CurrentRequest.get(), CREATED);
    }
    return enqueued.job();
  }

  @Override
  public EnqueueJobsResponse enqueueJobs(EnqueueJobsRequest message) {
    Answer.status(CurrentRequest.get(), CREATED);
    return new EnqueueJobsResponse().jobs(operations.enqueue().all(Caller.of(CurrentRequest.get()), message.getJobs()));
  }

  @Override
  public ListJobsResponse listJobs(String queue, String state, Integer pageSize, String pageToken, String labels, String worker, String outcome,
      String errorReason, String text, OffsetDateTime createdAfter, OffsetDateTime createdBefore) {
    JobSearch search = SearchJobs.asked(queue, state, labels, worker, outcome, errorReason, text, createdAfter, createdBefore);
    return operations.search().page(Caller.of(CurrentRequest.get()), search, pageSize, pageToken);
  }

  @Override
  public CountJobsResponse countJobs(String groupBy, String queue, String state, String pageToken, String labels, String worker, String outcome,
      String errorReason, String text, OffsetDateTime createdAfter, OffsetDateTime createdBefore) {
    JobSearch search = SearchJobs.asked(queue, state, labels, worker, outcome, errorReason, text, createdAfter, createdBefore);
    return operations.search().count(Caller.of(CurrentRequest.get()), search, groupBy, pageToken);
  }

  @Override
  public CompletionStage<ClaimJobResponse> claimJob(ClaimJobRequest message) {
    ContainerRequestContext request = CurrentRequest.get();
    return operations.claim().run(Caller.of(request), message, Caller.goneOrLapsed(request));
  }

  @Override
  public JobResults heartbeatJobs(HeartbeatJobsRequest message) {
    return operations.heartbeat().all(Caller.of(CurrentRequest.get()), message.getHeartbeats());
  }

  @Override
  public JobResults completeJobs(CompleteJobsRequest message) {
    return operations.complete().all(Caller.of(CurrentRequest.get()), message.getCompletions());
  }

  @Override
  public JobResults failJobs(FailJobsRequest message) {
    return operations.fail().all(Caller.of(CurrentRequest.get()), message.getFailures());
  }

  @Override
  public CompletionStage<Job> getJob(String jobId, Integer waitSeconds) {
    ContainerRequestContext request = CurrentRequest.get();
    Caller caller = Caller.of(request);
    AnswerShare answer = AnswerShare.ofCall();
    boolean mayWait = waitSeconds != null && waitSeconds > 0;
    // A call that is going to wait holds no memory meanwhile.
    Job job = operations.read().one(caller, jobId, row -> answer.needToRead(mayWait && row.finishedAt() == null ? 0 : row.bytes()));
    if (!mayWait || job.getFinishedAt() != null) {
      return CompletableFuture.completedFuture(job);
    }
    CompletionStage<Boolean> waited = waiters.untilEnded(jobId, waitSeconds, Caller.goneOrLapsed(request));
    CompletionStage<Job> atLast = waited.thenApply(ended -> operations.read().one(caller, jobId, row -> answer.needToRead(row.bytes())));
    return Deadline.afterWaiting(waitSeconds, atLast.toCompletableFuture());
  }

  @Override
  public Job heartbeatJob(String jobId, HeartbeatJobRequest message) {
    return operations.heartbeat().one(Caller.of(CurrentRequest.get()), jobId, message);
  }

  @Override
  public Job completeJob(String jobId, CompleteJobRequest message) {
    return operations.complete().one(Caller.of(CurrentRequest.get()), jobId, message);
  }

  @Override
  public Job failJob(String jobId, FailJobRequest message) {
    return operations.fail().one(Caller.of(CurrentRequest.get()), jobId, message);
  }

  @Override
  public Job releaseJob(String jobId, ReleaseJobRequest message) {
    return operations.release().run(Caller.of(CurrentRequest.get()), jobId, message);
  }

  @Override
  public Job cancelJob(String jobId) {
    return operations.cancel().run(Caller.of(CurrentRequest.get()), jobId);
  }

  @Override
  public Job retryJob(String jobId) {
    return operations.retry().run(Caller.of(CurrentRequest.get()), jobId);
  }

  @Override
  public byte[] getAttestation(String jobId) {
    StoredAttestation attestation = operations.read().attestation(Caller.of(CurrentRequest.get()), jobId);
    AnswerShare.ofCall().needToRead(attestation.body().length);
    Answer.mediaType(CurrentRequest.get(), attestation.mediaType());
    return attestation.body();
  }
}
