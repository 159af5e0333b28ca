package dev.agwp.server.job.claim;

import static java.util.Objects.requireNonNullElse;

import dev.agwp.server.caller.Caller;
import dev.agwp.server.job.store.Claiming;
import dev.agwp.server.job.store.Holder;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.write.BatchWriter;
import dev.agwp.server.job.write.WriteResult;
import dev.agwp.server.job.write.WriteResult.Applied;
import dev.agwp.server.message.ClaimJobRequest;
import dev.agwp.server.message.ClaimJobResponse;
import dev.agwp.server.message.Job;
import dev.agwp.server.request.Deadline;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.storage.Database;
import dev.agwp.server.worker.WorkerContacts;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** claimJob: claims jobs immediately, or waits for one without holding a thread. */
public final class ClaimJob {
  private static final int WAIT_SECONDS_DEFAULT = 0;

  private final BatchWriter writer;
  private final JobClaimer claimer;
  private final ClaimWaiters waiters;
  private final RateLimitWakeups wakeups;
  private final WorkerContacts contacts;

  public ClaimJob(Database database, BatchWriter writer, JobClaimer claimer, ClaimWaiters waiters, WorkerContacts contacts) {
    this.writer = writer;
    this.claimer = claimer;
    this.waiters = waiters;
    this.contacts = contacts;
    this.wakeups = new RateLimitWakeups(database, waiters);
  }

  public CompletionStage<ClaimJobResponse> run(RequestContext context, ClaimJobRequest request) {
    Caller caller = context.caller();
    caller.checkQueues("queues", request.getQueues());
    int ahead = requireNonNullElse(request.getMaxJobsAhead(), 0);
    boolean onlyAhead = ahead > 0 && request.getMaxJobs() == null;
    Claiming claim = Claiming.of(Holder.of(caller, request.getWorker()), request.getQueues(), request.getLeaseSeconds(),
        onlyAhead ? Integer.valueOf(0) : request.getMaxJobs(), request.getRequestId(), caller.requestId(), context.memory()).withJobsAhead(ahead);
    contacts.claimed(claim.holder(), claim.queues());
    int waitSeconds = request.getWaitSeconds() == null ? WAIT_SECONDS_DEFAULT : request.getWaitSeconds();
    if (waitSeconds == 0 || onlyAhead) {
      boolean withdraws = !onlyAhead && request.getWaitSeconds() != null && claim.requestId() != null;
      return CompletableFuture.completedFuture(response(caller, claimNow(context.deadline(), claim, withdraws)));
    }
    CompletionStage<List<JobRow>> poll = waiters.claimOrWait(context, claim, waitSeconds, this::attempt);
    contacts.waiting(claim.holder(), poll);
    return poll.thenApply(jobs -> response(caller, jobs));
  }

  /**
   * Claims without waiting.
   *
   * @param withdraws whether to end the wait of a claim with the same request ID. A stopping worker asks for this, because a proxy can hide that it
   *     has disconnected.
   */
  private List<JobRow> claimNow(Deadline deadline, Claiming claim, boolean withdraws) {
    if (withdraws) {
      waiters.withdrawHere(claim);
    }
    List<JobRow> jobs = writer.claim(deadline, List.of(claim)).get(0).jobs();
    // If an unlimited queue has jobs, no claim is waiting for it, so a busy queue pays for no signal.
    if (withdraws && (jobs.isEmpty() || claimer.isLimited(claim.queues()))) {
      waiters.withdrawOnReplicas(claim);
    }
    return jobs;
  }

  private List<WriteResult> attempt(Deadline deadline, List<Claiming> claims) {
    long startedNanos = System.nanoTime();
    List<WriteResult> results = writer.claim(deadline, claims);
    if (results.stream().anyMatch(result -> result instanceof Applied && result.jobs().isEmpty())) {
      claims.get(0).queues().stream().filter(queue -> claimer.isLimited(List.of(queue)))
          .forEach(queue -> wakeups.schedule(deadline, queue, startedNanos));
    }
    return results;
  }

  private static ClaimJobResponse response(Caller caller, List<JobRow> jobs) {
    // The jobs of a retried request may have been claimed with another credential of the same principal.
    List<Job> messages = jobs.stream().filter(job -> caller.queues().allow(job.queue())).map(JobRow::toMessage).toList();
    return new ClaimJobResponse().jobs(messages).fencingEnforced(true);
  }
}
