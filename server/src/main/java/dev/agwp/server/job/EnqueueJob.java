package dev.agwp.server.job;

import dev.agwp.server.caller.Caller;
import dev.agwp.server.http.message.JsonObject;
import dev.agwp.server.http.message.Timestamps;
import dev.agwp.server.job.idempotency.RequestIds;
import dev.agwp.server.job.store.EnqueueMapper;
import dev.agwp.server.job.store.JobOptions;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.store.NewJob;
import dev.agwp.server.job.store.SequenceOptions;
import dev.agwp.server.job.write.BatchWriter;
import dev.agwp.server.job.write.EnqueueCall;
import dev.agwp.server.job.write.JobWrites;
import dev.agwp.server.job.write.WriteResult;
import dev.agwp.server.job.write.WriteResult.RetryAlone;
import dev.agwp.server.message.EnqueueJobRequest;
import dev.agwp.server.message.Job;
import dev.agwp.server.message.SequenceMode;
import dev.agwp.server.problem.ErrorCode;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.request.RequestMemory;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.Transaction;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.IntFunction;

/** enqueueJob and enqueueJobs, and the validation of the jobs that other operations enqueue. */
public final class EnqueueJob {
  private static final int DEFAULT_PRIORITY = 0;
  private static final IntFunction<String> IN_BATCH = place -> "jobs[" + place + "].";

  private final Database database;
  private final BatchWriter writer;
  private final JobWrites writes;

  public EnqueueJob(Database database, BatchWriter writer, JobWrites writes) {
    this.database = database;
    this.writer = writer;
    this.writes = writes;
  }

  /** A new job, or the existing one with its request ID or unique key. */
  public record Enqueued(Job job, boolean stored) {
    Enqueued(NewJob job, JobRow row) {
      this(row.toMessage(), job.isStoredAs(row));
    }
  }

  Enqueued one(RequestContext context, EnqueueJobRequest request) {
    context.caller().checkQueue("queue", request.getQueue());
    database.checkRoom(context.deadline());
    NewJob job = newJob(context.caller(), request, "");
    WriteResult result = job.needsOnlyAnInsert() ? writer.submit(context.deadline(), List.of(job)).get(0) : new RetryAlone();
    return new Enqueued(job, (result instanceof RetryAlone ? storeAll(context, List.of(request), List.of(job), place -> "") : result.jobs()).get(0));
  }

  List<Job> all(RequestContext context, List<EnqueueJobRequest> requests) {
    List<NewJob> jobs = newJobs(context.caller(), requests, null);
    database.checkRoom(context.deadline());
    return storeAll(context, requests, jobs, IN_BATCH).stream().map(JobRow::toMessage).toList();
  }

  /** Validates a step's children, and returns a function that stores them in the step's transaction. The function returns one row per request. */
  public Function<Transaction, List<JobRow>> children(RequestContext context, String parentId, List<EnqueueJobRequest> requests) {
    EnqueueCall call = EnqueueCall.ofRequest(newJobs(context.caller(), requests, parentId), RequestIds.NONE, IN_BATCH, context.memory());
    return tx -> rows(tx, call);
  }

  /** Stores a job in the caller's transaction. Returns false if an unfinished job has its unique key. */
  public boolean store(Transaction tx, NewJob job, String prefix) {
    return !writes.enqueue(tx, new EnqueueCall(List.of(job), null, RequestIds.NONE, place -> prefix, null)).isEmpty();
  }

  /** Throws an error with the code if the job of a schedule does not fit the contract of its queue. */
  public void checkRun(Transaction tx, String schedule, NewJob job, ErrorCode code) {
    writes.payloads().check(tx, job, code, "the job of schedule " + schedule, "job.");
  }

  /** Stores a job in the caller's transaction, or returns the unfinished job with its unique key. */
  public Enqueued storeOrGet(Transaction tx, RequestMemory memory, NewJob job) {
    return new Enqueued(job, rows(tx, EnqueueCall.ofRequest(List.of(job), RequestIds.NONE, place -> "job.", memory)).get(0));
  }

  private List<JobRow> rows(Transaction tx, EnqueueCall call) {
    Map<String, JobRow> rows = writes.enqueue(tx, call);
    return call.jobs().stream().map(job -> rows.get(job.jobId())).toList();
  }

  /** Calls with the same unique keys in different orders can deadlock. The one that is rolled back then runs alone. */
  private List<JobRow> storeAll(RequestContext context, List<EnqueueJobRequest> requests, List<NewJob> jobs, IntFunction<String> prefix) {
    EnqueueCall call = EnqueueCall.ofRequest(jobs, new RequestIds(context.caller().principal(), requests, jobs, prefix), prefix, context.memory());
    boolean mayDeadlock = database.hasReplicas() && jobs.stream().filter(job -> job.uniqueKey() != null).count() > 1;
    AtomicBoolean wasTried = new AtomicBoolean();
    return database.inTurn(context.deadline(), tx -> {
      if (mayDeadlock) {
        EnqueueMapper.of(tx).lockUniqueKeys(wasTried.getAndSet(true) && !tx.waitsBriefly());
      }
      return rows(tx, call);
    });
  }

  private List<NewJob> newJobs(Caller caller, List<EnqueueJobRequest> requests, String parentId) {
    List<NewJob> jobs = new ArrayList<>();
    for (int place = 0; place < requests.size(); place++) {
      String prefix = IN_BATCH.apply(place);
      caller.checkQueue(prefix + "queue", requests.get(place).getQueue());
      jobs.add(newJob(caller, requests.get(place), prefix, parentId, null));
    }
    return jobs;
  }

  /** Validates a job. {@code prefix} is its path in the request, such as {@code jobs[3].}. */
  public NewJob newJob(Caller caller, EnqueueJobRequest request, String prefix) {
    return newJob(caller, request, prefix, null, null);
  }

  /** Validates a run of a schedule. By default, a run that fails neither halts its sequence nor delays the next runs for an hour. */
  public NewJob newRun(Caller caller, EnqueueJobRequest request, long scheduledFor) {
    return newJob(caller, request, "job.", null, scheduledFor);
  }

  private NewJob newJob(Caller caller, EnqueueJobRequest request, String prefix, String parentId, Long scheduledFor) {
    boolean scheduled = scheduledFor != null;
    EnqueueRules.check(request, prefix);
    String payload = request.getPayload() == null ? "{}" : JsonObject.text(prefix + "payload", request.getPayload());
    SequenceOptions sequence = SequenceOptions.of(request, !scheduled);
    boolean retriesLong = sequence != null && sequence.hasMode(SequenceMode.WAIT) && (!scheduled || sequence.haltOnFailure());
    return new NewJob(
        NewJob.newId(),
        request.getQueue(),
        payload,
        request.getPriority() == null ? DEFAULT_PRIORITY : request.getPriority(),
        Timestamps.toMillis(request.getRunAt()),
        request.getMaxAttempts(),
        retriesLong ? NewJob.DEFAULT_MAX_ATTEMPTS_IN_ORDER : NewJob.DEFAULT_MAX_ATTEMPTS,
        request.getUniqueKey(),
        request.getSubjectDigest(),
        request.getConcurrencyKey(),
        request.getTraceparent() == null ? caller.traceparent() : request.getTraceparent(),
        labels(request.getLabels()),
        JobOptions.of(request, sequence, parentId, scheduledFor),
        caller,
        writes.payloads().precheck(request.getQueue(), request.getType(), payload));
  }

  private static String labels(List<String> labels) {
    return labels == null || labels.isEmpty() ? null : String.join(NewJob.BETWEEN_LABELS, new LinkedHashSet<>(labels));
  }
}
