package dev.agwp.server.job;

import dev.agwp.server.caller.Caller;
import dev.agwp.server.http.message.JsonObject;
import dev.agwp.server.http.message.Timestamps;
import dev.agwp.server.job.idempotency.RequestIds;
import dev.agwp.server.job.sequence.Sequences;
import dev.agwp.server.job.store.JobMapper;
import dev.agwp.server.job.store.JobOptions;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.store.NewJob;
import dev.agwp.server.job.write.BatchWriter;
import dev.agwp.server.job.write.DueJobs;
import dev.agwp.server.job.write.JobWrites;
import dev.agwp.server.job.write.WriteResult;
import dev.agwp.server.job.write.WriteResult.RetryAlone;
import dev.agwp.server.message.EnqueueJobRequest;
import dev.agwp.server.message.Job;
import dev.agwp.server.queue.AfterCommit;
import dev.agwp.server.queue.QueueSignals;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.request.RequestMemory;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.Transaction;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** enqueueJob and enqueueJobs: stores jobs, or finds the ones that are alive under their unique keys. */
public final class EnqueueJob {
  private static final int PRIORITY_DEFAULT = 0;

  private final Database database;
  private final BatchWriter writer;
  private final JobWrites writes;
  private final QueueSignals signals;
  private final DueJobs dueJobs;

  public EnqueueJob(Database database, BatchWriter writer, JobWrites writes, QueueSignals signals, DueJobs dueJobs) {
    this.database = database;
    this.writer = writer;
    this.writes = writes;
    this.signals = signals;
    this.dueJobs = dueJobs;
  }

  public record Enqueued(Job job, boolean stored) {}

  Enqueued one(RequestContext context, EnqueueJobRequest request) {
    Caller caller = context.caller();
    caller.checkQueue("queue", request.getQueue());
    database.checkRoom(context.deadline());
    NewJob job = newJob(caller, request, "");
    WriteResult result = job.needsOnlyAnInsert() ? writer.submit(context.deadline(), List.of(job)).get(0) : new RetryAlone();
    Found found = result instanceof RetryAlone ? storeAll(context, List.of(request), List.of(job), place -> "").get(0)
        : new Found(result.jobs().get(0), true);
    announce(List.of(found));
    return new Enqueued(found.row().toMessage(), found.stored());
  }

  List<Job> all(RequestContext context, List<EnqueueJobRequest> requests) {
    List<NewJob> jobs = newJobs(context.caller(), requests, null);
    database.checkRoom(context.deadline());
    List<Found> found = storeAll(context, requests, jobs, place -> "jobs[" + place + "].");
    announce(found);
    return found.stream().map(job -> job.row().toMessage()).toList();
  }

  /** Validates a step's children, and returns a function that stores them in the step's transaction. The function returns one row per request. */
  public Function<Transaction, List<JobRow>> children(RequestContext context, String parentId, List<EnqueueJobRequest> requests) {
    List<NewJob> jobs = newJobs(context.caller(), requests, parentId);
    EnqueueCall call = new EnqueueCall(writes, context.memory(), jobs, RequestIds.NONE, place -> "jobs[" + place + "].");
    return tx -> {
      List<JobRow> rows = call.store(tx);
      tx.participant(AfterCommit.class).tell(() -> announce(found(jobs, rows)));
      return rows;
    };
  }

  private static List<NewJob> newJobs(Caller caller, List<EnqueueJobRequest> requests, String parentId) {
    List<NewJob> jobs = new ArrayList<>();
    for (int i = 0; i < requests.size(); i++) {
      caller.checkQueue("jobs[" + i + "].queue", requests.get(i).getQueue());
      jobs.add(newJob(caller, requests.get(i), "jobs[" + i + "].", parentId));
    }
    return jobs;
  }

  /**
   * Stores a job together with what else the transaction stores; {@link #announce} it after the commit.
   *
   * @return false when another job that has not ended has its unique key
   */
  public boolean store(Transaction tx, NewJob job) {
    return Sequences.enqueue(tx, writes, job) != null;
  }

  public void announce(NewJob job) {
    signals.mayBeClaimable(job.queue());
  }

  public void announce(Enqueued enqueued) {
    if (enqueued.stored()) {
      signals.mayBeClaimable(enqueued.job().getQueue());
    }
  }

  /** Stores a job in the caller's transaction, or returns the unfinished job with its unique key. Announce the result after the commit. */
  public Enqueued storeOrGet(Transaction tx, RequestMemory memory, NewJob job) {
    JobRow row = new EnqueueCall(writes, memory, List.of(job), RequestIds.NONE, place -> "job.").store(tx).get(0);
    return new Enqueued(row.toMessage(), job.isStoredAs(row));
  }

  private record Found(JobRow row, boolean stored) {}

  /** @param within what the caller's request has before the names of the job's fields, such as {@code jobs[3].} */
  public NewJob newJob(Caller caller, EnqueueJobRequest request, String within) {
    return newJob(caller, request, within, null);
  }

  private static NewJob newJob(Caller caller, EnqueueJobRequest request, String within, String parentId) {
    EnqueueRules.check(request, within);
    Map<String, Object> payload = request.getPayload() == null ? JsonObject.read("{}") : request.getPayload();
    return new NewJob(
        NewJob.newId(),
        request.getQueue(),
        JsonObject.text(within + "payload", payload),
        request.getPriority() == null ? PRIORITY_DEFAULT : request.getPriority(),
        Timestamps.toMillis(request.getRunAt()),
        request.getMaxAttempts(),
        request.getUniqueKey(),
        request.getSubjectDigest(),
        request.getConcurrencyKey(),
        request.getTraceparent() == null ? caller.traceparent() : request.getTraceparent(),
        labels(request.getLabels()),
        JobOptions.of(request, parentId),
        caller);
  }

  private static String labels(List<String> labels) {
    return labels == null || labels.isEmpty() ? null : String.join(NewJob.BETWEEN_LABELS, new LinkedHashSet<>(labels));
  }

  private List<Found> storeAll(RequestContext context, List<EnqueueJobRequest> requests, List<NewJob> jobs, IntFunction<String> within) {
    RequestIds requestIds = new RequestIds(context.caller().principal(), requests, jobs, within);
    return found(jobs, inTurn(context, jobs, new EnqueueCall(writes, context.memory(), jobs, requestIds, within)::store));
  }

  private static List<Found> found(List<NewJob> jobs, List<JobRow> rows) {
    return IntStream.range(0, jobs.size()).mapToObj(place -> new Found(rows.get(place), jobs.get(place).isStoredAs(rows.get(place)))).toList();
  }

  /** Calls with the same unique keys in different orders can wait for each other. The one that is broken off for that goes alone the next time. */
  private <T> T inTurn(RequestContext context, List<NewJob> jobs, Function<Transaction, T> work) {
    boolean mayDeadlock = database.hasReplicas() && jobs.stream().filter(job -> job.uniqueKey() != null).count() > 1;
    AtomicBoolean wasTried = new AtomicBoolean();
    return database.inTurn(context.deadline(), tx -> {
      if (mayDeadlock) {
        JobMapper.of(tx).lockUniqueKeys(wasTried.getAndSet(true) && !tx.waitsBriefly());
      }
      return work.apply(tx);
    });
  }

  private void announce(List<Found> jobs) {
    Set<String> queues = new LinkedHashSet<>();
    for (Found job : jobs) {
      if (job.stored()) {
        queues.add(job.row().queue());
        dueJobs.mayBeDueIn(job.row().runAt() - job.row().createdAt());
      }
    }
    queues.forEach(signals::mayBeClaimable);
  }
}
