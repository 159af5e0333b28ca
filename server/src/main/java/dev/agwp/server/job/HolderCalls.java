package dev.agwp.server.job;

import static dev.agwp.server.problem.Reason.FENCING_TOKEN_REQUIRED;

import dev.agwp.server.allowance.AnswerShare;
import dev.agwp.server.audit.AuditLog;
import dev.agwp.server.audit.AuditMapper;
import dev.agwp.server.caller.Caller;
import dev.agwp.server.job.refusal.Grounds;
import dev.agwp.server.job.refusal.LostCalls;
import dev.agwp.server.job.refusal.LostClaim;
import dev.agwp.server.job.store.Claiming;
import dev.agwp.server.job.store.Completion;
import dev.agwp.server.job.store.FencingToken;
import dev.agwp.server.job.store.Holder;
import dev.agwp.server.job.store.HolderCall;
import dev.agwp.server.job.store.JobMapper;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.store.OfHolder;
import dev.agwp.server.job.store.SettledJob;
import dev.agwp.server.job.write.CoalescedCalls;
import dev.agwp.server.job.write.DueJobs;
import dev.agwp.server.job.write.JobEvents;
import dev.agwp.server.job.write.JobWrites;
import dev.agwp.server.job.write.UnfencedCounts;
import dev.agwp.server.message.Job;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.ErrorCode;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.Transaction;
import dev.agwp.server.storage.UniqueViolation;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What heartbeat, complete, fail and release have in common: one transaction, a refusal that says why, and a count of the calls that
 * carry no fencing token, so that an operator sees who would break before it is required (ADR-0013).
 */
public final class HolderCalls {
  private final Database database;
  private final CoalescedCalls coalesced;
  private final JobWrites writes;
  private final DueJobs dueJobs;
  private final boolean fencingRequired;

  HolderCalls(Database database, CoalescedCalls coalesced, JobWrites writes, DueJobs dueJobs, boolean fencingRequired) {
    this.database = database;
    this.coalesced = coalesced;
    this.writes = writes;
    this.dueJobs = dueJobs;
    this.fencingRequired = fencingRequired;
  }

  HolderCall of(Caller caller, String worker, String jobId, Long fencingToken) {
    return new HolderCall(jobId, Holder.of(caller, worker), FencingToken.of(fencingToken, fencingRequired), caller.requestId(), AnswerShare.ofCall());
  }

  /**
   * What an applied call left.
   *
   * @param next the job that was claimed next; null for none
   * @param repeated whether it was applied before, and wrote nothing this time
   */
  record Applied(JobRow job, JobRow next, boolean repeated) {
    private static Applied of(List<JobRow> jobs) {
      return new Applied(jobs.get(0), jobs.size() == 1 ? null : jobs.get(1), false);
    }

    /** What was claimed when the call was applied before may have been claimed with another credential of the same principal. */
    private Applied asSeenBy(Caller caller) {
      return next == null || caller.queues().allow(next.queue()) ? this : new Applied(job, null, repeated);
    }

    Job toMessage() {
      return job.toMessage().nextJob(next == null ? null : next.toMessage());
    }
  }

  /** What came of one of many calls; the other is null. */
  record Result(Applied applied, ApiException refusal) {}

  /** One of the statements of {@link JobMapper} for calls of holders, and what only its winners leave. */
  interface Change<C> extends Grounds<C> {
    List<JobRow> apply(Transaction tx, List<C> calls);
  }

  /**
   * Applies a call with those of others, or else alone.
   *
   * @param lost what the contract says a lost claim is for this operation
   * @param change no row when it changed nothing
   */
  <C extends OfHolder> Applied apply(Caller caller, C call, ErrorCode lost, Change<C> change) {
    if (!hidden(caller, List.of(call)).isEmpty()) {
      throw unknown(call);
    }
    return appliedOrAlone(call, coalesced.apply(List.of(call)).get(0), lost, change).asSeenBy(caller);
  }

  /** As {@link #apply}, for many; one that is refused leaves the others alone. */
  <C extends OfHolder> List<Result> applyAll(Caller caller, List<C> calls, ErrorCode lost, Change<C> change) {
    Set<String> hidden = hidden(caller, calls);
    List<C> visible = calls.stream().filter(call -> !hidden.contains(call.call().jobId())).toList();
    List<CoalescedCalls.Answer> together = mayMeetOwnClaim(visible) ? coalesced.applyUndivided(visible) : coalesced.apply(visible);
    Set<String> claimedNext = together.stream().filter(answer -> answer != null && answer.refusal() == null)
        .flatMap(answer -> answer.jobs().stream().skip(1)).map(JobRow::jobId).collect(Collectors.toCollection(HashSet::new));
    List<C> unwritten = IntStream.range(0, visible.size()).filter(i -> together.get(i) == null).mapToObj(visible::get)
        .filter(call -> !claimedNext.contains(call.call().jobId())).toList();
    Map<String, ApiException> refusals = new LostCalls<>(unwritten, lost, change).refuse(database);
    Iterator<CoalescedCalls.Answer> answers = together.iterator();
    return calls.stream().map(call -> {
      if (hidden.contains(call.call().jobId())) {
        return new Result(null, unknown(call));
      }
      CoalescedCalls.Answer answer = answers.next();
      if (refusals.containsKey(call.call().jobId())) {
        return new Result(null, refusals.get(call.call().jobId()));
      }
      try {
        if (answer == null && !call.call().token().isGiven() && claimedNext.contains(call.call().jobId())) {
          throw olderThanTheClaim(call, lost);
        }
        Applied applied = appliedOrAlone(call, answer, lost, change);
        if (applied.next() != null && !applied.repeated()) {
          claimedNext.add(applied.next().jobId());
        }
        return new Result(applied.asSeenBy(caller), null);
      } catch (ApiException refusal) {
        return new Result(null, refusal);
      }
    }).toList();
  }

  /** Whether one of the calls may claim the job of another, which has no token to tell that claim from its own: then claims must come last. */
  private static boolean mayMeetOwnClaim(List<? extends OfHolder> calls) {
    return calls.size() > 1 && calls.stream().anyMatch(call -> call.next() != null)
        && calls.stream().anyMatch(call -> !call.call().token().isGiven());
  }

  /** Of a job that another call of the same request has claimed next: without a token it would be taken for a call about that claim. */
  private ApiException olderThanTheClaim(OfHolder call, ErrorCode lost) {
    ApiException refusal = LostClaim.justClaimedAgain(call.call(), lost);
    if (call instanceof Completion completion) {
      recordRefusal(completion, refusal);
    }
    return refusal;
  }

  private ApiException unknown(OfHolder call) {
    ApiException refusal = database.read(tx -> LostClaim.unknown(tx, call.call().jobId()));
    if (call instanceof Completion completion) {
      // Without its queue: who follows that hears nothing of callers that are not for it.
      database.inTransaction(tx -> {
        recordRefusal(tx, completion, null, refusal);
        return refusal;
      });
    }
    return refusal;
  }

  /** Leaves the event of a completion that was refused before any transaction (ADR-0020). */
  void recordRefusal(Completion completion, ApiException refusal) {
    database.inTransaction(tx -> {
      recordRefusal(tx, completion, JobMapper.of(tx).find(completion.call().jobId()), refusal);
      return refusal;
    });
  }

  private static void recordRefusal(Transaction tx, Completion completion, JobRow found, ApiException refusal) {
    AuditLog.add(tx, JobEvents.refused(completion, found == null ? null : found.queue(), refusal, AuditMapper.of(tx).now()));
  }

  private Set<String> hidden(Caller caller, List<? extends OfHolder> calls) {
    if (caller.queues().areAll()) {
      return Set.of();
    }
    List<String> jobIds = calls.stream().map(call -> call.call().jobId()).toList();
    return database.read(tx -> HiddenJobs.among(tx, caller, jobIds));
  }

  private <C extends OfHolder> Applied appliedOrAlone(C call, CoalescedCalls.Answer answer, ErrorCode lost, Change<C> change) {
    if (answer != null) {
      return Applied.of(answer.orThrow());
    }
    try {
      return alone(call, lost, change);
    } catch (UniqueViolation sameClaimWasFaster) {
      if (call.next() == null) {
        throw sameClaimWasFaster;
      }
      // The same claim_next was delivered twice and the other delivery has claimed: now that is found.
      return alone(call, lost, change);
    }
  }

  private <C extends OfHolder> Applied alone(C call, ErrorCode lost, Change<C> change) {
    Decided decided = database.inTransaction(tx -> {
      // Alone it may wait for the job; the clock is read after that.
      JobMapper.of(tx).awaitHeld(call.call().jobId(), call.call().holder().name());
      List<JobRow> changed = change.apply(tx, List.of(call));
      if (!changed.isEmpty()) {
        JobRow job = changed.get(0);
        writes.applied(tx, List.of(call), Map.of(job.jobId(), job));
        UnfencedCounts.count(tx, List.of(call.call()), each -> job.queue());
        return claimedNext(tx, job, call.next());
      }
      JobRow found = JobMapper.of(tx).find(call.call().jobId());
      if (found != null && change.hasLeft(found.status(), call)) {
        call.call().answer().need(found.jobId(), found.bytes());
        return new Decided(new Applied(found, claimedBefore(tx, call.next()), true), List.of(), null);
      }
      ApiException refusal = explain(tx, call, found, lost, change);
      if (refusal.reason() == FENCING_TOKEN_REQUIRED) {
        UnfencedCounts.count(tx, List.of(call.call()), each -> found.queue());
      }
      if (call instanceof Completion completion) {
        recordRefusal(tx, completion, found, refusal);
      }
      // Returned and not thrown: the count and the event must outlive the refusal.
      return new Decided(null, List.of(), refusal);
    });
    if (decided.refusal() != null) {
      throw decided.refusal();
    }
    dueJobs.announce(decided.settled());
    return decided.applied();
  }

  private static <C extends OfHolder> ApiException explain(Transaction tx, C call, JobRow found, ErrorCode lost, Change<C> change) {
    ApiException objection = found == null ? null : change.objection(tx, found.queue(), call);
    if (objection != null) {
      return objection;
    }
    ApiException ofTheClaim = LostClaim.explain(tx, call.call(), found, lost);
    ApiException refusal = ofTheClaim == null ? change.explain(tx, found, call) : ofTheClaim;
    return refusal == null ? LostClaim.justClaimedAgain(call.call(), lost) : refusal;
  }

  /** What a call that is told again has claimed when it was applied. */
  private static JobRow claimedBefore(Transaction tx, Claiming next) {
    return next == null ? null : JobMapper.of(tx).findClaimed(List.of(next)).stream().findFirst().orElse(null);
  }

  private Decided claimedNext(Transaction tx, JobRow job, Claiming next) {
    if (next == null) {
      return new Decided(new Applied(job, null, false), List.of(), null);
    }
    JobWrites.Claimed claimed = writes.claim(tx, List.of(next));
    return new Decided(new Applied(job, claimed.jobs().get(next).stream().findFirst().orElse(null), false), claimed.settled(), null);
  }

  private record Decided(Applied applied, List<SettledJob> settled, ApiException refusal) {}
}
