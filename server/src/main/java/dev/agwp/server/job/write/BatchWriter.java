package dev.agwp.server.job.write;

import static java.util.Comparator.comparing;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.partitioningBy;

import dev.agwp.server.attestation.AttestationMapper;
import dev.agwp.server.attestation.SignedResult;
import dev.agwp.server.job.store.Claiming;
import dev.agwp.server.job.store.Completion;
import dev.agwp.server.job.store.Failure;
import dev.agwp.server.job.store.Heartbeat;
import dev.agwp.server.job.store.HolderMapper;
import dev.agwp.server.job.store.JobCall;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.store.NewJob;
import dev.agwp.server.job.store.OfHolder;
import dev.agwp.server.job.store.Release;
import dev.agwp.server.job.store.ReuseMapper;
import dev.agwp.server.job.write.WriteResult.Applied;
import dev.agwp.server.job.write.WriteResult.Rejected;
import dev.agwp.server.job.write.WriteResult.RetryAlone;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.ErrorCode;
import dev.agwp.server.request.Deadline;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.Transaction;
import dev.agwp.server.storage.UniqueViolation;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.ibatis.exceptions.PersistenceException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Group commit: writes concurrent calls in one transaction, with one statement for up to 128 calls of a kind (ADR-0015).
 *
 * <p>A call that changes no row is {@link RetryAlone}. So is every call of a batch that fails on a constraint or a lock.
 */
public final class BatchWriter {
  private static final Logger LOG = LoggerFactory.getLogger(BatchWriter.class);
  private static final WriteResult RETRY_ALONE = new RetryAlone();
  /** A report of 1,000 small results fits in one transaction. */
  private static final int WEIGHT_MAX = 1_024;
  /** Limits a batch to about 8 MiB of request data, or to claims for about 12,000 jobs. */
  private static final int BYTES_PER_WEIGHT = 8 * 1024;
  private static final int CLAIMED_JOBS_PER_WEIGHT = 12;
  /** Returned rows are in the heap, with their payloads, before the memory budget can reject them. This many have at most 32 MiB of payloads. */
  private static final int ROWS_PER_STATEMENT = 128;
  /** A claim gets its first job regardless of the memory budget. */
  private static final int WEIGHT_OF_CLAIM = WEIGHT_MAX / ROWS_PER_STATEMENT;
  /** Below this many jobs in the first lane, a second lane only makes batches smaller (ADR-0046). */
  private static final int BACKLOG = 64;
  /** Larger calls are written alone, so that they delay no other call. */
  private static final int BYTES_MAX = 64 * 1024;

  private final Database database;
  private final JobWrites writes;
  private final Claimer claimer;
  private final DistributionSummary batchSize;
  private final Lane first = new Lane();
  private final Lane second = new Lane();

  public BatchWriter(Database database, JobWrites writes, Claimer claimer, MeterRegistry metrics) {
    this.database = database;
    this.writes = writes;
    this.claimer = claimer;
    Gauge.builder("agwp.calls.waiting", () -> first.calls.waiting() + second.calls.waiting())
        .description("Calls waiting to be written")
        .register(metrics);
    Gauge.builder("agwp.calls.in.work", () -> first.calls.inWork() + second.calls.inWork())
        .description("Calls that are being written")
        .register(metrics);
    batchSize = DistributionSummary.builder("agwp.calls.together")
        .description("Calls that were written in one transaction")
        .register(metrics);
  }

  /** Adds calls with distinct subjects to the next shared batches, and returns their results in order. */
  public List<WriteResult> submit(Deadline deadline, List<? extends JobCall> calls) {
    List<JobCall> small = calls.stream().filter(call -> call.bytes() <= BYTES_MAX).map(JobCall.class::cast).toList();
    Iterator<WriteResult> results = lane().apply(deadline, small).iterator();
    return calls.stream().map(call -> call.bytes() <= BYTES_MAX ? requireNonNullElse(results.next(), RETRY_ALONE) : RETRY_ALONE).toList();
  }

  /** Like {@link #submit}, but decides every claim: one that its batch did not decide is written as a batch of one. */
  public List<WriteResult> claim(Deadline deadline, List<Claiming> requests) {
    Iterator<WriteResult> results = submit(deadline, requests).iterator();
    List<WriteResult> decided = new ArrayList<>();
    for (Claiming request : requests) {
      WriteResult result = results.next();
      decided.add(result instanceof RetryAlone ? retryClaim(deadline, request) : result);
    }
    return decided;
  }

  /** Returns a failure as a result, because the other requests may already hold jobs. */
  private WriteResult retryClaim(Deadline deadline, Claiming request) {
    try {
      try {
        return database.inTransaction(deadline, tx -> write(tx, List.of(request))).get(0);
      } catch (UniqueViolation duplicate) {
        // Another delivery of this request has just committed, so the next transaction finds its jobs.
        return database.inTransaction(deadline, tx -> write(tx, List.of(request))).get(0);
      }
    } catch (ApiException rejected) {
      return new Rejected(rejected);
    } catch (PersistenceException | UniqueViolation failed) {
      LOG.error("request {} failed", request.httpRequestId(), failed);
      return new Rejected(new ApiException(ErrorCode.INTERNAL, "the server failed; its log has this request's X-Request-Id"));
    }
  }

  private static int weight(JobCall call) {
    if (call instanceof Claiming claim) {
      return Math.max(WEIGHT_OF_CLAIM, claim.maxJobsInAll() / CLAIMED_JOBS_PER_WEIGHT);
    }
    boolean claimsNext = call instanceof OfHolder ofHolder && ofHolder.next() != null;
    return Math.max(claimsNext ? WEIGHT_OF_CLAIM : 1, call.bytes() / BYTES_PER_WEIGHT);
  }

  /** SQLite has a single writer, so only PostgreSQL uses the second lane. */
  private Lane lane() {
    int inFirst = first.jobs.get();
    return database.hasReplicas() && inFirst >= BACKLOG && second.jobs.get() < inFirst ? second : first;
  }

  /** Writes one batch at a time. Its load is counted in jobs, because one claim can cost as much as a full batch of completions. */
  private final class Lane {
    private final Coalescer<JobCall, WriteResult> calls =
        new Coalescer<>(WEIGHT_MAX, BatchWriter::weight, JobCall::subject, BatchWriter.this::commit);
    private final AtomicInteger jobs = new AtomicInteger();

    List<WriteResult> apply(Deadline deadline, List<JobCall> submitted) {
      int load = submitted.stream().mapToInt(call -> call instanceof Claiming claim ? claim.maxJobsInAll() : 1).sum();
      jobs.addAndGet(load);
      try {
        return calls.apply(deadline, submitted);
      } finally {
        jobs.addAndGet(-load);
      }
    }
  }

  /** Writes exactly these calls as one batch, whatever their size, and returns their results in order. */
  public List<WriteResult> commit(Deadline deadline, List<? extends JobCall> calls) {
    AtomicBoolean writing = new AtomicBoolean();
    List<WriteResult> results;
    try {
      results = database.inSharedTransaction(deadline, tx -> {
        writing.set(true);
        List<WriteResult> written = write(tx, calls);
        writing.set(false);
        return written;
      });
    } catch (ApiException unavailable) {
      // A failed write was rolled back, and one call may have caused it. A failure to connect or commit applies to every call.
      return Collections.nCopies(calls.size(), writing.get() ? RETRY_ALONE : new Rejected(unavailable));
    } catch (PersistenceException | UniqueViolation failed) {
      LOG.debug("applying {} calls individually: {}", calls.size(), failed.getMessage());
      return Collections.nCopies(calls.size(), RETRY_ALONE);
    }
    batchSize.record(calls.size());
    return results;
  }

  /**
   * Writes a batch of one, waiting for the job's row lock where a shared batch would skip the job.
   *
   * @param onMiss decides the result, in the same transaction, if the call changes no row
   */
  public WriteResult commitAlone(Deadline deadline, OfHolder call, Function<Transaction, WriteResult> onMiss) {
    return database.inTransaction(deadline, tx -> {
      HolderMapper.of(tx).awaitHeld(call.jobId(), call.call().holder().name());
      WriteResult result = write(tx, List.of(call)).get(0);
      return result instanceof Applied ? result : onMiss.apply(tx);
    });
  }

  private List<WriteResult> write(Transaction tx, List<? extends JobCall> calls) {
    IdentityHashMap<JobCall, List<JobRow>> jobs = new IdentityHashMap<>();
    HolderMapper mapper = HolderMapper.of(tx);
    Map<Boolean, List<Completion>> byReturnsJob = only(Completion.class, calls).stream().collect(partitioningBy(Completion::returnsJob));
    update(tx, requireNonNull(byReturnsJob.get(true)), completions -> complete(tx, completions), jobs);
    // These rows have no payloads, so they need no smaller statements.
    updateInOneStatement(tx, requireNonNull(byReturnsJob.get(false)), completions -> complete(tx, completions), jobs);
    update(tx, only(Failure.class, calls), mapper::fail, jobs);
    update(tx, only(Release.class, calls), mapper::release, jobs);
    update(tx, only(Heartbeat.class, calls), mapper::heartbeat, jobs);
    // Sorted, so that transactions that insert the same unique keys cannot deadlock.
    List<NewJob> newJobs = only(NewJob.class, calls).stream().sorted(comparing(job -> String.valueOf(job.subject()))).toList();
    if (!newJobs.isEmpty()) {
      Map<String, JobRow> stored = writes.enqueue(tx, EnqueueCall.of(newJobs));
      newJobs.stream().filter(job -> stored.containsKey(job.jobId())).forEach(job -> jobs.put(job, List.of(stored.get(job.jobId()))));
    }
    // Claims come last, so that they see the jobs that this batch made claimable.
    claim(tx, calls, jobs);
    return calls.stream().map(call -> jobs.containsKey(call) ? new Applied(jobs.get(call)) : RETRY_ALONE).toList();
  }

  private <C extends OfHolder> void update(
      Transaction tx, List<C> calls, Function<List<C>, List<JobRow>> statement, IdentityHashMap<JobCall, List<JobRow>> jobs) {
    for (int from = 0; from < calls.size(); from += ROWS_PER_STATEMENT) {
      updateInOneStatement(tx, calls.subList(from, Math.min(calls.size(), from + ROWS_PER_STATEMENT)), statement, jobs);
    }
  }

  private <C extends OfHolder> void updateInOneStatement(
      Transaction tx, List<C> calls, Function<List<C>, List<JobRow>> statement, IdentityHashMap<JobCall, List<JobRow>> jobs) {
    if (calls.isEmpty()) {
      return;
    }
    Map<String, JobRow> changed = JobRow.byId(statement.apply(calls));
    List<C> applied = calls.stream().filter(call -> changed.containsKey(call.jobId())).toList();
    applied.forEach(call -> jobs.put(call, List.of(changed.get(call.jobId()))));
    writes.applied(tx, applied, changed);
    UnfencedCounts.count(tx, applied.stream().map(OfHolder::call).toList(), call -> requireNonNull(changed.get(call.jobId())).queue());
  }

  /** Stores attestations only for the rows that the UPDATE changed, so a stale holder leaves none (ADR-0012). */
  private List<JobRow> complete(Transaction tx, List<Completion> completions) {
    List<JobRow> finished = finish(tx, completions);
    Map<String, JobRow> byId = JobRow.byId(finished);
    List<AttestationMapper.OfClaim> attestations = new ArrayList<>();
    for (Completion completion : completions) {
      JobRow job = byId.get(completion.jobId());
      if (job != null && completion.evidence() != null) {
        attestations.add(new AttestationMapper.OfClaim(completion.jobId(), job.attempts(), completion.evidence().stored()));
        indexByInputs(tx, job, completion.evidence().result());
      }
    }
    if (!attestations.isEmpty()) {
      AttestationMapper.of(tx).store(new AttestationMapper.OfClaims(attestations));
      EvidenceFaults.count(tx, completions, byId);
    }
    return finished;
  }

  /** A completion names neither its queue nor its type. Only those that the first UPDATE skips are looked up, so other queues pay nothing. */
  private List<JobRow> finish(Transaction tx, List<Completion> completions) {
    List<JobRow> finished = HolderMapper.of(tx).complete(completions, false);
    if (finished.size() == completions.size()) {
      return finished;
    }
    Map<String, JobRow> byId = JobRow.byId(finished);
    List<Completion> valid = writes.results().valid(tx, completions.stream().filter(each -> !byId.containsKey(each.jobId())).toList());
    return valid.isEmpty() ? finished : concat(finished, HolderMapper.of(tx).complete(valid, true));
  }

  /** The UPDATE has set the job's key only if a valid key signed a statement about this claim. */
  private static void indexByInputs(Transaction tx, JobRow job, SignedResult result) {
    if (result == null || job.attestationKeyId() == null) {
      return;
    }
    if (!result.passed() || !job.outcome().equals("passed")) {
      // These inputs no longer determine a pass, for example because a downloaded dependency has changed.
      ReuseMapper.of(tx).remove(job.queue(), result.inputDigest());
      return;
    }
    Set<SignedResult.File> stored = Set.copyOf(ReuseMapper.of(tx).storedArtifacts(job));
    if (stored.containsAll(result.artifacts())) {
      ReuseMapper.of(tx).add(job, result, stored.size());
    }
  }

  /** Runs the batch's claims, and the {@code claim_next} of each applied holder call. */
  private void claim(Transaction tx, List<? extends JobCall> calls, IdentityHashMap<JobCall, List<JobRow>> jobs) {
    List<OfHolder> withNext = only(OfHolder.class, calls).stream().filter(call -> call.next() != null && jobs.containsKey(call)).toList();
    List<Claiming> claims = concat(only(Claiming.class, calls), withNext.stream().map(OfHolder::next).toList());
    if (claims.isEmpty()) {
      return;
    }
    List<List<JobRow>> claimed = claimer.claim(tx, claims);
    for (int i = 0; i < claims.size(); i++) {
      jobs.put(claims.get(i), claimed.get(i));
    }
    withNext.forEach(call -> jobs.merge(call, jobs.get(call.next()), BatchWriter::concat));
  }

  private static <T> List<T> concat(List<T> head, List<T> tail) {
    return Stream.concat(head.stream(), tail.stream()).toList();
  }

  private static <C extends JobCall> List<C> only(Class<C> kind, List<? extends JobCall> calls) {
    return calls.stream().filter(kind::isInstance).map(kind::cast).toList();
  }
}
