package dev.agwp.server.job;

import static dev.agwp.server.problem.ErrorCode.FAILED_PRECONDITION;

import dev.agwp.server.attestation.Evidence;
import dev.agwp.server.attestation.SigningKeys;
import dev.agwp.server.attestation.StoredAttestation;
import dev.agwp.server.caller.Caller;
import dev.agwp.server.http.message.JsonObject;
import dev.agwp.server.job.HolderCalls.Applied;
import dev.agwp.server.job.HolderCalls.Change;
import dev.agwp.server.job.HolderCalls.Result;
import dev.agwp.server.job.refusal.RefusedAttestation;
import dev.agwp.server.job.store.Claiming;
import dev.agwp.server.job.store.Completion;
import dev.agwp.server.job.store.HolderCall;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.store.JobStatus;
import dev.agwp.server.job.write.JobWrites;
import dev.agwp.server.message.CompleteJobRequest;
import dev.agwp.server.message.Job;
import dev.agwp.server.message.JobCompletion;
import dev.agwp.server.message.JobResults;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.Transaction;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** completeJob and completeJobs: ends held jobs with an outcome and stores their attestations. */
public final class CompleteJob {
  /** There may be a queue for each run or customer, and a series is kept for good. */
  private static final int COUNTED_QUEUES_MAX = 1_000;
  private static final Change<Completion> CHANGE = new Change<>() {
    @Override
    public List<JobRow> apply(Transaction tx, List<Completion> completions) {
      return JobWrites.complete(tx, completions);
    }

    @Override
    public boolean hasLeft(JobStatus job, Completion completion) {
      return job.state().equals("succeeded")
          && completion.call().token().isOf(job)
          && completion.call().holder().name().equals(job.claimedBy())
          && completion.outcome().equals(job.outcome())
          && Objects.equals(completion.attestationDigest(), job.attestationDigest());
    }

    @Override
    public ApiException objection(Transaction tx, String queue, Completion completion) {
      return RefusedAttestation.objection(tx, completion, queue);
    }

    @Override
    public ApiException explain(Transaction tx, JobRow job, Completion completion) {
      return RefusedAttestation.explain(tx, completion, job);
    }
  };

  private final Database database;
  private final HolderCalls calls;
  private final SigningKeys keys;
  private final MeterRegistry metrics;
  private final boolean compress;
  private final Set<String> countedQueues = ConcurrentHashMap.newKeySet();

  CompleteJob(Database database, HolderCalls calls, SigningKeys keys, MeterRegistry metrics, boolean compress) {
    this.database = database;
    this.calls = calls;
    this.keys = keys;
    this.metrics = metrics;
    this.compress = compress;
  }

  Job one(Caller caller, String jobId, CompleteJobRequest request) {
    Completion completion = completion(caller, jobId, request);
    Applied applied = calls.apply(caller, completion, FAILED_PRECONDITION, CHANGE);
    count(completion, applied);
    return applied.toMessage();
  }

  JobResults all(Caller caller, List<JobCompletion> requests) {
    List<Completion> completions = ManyCalls.of("completions", "completion", requests,
        each -> completion(caller, each.getJobId(), each.getCompletion()));
    refuseAllForOne(caller, completions);
    List<Result> results = calls.applyAll(caller, completions, FAILED_PRECONDITION, CHANGE);
    for (int i = 0; i < results.size(); i++) {
      if (results.get(i).refusal() == null) {
        count(completions.get(i), results.get(i).applied());
      }
    }
    return ManyCalls.toMessage(results);
  }

  /**
   * As releases since 1.4.0 have answered: where a queue objects to the evidence of one, whoever holds its job, none is applied. What the
   * queues require is read before; of one whose policy changes meanwhile the UPDATE decides, for each completion by itself.
   */
  private void refuseAllForOne(Caller caller, List<Completion> completions) {
    List<Completion> faulty = completions.stream().filter(each -> each.objection() != null).toList();
    if (faulty.isEmpty()) {
      return;
    }
    Completion first = database.read(tx -> RefusedAttestation.first(tx, caller, faulty, CHANGE));
    if (first != null) {
      calls.recordRefusal(first, first.objection());
      throw first.objection().within("completions[" + completions.indexOf(first) + "].completion");
    }
  }

  private void count(Completion completion, Applied applied) {
    if (applied.repeated()) {
      return;
    }
    String queue = applied.job().queue();
    if (countedQueues.size() < COUNTED_QUEUES_MAX) {
      countedQueues.add(queue);
    }
    Counter.builder("agwp.attestations")
        .description("Completions that ended a job, by what attestation they carried")
        .tag("queue", countedQueues.contains(queue) ? queue : "*")
        .tag("kind", completion.evidence() == null ? "none" : completion.evidence().kind())
        .register(metrics)
        .increment();
  }

  private Completion completion(Caller caller, String jobId, CompleteJobRequest request) {
    HolderCall call = calls.of(caller, request.getWorker(), jobId, request.getFencingToken());
    StoredAttestation attestation = StoredAttestation.of(request.getAttestation(), compress);
    return new Completion(
        call,
        request.getOutcome().toString(),
        request.getSummary(),
        JsonObject.text("result", request.getResult()),
        request.getLogUrl(),
        Evidence.of(attestation, caller.principal(), jobId, keys),
        Claiming.next(caller, call, request.getClaimNext()));
  }
}
