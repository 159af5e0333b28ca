package dev.agwp.server.job.write;

import static java.util.Comparator.comparing;

import dev.agwp.server.job.store.Claiming;
import dev.agwp.server.job.store.Completion;
import dev.agwp.server.job.store.Failure;
import dev.agwp.server.job.store.Heartbeat;
import dev.agwp.server.job.store.JobCall;
import dev.agwp.server.job.store.JobMapper;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.store.NewJob;
import dev.agwp.server.job.store.OfHolder;
import dev.agwp.server.job.store.Release;
import dev.agwp.server.job.store.SettledJob;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.Transaction;
import dev.agwp.server.storage.UniqueViolation;
import dev.agwp.server.storage.coalescing.Coalescer;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ibatis.exceptions.PersistenceException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes what callers ask for at the same moment in one transaction, each kind of call in one statement (ADR-0015).
 *
 * <p>This is the short way for those that succeed. A call that changed nothing is left to its caller, to be applied alone or told
 * why not; so is every call of a transaction that failed, because one of them broke a constraint or met a lock.
 */
public final class CoalescedCalls {
  private static final Logger LOG = LoggerFactory.getLogger(CoalescedCalls.class);
  private static final int CALLS_MAX = 128;
  /** With fewer calls in the first lane a second one makes statements smaller and no faster (ADR-0046). */
  private static final int BACKLOG = 64;
  /** A call that has more to write than this makes no others wait for it. */
  private static final int BYTES_MAX = 64 * 1024;

  private final Database database;
  private final JobWrites writes;
  private final DueJobs dueJobs;
  private final DistributionSummary together;
  private final Coalescer<JobCall, Answer> first = new Coalescer<>(CALLS_MAX, JobCall::subject, this::written);
  private final Coalescer<JobCall, Answer> second = new Coalescer<>(CALLS_MAX, JobCall::subject, this::written);

  public CoalescedCalls(Database database, JobWrites writes, DueJobs dueJobs, MeterRegistry metrics) {
    this.database = database;
    this.writes = writes;
    this.dueJobs = dueJobs;
    Gauge.builder("agwp.calls.waiting", () -> first.waiting() + second.waiting())
        .description("Calls that wait to be written")
        .register(metrics);
    Gauge.builder("agwp.calls.in.work", () -> first.inWork() + second.inWork())
        .description("Calls that are being written")
        .register(metrics);
    together = DistributionSummary.builder("agwp.calls.together")
        .description("Calls that were written in one transaction")
        .register(metrics);
  }

  /**
   * What came of each call, in their order; null for one of which nothing was written, and which is to be applied alone.
   *
   * @param calls of one caller, no two of them about the same
   */
  public List<Answer> apply(List<? extends JobCall> calls) {
    List<JobCall> small = calls.stream().filter(call -> call.bytes() <= BYTES_MAX).map(JobCall.class::cast).toList();
    Iterator<Answer> answers = lane().apply(small).iterator();
    return calls.stream().map(call -> call.bytes() <= BYTES_MAX ? answers.next() : null).collect(Collectors.toList());
  }

  /** All in a transaction of their own, where {@link #apply} leaves out large calls and may spread the others over two. */
  public List<Answer> applyUndivided(List<? extends JobCall> calls) {
    return written(List.copyOf(calls));
  }

  /** Only a database that several servers can share takes two transactions at once. */
  private Coalescer<JobCall, Answer> lane() {
    int inFirst = first.waiting() + first.inWork();
    return database.hasReplicas() && inFirst >= BACKLOG && second.waiting() + second.inWork() < inFirst ? second : first;
  }

  /**
   * What a call left.
   *
   * @param jobs those it changed: of a call of a holder its job, and the one that it claimed next
   * @param refusal {@code unavailable} when the database could not be reached, or broke off while it committed; else null
   */
  public record Answer(List<JobRow> jobs, ApiException refusal) {
    public List<JobRow> orThrow() {
      if (refusal != null) {
        throw refusal;
      }
      return jobs;
    }
  }

  /** How far a transaction has come: what fails while it writes was undone, and may be the fault of one call. */
  private enum Stage {
    BEGINS, WRITES, COMMITS
  }

  private List<Answer> written(List<JobCall> calls) {
    Stage[] stage = {Stage.BEGINS};
    Batch batch;
    try {
      batch = database.inSharedTransaction(tx -> {
        stage[0] = Stage.WRITES;
        Batch ofTry = new Batch();
        ofTry.write(tx, calls);
        stage[0] = Stage.COMMITS;
        return ofTry;
      });
    } catch (ApiException unavailable) {
      Answer answer = stage[0] == Stage.WRITES ? null : new Answer(null, unavailable);
      return calls.stream().map(call -> answer).toList();
    } catch (PersistenceException | UniqueViolation faultOfOne) {
      LOG.debug("{} calls are applied alone: {}", calls.size(), faultOfOne.getMessage());
      return calls.stream().map(call -> (Answer) null).toList();
    }
    together.record(calls.size());
    dueJobs.announce(batch.settled);
    return calls.stream().map(call -> batch.jobs.containsKey(call) ? new Answer(batch.jobs.get(call), null) : null).toList();
  }

  /** What one transaction wrote, by call. */
  private final class Batch {
    private final Map<JobCall, List<JobRow>> jobs = new IdentityHashMap<>();
    private final List<SettledJob> settled = new ArrayList<>();

    /** Claims come last, so that they see what the others have made claimable. */
    private void write(Transaction tx, List<JobCall> calls) {
      ofHolders(tx, only(Completion.class, calls), JobWrites::complete);
      ofHolders(tx, only(Failure.class, calls), (now, failures) -> JobMapper.of(now).fail(failures));
      ofHolders(tx, only(Release.class, calls), (now, releases) -> JobMapper.of(now).release(releases));
      ofHolders(tx, only(Heartbeat.class, calls), (now, heartbeats) -> JobMapper.of(now).heartbeat(heartbeats));
      // In one order everywhere, so that transactions which insert the same unique keys wait for each other and never in a circle.
      List<NewJob> newJobs = only(NewJob.class, calls).stream().sorted(comparing(job -> String.valueOf(job.subject()))).toList();
      if (!newJobs.isEmpty()) {
        writes.enqueue(tx, newJobs).forEach((job, row) -> jobs.put(job, List.of(row)));
      }
      List<Claiming> claims = only(Claiming.class, calls);
      List<OfHolder> goOn = jobs.keySet().stream().filter(OfHolder.class::isInstance).map(OfHolder.class::cast)
          .filter(call -> call.next() != null).toList();
      List<Claiming> all = Stream.concat(claims.stream(), goOn.stream().map(OfHolder::next)).toList();
      if (!all.isEmpty()) {
        JobWrites.Claimed claimed = writes.claim(tx, all);
        jobs.putAll(claimed.jobs());
        settled.addAll(claimed.settled());
      }
      goOn.forEach(call -> jobs.merge(call, jobs.get(call.next()), Batch::joined));
    }

    private static List<JobRow> joined(List<JobRow> some, List<JobRow> more) {
      return Stream.concat(some.stream(), more.stream()).toList();
    }

    private <C extends OfHolder> void ofHolders(Transaction tx, List<C> calls, BiFunction<Transaction, List<C>, List<JobRow>> write) {
      if (calls.isEmpty()) {
        return;
      }
      Map<String, JobRow> changed = JobRow.byId(write.apply(tx, calls));
      List<C> applied = calls.stream().filter(call -> changed.containsKey(call.call().jobId())).toList();
      applied.forEach(call -> jobs.put(call, List.of(changed.get(call.call().jobId()))));
      writes.applied(tx, applied, changed);
      UnfencedCounts.count(tx, applied.stream().map(OfHolder::call).toList(), call -> changed.get(call.jobId()).queue());
    }

    private static <C extends JobCall> List<C> only(Class<C> kind, List<JobCall> calls) {
      return calls.stream().filter(kind::isInstance).map(kind::cast).toList();
    }
  }
}
