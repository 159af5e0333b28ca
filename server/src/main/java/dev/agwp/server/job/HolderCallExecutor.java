package dev.agwp.server.job;

import static java.util.Objects.requireNonNull;

import dev.agwp.server.caller.Caller;
import dev.agwp.server.job.store.FencingToken;
import dev.agwp.server.job.store.Holder;
import dev.agwp.server.job.store.HolderCall;
import dev.agwp.server.job.store.OfHolder;
import dev.agwp.server.job.write.BatchWriter;
import dev.agwp.server.job.write.WriteResult;
import dev.agwp.server.job.write.WriteResult.Applied;
import dev.agwp.server.job.write.WriteResult.Rejected;
import dev.agwp.server.job.write.WriteResult.RetryAlone;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.request.Deadline;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.UniqueViolation;
import dev.agwp.server.worker.WorkerContacts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The write path of heartbeat, complete, fail and release: write the calls in a batch, reject the lost claims, and retry the rest alone. */
final class HolderCallExecutor {
  private final Database database;
  private final BatchWriter writer;
  private final Rejections rejections;
  private final WorkerContacts contacts;
  private final boolean fencingRequired;

  HolderCallExecutor(Database database, BatchWriter writer, Rejections rejections, WorkerContacts contacts, boolean fencingRequired) {
    this.database = database;
    this.writer = writer;
    this.rejections = rejections;
    this.contacts = contacts;
    this.fencingRequired = fencingRequired;
  }

  HolderCall newCall(RequestContext context, String worker, String jobId, Long fencingToken) {
    Caller caller = context.caller();
    Holder holder = Holder.of(caller, worker);
    contacts.called(holder);
    return new HolderCall(jobId, holder, FencingToken.of(fencingToken, fencingRequired), caller.requestId(), context.memory());
  }

  /**
   * Returns one result per call, in order, and never {@link RetryAlone}. A rejected call does not affect the others.
   *
   * @param calls the calls of one request, each for a different job
   */
  List<WriteResult> execute(RequestContext context, List<? extends OfHolder> calls) {
    Caller caller = context.caller();
    Deadline deadline = context.deadline();
    Set<String> hidden = caller.queues().areAll() ? Set.of()
        : database.read(deadline, tx -> HiddenJobs.among(tx, caller, calls.stream().map(OfHolder::jobId).toList()));
    Map<String, WriteResult> byJobId = write(deadline, calls.stream().filter(call -> !hidden.contains(call.jobId())).toList());
    Set<String> claimedNext = new HashSet<>();
    byJobId.values().forEach(result -> addClaimedNext(result, claimedNext));

    byJobId.putAll(rejections.rejectLostClaims(deadline,
        calls.stream().filter(call -> byJobId.get(call.jobId()) instanceof RetryAlone && !claimedNext.contains(call.jobId())).toList()));

    retryLockedTogether(deadline, calls, byJobId);

    List<WriteResult> results = new ArrayList<>();
    for (OfHolder call : calls) {
      WriteResult result = hidden.contains(call.jobId()) ? rejections.rejectHidden(deadline, call) : requireNonNull(byJobId.get(call.jobId()));
      if (result instanceof RetryAlone) {
        result = retryAlone(deadline, call, claimedNext);
        addClaimedNext(result, claimedNext);
      }
      results.add(result);
    }
    return results;
  }

  private Map<String, WriteResult> write(Deadline deadline, List<? extends OfHolder> calls) {
    // A call without a token would match a claim that another call of this request makes. In a single batch, all claims come last.
    boolean needsSingleBatch = calls.size() > 1 && calls.stream().anyMatch(call -> call.next() != null)
        && calls.stream().anyMatch(call -> !call.call().token().isGiven());
    Iterator<WriteResult> results = (needsSingleBatch ? writer.commit(deadline, calls) : writer.submit(deadline, calls)).iterator();
    Map<String, WriteResult> byJobId = new HashMap<>();
    calls.forEach(call -> byJobId.put(call.jobId(), results.next()));
    return byJobId;
  }

  /**
   * A batch skips locked jobs, and a concurrent claim locks all the jobs that it was too late for. The first retry waits for that transaction to end,
   * so that the other calls can share a batch again.
   */
  private void retryLockedTogether(Deadline deadline, List<? extends OfHolder> calls, Map<String, WriteResult> byJobId) {
    List<? extends OfHolder> missed = calls.stream()
        .filter(call -> byJobId.get(call.jobId()) instanceof RetryAlone && call.call().token().isGiven() && call.next() == null).toList();
    if (missed.size() > 2) {
      byJobId.put(missed.get(0).jobId(), retryAlone(deadline, missed.get(0), Set.of()));
      byJobId.putAll(write(deadline, missed.subList(1, missed.size())));
    }
  }

  private static void addClaimedNext(WriteResult result, Set<String> jobIds) {
    if (result instanceof Applied && result.jobs().size() > 1) {
      jobIds.add(result.jobs().get(1).jobId());
    }
  }

  private WriteResult retryAlone(Deadline deadline, OfHolder call, Set<String> claimedNext) {
    try {
      boolean predatesClaim = !call.call().token().isGiven() && claimedNext.contains(call.jobId());
      return predatesClaim ? rejections.rejectReclaimed(deadline, call) : commitAlone(deadline, call);
    } catch (ApiException error) {
      return new Rejected(error);
    }
  }

  private WriteResult commitAlone(Deadline deadline, OfHolder call) {
    try {
      return writer.commitAlone(deadline, call, tx -> rejections.explainMiss(tx, call));
    } catch (UniqueViolation duplicateClaim) {
      if (call.next() == null) {
        throw duplicateClaim;
      }
      // Another delivery of the same claim_next committed first. The second attempt finds its job.
      return writer.commitAlone(deadline, call, tx -> rejections.explainMiss(tx, call));
    }
  }
}
