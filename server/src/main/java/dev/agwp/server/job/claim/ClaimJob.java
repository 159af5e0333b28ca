package dev.agwp.server.job.claim;

import dev.agwp.server.caller.Caller;
import dev.agwp.server.job.store.ClaimMapper;
import dev.agwp.server.job.store.Claiming;
import dev.agwp.server.job.store.Holder;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.write.BatchWriter;
import dev.agwp.server.job.write.WriteResult;
import dev.agwp.server.job.write.WriteResult.RetryAlone;
import dev.agwp.server.message.ClaimJobRequest;
import dev.agwp.server.message.ClaimJobResponse;
import dev.agwp.server.message.Job;
import dev.agwp.server.request.Deadline;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.UniqueViolation;
import dev.agwp.server.worker.WorkerContacts;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** claimJob: takes jobs at once, or waits for one without holding a thread. */
public final class ClaimJob {
  private static final int WAIT_SECONDS_DEFAULT = 0;

  private final Database database;
  private final BatchWriter writer;
  private final JobClaimer claimer;
  private final ClaimWaiters waiters;
  private final RateLimitWakeups wakeups;
  private final WorkerContacts contacts;

  public ClaimJob(Database database, BatchWriter writer, JobClaimer claimer, ClaimWaiters waiters, WorkerContacts contacts) {
    this.database = database;
    this.writer = writer;
    this.claimer = claimer;
    this.waiters = waiters;
    this.contacts = contacts;
    this.wakeups = new RateLimitWakeups(database, queue -> claimer.isLimited(List.of(queue)), waiters);
  }

  public CompletionStage<ClaimJobResponse> run(RequestContext context, ClaimJobRequest request) {
    Caller caller = context.caller();
    caller.checkQueues("queues", request.getQueues());
    Claiming wanted = Claiming.of(Holder.of(caller, request.getWorker()), request.getQueues(), request.getLeaseSeconds(),
        request.getMaxJobs(), request.getRequestId(), caller.requestId(), context.memory());
    contacts.claimed(wanted.holder(), wanted.queues());
    int waitSeconds = request.getWaitSeconds() == null ? WAIT_SECONDS_DEFAULT : request.getWaitSeconds();
    if (waitSeconds == 0) {
      Supplier<List<JobRow>> claim = () -> tryTogether(context.deadline(), List.of(wanted)).get(0).get();
      boolean withdraws = request.getWaitSeconds() != null && wanted.requestId() != null;
      List<JobRow> jobs = withdraws ? waiters.claimInsteadOfWaiting(wanted, claimer.isLimited(wanted.queues()), claim) : claim.get();
      return CompletableFuture.completedFuture(response(caller, jobs));
    }
    CompletionStage<List<JobRow>> poll =
        waiters.claimOrWait(context, wanted, waitSeconds, (deadline, together) -> wakeups.tryTogether(deadline, this::tryTogether, together));
    contacts.waiting(wanted.holder(), poll);
    return poll.thenApply(jobs -> response(caller, jobs));
  }

  private List<Supplier<List<JobRow>>> tryTogether(Deadline deadline, List<Claiming> wanted) {
    List<WriteResult> results = writer.submit(deadline, wanted);
    return IntStream.range(0, wanted.size())
        .<Supplier<List<JobRow>>>mapToObj(
            i -> results.get(i) instanceof RetryAlone ? () -> claimAlone(deadline, wanted.get(i)) : results.get(i)::jobs)
        .toList();
  }

  private List<JobRow> claimAlone(Deadline deadline, Claiming wanted) {
    try {
      return database.inTransaction(deadline, tx -> claimer.claim(tx, List.of(wanted))).get(0);
    } catch (UniqueViolation sameRequestWasFaster) {
      // The same request id was delivered twice and the other delivery has claimed: its jobs are the answer of both.
      return JobClaimer.byPosition(database.inTransaction(deadline, tx -> ClaimMapper.of(tx).findClaimed(List.of(wanted))));
    }
  }

  private static ClaimJobResponse response(Caller caller, List<JobRow> jobs) {
    // What a repeated request claimed before may have been claimed with another credential of the same principal.
    List<Job> messages = jobs.stream().filter(job -> caller.queues().allow(job.queue())).map(JobRow::toMessage).toList();
    return new ClaimJobResponse().jobs(messages).fencingEnforced(true);
  }
}
