package dev.agwp.server.job;

import static dev.agwp.server.problem.ErrorCode.INVALID_ARGUMENT;
import static dev.agwp.server.problem.ErrorCode.UNAVAILABLE;

import dev.agwp.server.audit.AuditLog;
import dev.agwp.server.caller.Caller;
import dev.agwp.server.http.message.JsonObject;
import dev.agwp.server.http.message.Timestamps;
import dev.agwp.server.job.graph.JobGraph;
import dev.agwp.server.job.store.JobMapper;
import dev.agwp.server.job.store.JobMapper.UniqueKey;
import dev.agwp.server.job.store.JobOptions;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.store.NewJob;
import dev.agwp.server.job.write.BatchWriter;
import dev.agwp.server.job.write.DueJobs;
import dev.agwp.server.job.write.JobEvents;
import dev.agwp.server.job.write.JobWrites;
import dev.agwp.server.job.write.WriteResult;
import dev.agwp.server.job.write.WriteResult.RetryAlone;
import dev.agwp.server.message.EnqueueJobRequest;
import dev.agwp.server.message.Job;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.Quoted;
import dev.agwp.server.queue.QueueSignals;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.request.RequestMemory;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.Transaction;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** enqueueJob and enqueueJobs: stores jobs, or finds the ones that are alive under their unique keys. */
public final class EnqueueJob {
  private static final int PRIORITY_DEFAULT = 0;
  /** A unique key can be freed between the refused insert and the look-up; each such race takes one more try. */
  private static final int UNIQUE_KEY_TRIES_MAX = 5;
  /** They are in memory before it is known whether there is room for them, and so many are no more than one request may have. */
  private static final int FOUND_AT_ONCE = 16;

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
    WriteResult result = job.after().isEmpty() ? writer.submit(context.deadline(), List.of(job)).get(0) : new RetryAlone();
    Found found = result instanceof RetryAlone ? storeAll(context, List.of(job), place -> "").get(0) : new Found(result.jobs().get(0), true);
    announce(List.of(found));
    return new Enqueued(found.row().toMessage(), found.stored());
  }

  List<Job> all(RequestContext context, List<EnqueueJobRequest> requests) {
    Caller caller = context.caller();
    List<NewJob> jobs = new ArrayList<>();
    for (int i = 0; i < requests.size(); i++) {
      caller.checkQueue("jobs[" + i + "].queue", requests.get(i).getQueue());
      jobs.add(newJob(caller, requests.get(i), "jobs[" + i + "]."));
    }
    database.checkRoom(context.deadline());
    List<Found> found = storeAll(context, jobs, place -> "jobs[" + place + "].");
    announce(found);
    return found.stream().map(job -> job.row().toMessage()).toList();
  }

  /**
   * Stores a job together with what else the transaction stores; {@link #announce} it after the commit.
   *
   * @return false when another job that has not ended has its unique key
   */
  public boolean store(Transaction tx, NewJob job) {
    return !writes.enqueue(tx, List.of(job)).isEmpty();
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
    Found found = store(tx, memory, List.of(job)).get(0);
    return new Enqueued(found.row().toMessage(), found.stored());
  }

  private record Found(JobRow row, boolean stored) {}

  /** @param within what the caller's request has before the names of the job's fields, such as {@code jobs[3].} */
  public NewJob newJob(Caller caller, EnqueueJobRequest request, String within) {
    Integer delayMax = request.getRetryDelayMaxSeconds();
    if (delayMax != null && (request.getRetryDelaySeconds() == null || request.getRetryDelaySeconds() > delayMax)) {
      throw new ApiException(INVALID_ARGUMENT, within + "retry_delay_max_seconds requires retry_delay_seconds and must not be less than it")
          .at(within + "retry_delay_max_seconds");
    }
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
        JobOptions.of(request),
        caller);
  }

  private static String labels(List<String> labels) {
    return labels == null || labels.isEmpty() ? null : String.join(NewJob.BETWEEN_LABELS, new LinkedHashSet<>(labels));
  }

  private List<Found> storeAll(RequestContext context, List<NewJob> jobs, IntFunction<String> within) {
    if (!JobGraph.isAmong(jobs)) {
      return inTurn(context, jobs, tx -> store(tx, context.memory(), jobs));
    }
    JobGraph graph = new JobGraph(jobs, within);
    List<JobRow> rows = inTurn(context, jobs, tx -> graph.store(tx, some -> store(tx, context.memory(), some).stream().map(Found::row).toList()));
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

  private List<Found> store(Transaction tx, RequestMemory memory, List<NewJob> jobs) {
    Map<NewJob, JobRow> stored = writes.enqueue(tx, jobs);
    Map<NewJob, JobRow> alive = findAlive(tx, memory, jobs.stream().filter(job -> !stored.containsKey(job)).toList());
    return jobs.stream().map(job -> stored.containsKey(job) ? new Found(stored.get(job), true)
        : alive.containsKey(job) ? new Found(alive.get(job), false) : storeOrFind(tx, memory, job)).toList();
  }

  /** The jobs that have their unique keys; none for one whose key is free again. */
  private static Map<NewJob, JobRow> findAlive(Transaction tx, RequestMemory memory, List<NewJob> jobs) {
    Map<NewJob, JobRow> alive = new IdentityHashMap<>();
    for (int from = 0; from < jobs.size(); from += FOUND_AT_ONCE) {
      Map<UniqueKey, List<NewJob>> byKey = jobs.stream().skip(from).limit(FOUND_AT_ONCE)
          .collect(Collectors.groupingBy(job -> new UniqueKey(job.queue(), job.uniqueKey())));
      for (JobRow row : JobMapper.of(tx).findLiveByUniqueKeys(List.copyOf(byKey.keySet()))) {
        for (NewJob job : byKey.get(new UniqueKey(row.queue(), row.uniqueKey()))) {
          // Its payload is not that of the request, and may be far larger.
          memory.requireRow(job.jobId(), row.bytes());
          alive.put(job, row);
        }
      }
    }
    return alive;
  }

  private static Found storeOrFind(Transaction tx, RequestMemory memory, NewJob job) {
    for (int tries = 0; tries < UNIQUE_KEY_TRIES_MAX; tries++) {
      JobRow alive = findAlive(tx, memory, List.of(job)).get(job);
      if (alive != null) {
        return new Found(alive, false);
      }
      List<JobRow> stored = JobMapper.of(tx).enqueue(List.of(job));
      if (!stored.isEmpty()) {
        AuditLog.add(tx, JobEvents.enqueued(job, stored.get(0)));
        return new Found(stored.get(0), true);
      }
    }
    throw new ApiException(UNAVAILABLE,
        "jobs with the unique key " + Quoted.text(job.uniqueKey()) + " are being created and finished concurrently; try again");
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
