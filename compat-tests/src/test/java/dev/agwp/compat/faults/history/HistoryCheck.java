package dev.agwp.compat.faults.history;

import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toSet;

import com.fasterxml.jackson.databind.node.MissingNode;
import dev.agwp.compat.faults.callers.DrivenWorkers;
import dev.agwp.compat.faults.callers.JobCalls;
import dev.agwp.compat.faults.history.Call.Action;
import dev.agwp.compat.faults.history.Call.Answer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Judges the history of each job, and of the leases of each repo, by itself. */
public final class HistoryCheck {
  /** How far apart two readings of one clock may be. */
  public static final long CLOCK_MS = 100;
  /** How far a failover advances fencing tokens. */
  static final long FAILOVER_STEP = 1_000_000;
  /** A lost claim holds its job for a whole lease, so few fit before a failover. */
  private static final int MAX_HIDDEN_CLAIMS = 3;
  private static final Set<Action> HOLDING = Set.of(Action.CLAIM, Action.HEARTBEAT);
  /** Of leases of jobs and of files. */
  private static final long LEASE_MS = JobCalls.LEASE_SECONDS * 1_000L;

  private final History history;
  private final AtomicLong lostClaims = new AtomicLong();

  public HistoryCheck(History history) {
    this.history = history;
  }

  /** What no order of the calls explains, and answers that no call may get; nothing where all is well. */
  public List<String> faults() {
    List<String> faults = Collections.synchronizedList(new ArrayList<>());
    history.calls().stream().filter(call -> "internal".equals(call.told("code")))
        .forEach(call -> faults.add(call.action() + " of " + call.subject() + " was answered " + call.told()));
    history.calls().stream().filter(HistoryCheck::beginsAtAnotherTime)
        .forEach(call -> faults.add(call.action() + " of " + call.subject() + " was told a time that is not the database's: " + call.told()));
    List<Call> mayCount = Waits.withCascadedCancellations(history.calls().stream().filter(not(Call::saysNothingWasDone)).toList());
    Map<String, List<Call>> bySubject = mayCount.stream().filter(call -> call.subject() != null).collect(groupingBy(Call::subject));
    bySubject.entrySet().parallelStream().forEach(each -> {
      String fault = each.getValue().get(0).action().isOfJob() ? ofJob(Waits.withFirstSignals(Waits.asReleases(each.getValue())))
          : new Linearization<>(new LeaseRules(), each.getValue()).fault();
      if (fault != null) {
        faults.add(each.getKey() + ": " + fault);
      }
    });
    faults.addAll(LogRules.faults(mayCount));
    faults.addAll(ArtifactCheck.faults(bySubject));
    faults.addAll(RerunCheck.faults(mayCount));
    faults.addAll(ResendCheck.faults(mayCount));
    faults.addAll(SequenceCheck.faults(bySubject));
    faults.addAll(StepRules.faults(mayCount));
    faults.addAll(SignalRules.faults(mayCount));
    faults.addAll(ChildCheck.faults(bySubject));
    long unanswered = mayCount.stream().filter(call -> call.action() == Action.CLAIM && call.answer() == Answer.UNKNOWN).count();
    if (lostClaims.get() > unanswered) {
      faults.add(lostClaims + " claims that nobody was told of, and " + unanswered + " without an answer");
    }
    return faults;
  }

  /** What is held from now on is held from a moment on between the begin and the end of the call, by the one clock there is. */
  private static boolean beginsAtAnotherTime(Call call) {
    long untilMs = call.action() == Action.RENEW ? call.toldMs("expires_at") : HOLDING.contains(call.action()) ? call.toldMs("lease_expires_at") : 0;
    if (!call.isOk() || untilMs == 0) {
      return false;
    }
    long sinceMs = untilMs - LEASE_MS;
    boolean isCapped = call.action() == Action.HEARTBEAT && untilMs == call.deadlineMs();
    return !isCapped && sinceMs < TimeUnit.NANOSECONDS.toMillis(call.beganNanos()) - CLOCK_MS
        || sinceMs > TimeUnit.NANOSECONDS.toMillis(call.endedNanos()) + CLOCK_MS;
  }

  /** @param calls the last of which tell how the job stands in the end */
  private String ofJob(List<Call> calls) {
    Call one = calls.stream().filter(call -> call.isOk() && call.action() != Action.RERUN && call.told().has("max_attempts")).findFirst()
        .orElse(null);
    if (one == null) {
      return calls.stream().anyMatch(Call::isOk) ? "was there, and is gone" : null;
    }
    long[] highest = highestTokens(calls);
    List<Call> lost = lostClaims(calls, highest);
    // The workers of the SDKs do not tell what they asked for in vain.
    if (one.told("queue").startsWith(JobCalls.QUEUES)) {
      lostClaims.addAndGet(lost.size());
    }
    boolean isEnqueued = calls.stream().anyMatch(call -> call.action() == Action.ENQUEUE);
    JobRules rules = new JobRules(isEnqueued, one.toldNumber("max_attempts"), LEASE_MS, one.told().has("timeout_seconds"));
    Stream<Call> unseen = Stream.concat(lost.stream(), hiddenClaims(calls, highest));
    if (one.told("queue").startsWith(DrivenWorkers.QUEUES)) {
      // A worker may release a job that it has claimed ahead. The job's handler never starts, so the history has neither call.
      unseen = unseen.flatMap(claim -> Stream.of(claim, unknown(Action.RELEASE, calls, claim.token())));
    }
    return new Linearization<>(rules, Stream.concat(calls.stream().filter(HistoryCheck::constrainsJob), unseen).toList()).fault();
  }

  /** Appends, reruns and skips never change the job, so they matter only through their responses. */
  private static boolean constrainsJob(Call call) {
    return switch (call.action()) {
      case READ_LOG, READ_ARTIFACT, SKIP -> false;
      // SequenceCheck checks a retry that was rejected because of a later job.
      case RETRY -> !SequenceCheck.isSupersededRetry(call);
      case APPEND_LOG, RERUN -> call.wasAnswered();
      // The schema requires a token, so an upload without one is rejected before the server can report that its job was deleted.
      case APPEND_ARTIFACT -> call.wasAnswered() && (call.isOk() || call.token() != null);
      // The same applies to steps. findStep also returns invalid_argument if retention has deleted a child.
      case SAVE_STEP, FIND_STEP, WAIT -> call.wasAnswered() && !"invalid_argument".equals(call.told("code"));
      // SignalRules checks the other rejections.
      case SIGNAL -> call.isOk() || call.saysRemoved() || SignalRules.saysFinished(call);
      default -> true;
    };
  }

  /** The highest token that a response shows before the first failover, and after each; the token floor if there is none. */
  private static long[] highestTokens(List<Call> calls) {
    long[] seen = calls.stream().filter(Call::isOk).mapToLong(call -> call.toldNumber("attempts")).toArray();
    return LongStream.rangeClosed(0, LongStream.of(seen).max().orElse(0) / FAILOVER_STEP)
        .map(failovers -> LongStream.of(seen).filter(token -> token / FAILOVER_STEP == failovers).max().orElse(failovers * FAILOVER_STEP)).toArray();
  }

  /** A claim for each token that nobody was given: its answer was lost. */
  private static List<Call> lostClaims(List<Call> calls, long[] highest) {
    Set<Long> given = calls.stream().filter(call -> call.action() == Action.CLAIM).map(Call::token).collect(toSet());
    return LongStream.of(highest).flatMap(last -> LongStream.rangeClosed(last - last % FAILOVER_STEP + 1, last))
        .filter(token -> !given.contains(token)).mapToObj(token -> unknown(Action.CLAIM, calls, token)).toList();
  }

  /** Claims that may have been lost directly before a failover, whose jump hides the gap in the tokens. */
  private static Stream<Call> hiddenClaims(List<Call> calls, long[] highest) {
    return LongStream.of(highest).limit(highest.length - 1L).flatMap(last -> LongStream.rangeClosed(last + 1, last + MAX_HIDDEN_CLAIMS))
        .mapToObj(token -> unknown(Action.CLAIM, calls, token));
  }

  private static Call unknown(Action action, List<Call> calls, long token) {
    return new Call(calls.get(0).subject(), action, null, token, null, null, 0, Call.NEVER, Answer.UNKNOWN, MissingNode.getInstance());
  }
}
