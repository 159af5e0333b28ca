package dev.agwp.server.job;

import dev.agwp.server.attestation.Evidence;
import dev.agwp.server.attestation.SigningKeys;
import dev.agwp.server.attestation.StoredAttestation;
import dev.agwp.server.http.message.JsonObject;
import dev.agwp.server.job.store.Claiming;
import dev.agwp.server.job.store.Completion;
import dev.agwp.server.job.store.HolderCall;
import dev.agwp.server.job.write.WriteResult;
import dev.agwp.server.job.write.WriteResult.Applied;
import dev.agwp.server.message.CompleteJobRequest;
import dev.agwp.server.message.Job;
import dev.agwp.server.message.JobCompletion;
import dev.agwp.server.message.JobResults;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.storage.Database;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** completeJob and completeJobs: ends held jobs with an outcome and stores their attestations. */
public final class CompleteJob {
  /** There may be a queue for each run or customer, and a series is kept for good. */
  private static final int COUNTED_QUEUES_MAX = 1_000;

  private final Database database;
  private final HolderCallExecutor executor;
  private final Rejections rejections;
  private final SigningKeys keys;
  private final MeterRegistry metrics;
  private final boolean compress;
  private final Set<String> countedQueues = ConcurrentHashMap.newKeySet();

  CompleteJob(Database database, HolderCallExecutor executor, Rejections rejections, SigningKeys keys, MeterRegistry metrics, boolean compress) {
    this.database = database;
    this.executor = executor;
    this.rejections = rejections;
    this.keys = keys;
    this.metrics = metrics;
    this.compress = compress;
  }

  Job one(RequestContext context, String jobId, CompleteJobRequest request) {
    return ManyCalls.toJob(context.caller(), execute(context, List.of(completion(context, jobId, request, true))).get(0));
  }

  JobResults all(RequestContext context, List<JobCompletion> requests, boolean omitJobs) {
    List<Completion> completions = ManyCalls.of("completions", "completion", requests,
        each -> completion(context, each.getJobId(), each.getCompletion(), !omitJobs));
    refuseAllForOne(context, completions);
    return ManyCalls.toMessage(context.caller(), execute(context, completions), index -> !completions.get(index).returnsJob());
  }

  private List<WriteResult> execute(RequestContext context, List<Completion> completions) {
    List<WriteResult> results = executor.execute(context, completions);
    Map<Series, Integer> counts = new HashMap<>();
    for (int i = 0; i < results.size(); i++) {
      if (results.get(i) instanceof Applied applied) {
        Evidence evidence = completions.get(i).evidence();
        counts.merge(new Series(applied.jobs().get(0).queue(), evidence == null ? "none" : evidence.kind()), 1, Integer::sum);
      }
    }
    counts.forEach(this::count);
    return results;
  }

  /**
   * As releases since 1.4.0 have answered: where a queue objects to the evidence of one, whoever holds its job, none is applied. What the
   * queues require is read before; of one whose policy changes meanwhile the UPDATE decides, for each completion by itself.
   */
  private void refuseAllForOne(RequestContext context, List<Completion> completions) {
    List<Completion> faulty = completions.stream().filter(each -> each.objection() != null).toList();
    if (faulty.isEmpty()) {
      return;
    }
    Completion first = database.read(context.deadline(), tx -> RefusedAttestation.first(tx, context.caller(), faulty));
    if (first != null) {
      rejections.rejectCompletion(context.deadline(), first, first.objection());
      throw first.objection().within("completions[" + completions.indexOf(first) + "].completion");
    }
  }

  private record Series(String queue, String attestationKind) {}

  private void count(Series series, int completions) {
    String queue = series.queue();
    if (countedQueues.size() < COUNTED_QUEUES_MAX) {
      countedQueues.add(queue);
    }
    Counter.builder("agwp.attestations")
        .description("Completions that finished a job, by the kind of attestation")
        .tag("queue", countedQueues.contains(queue) ? queue : "*")
        .tag("kind", series.attestationKind())
        .register(metrics)
        .increment(completions);
  }

  private Completion completion(RequestContext context, String jobId, CompleteJobRequest request, boolean returnsJob) {
    HolderCall call = executor.newCall(context, request.getWorker(), jobId, request.getFencingToken());
    StoredAttestation attestation = StoredAttestation.of(request.getAttestation(), compress);
    return new Completion(
        call,
        request.getOutcome().toString(),
        request.getSummary(),
        JsonObject.text("result", request.getResult()),
        request.getLogUrl(),
        Evidence.of(context, attestation, jobId, keys),
        Claiming.next(context.caller(), call, request.getClaimNext()),
        returnsJob || request.getClaimNext() != null);
  }
}
