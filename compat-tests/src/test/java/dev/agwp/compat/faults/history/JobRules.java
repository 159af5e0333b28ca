package dev.agwp.compat.faults.history;

import dev.agwp.compat.faults.history.JobState.Phase;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The contract of one job, for callers that always send their token. */
public final class JobRules implements Rules<JobState> {
  public static final String TERMINAL = "terminal";
  /** The default retry policy doubles this delay with each used attempt, and its jitter subtracts up to half. */
  private static final long BASE_RETRY_DELAY_MS = 500;
  private static final long MAX_RETRY_DELAY_MS = 3_600_000;

  private final JobState first;
  private final long leaseMs;
  private final boolean hasTimeout;

  /** @param isEnqueued whether its history begins with the call that made it */
  JobRules(boolean isEnqueued, long usedMax, long leaseMs, boolean hasTimeout) {
    JobState queued = JobState.queued(usedMax);
    this.first = isEnqueued ? queued.ended(Phase.ABSENT) : queued;
    this.leaseMs = leaseMs;
    this.hasTimeout = hasTimeout;
  }

  @Override
  public JobState first() {
    return first;
  }

  @Override
  public Stream<JobState> after(JobState before, Call call) {
    if (before.is(Phase.REMOVED) || call.saysRemoved()) {
      return before.is(Phase.REMOVED) && call.saysRemoved() ? Stream.of(before) : Stream.empty();
    }
    return switch (call.action()) {
      case ENQUEUE -> before.is(Phase.ABSENT) ? Stream.of(JobState.queued(before.usedMax())) : Stream.empty();
      case CLAIM -> byItself(before, call).flatMap(state -> claimed(state, call));
      case GET -> call.isRefused() ? Stream.empty() : byItself(before, call).filter(state -> !call.isOk() || agrees(state, call));
      case REMOVE -> byItself(before, call).filter(state -> state.hasEnded() && agrees(state, call)).map(state -> state.ended(Phase.REMOVED));
      // A refusal changes nothing, and is only right where the call could not be applied.
      default -> byItself(before, call).flatMap(state -> !call.isRefused() ? applied(state, call)
          : applied(state, call.unanswered()).findAny().isEmpty() ? Stream.of(state) : Stream.empty());
    };
  }

  @Override
  public boolean isTooLate(JobState now, Call call) {
    return call.token() != null && (call.action() == Call.Action.CLAIM ? call.token() <= now.attempts() : call.token() < now.attempts());
  }

  private Stream<JobState> claimed(JobState before, Call call) {
    boolean isFirstAfterFailover = call.token() > before.attempts() && call.token() % HistoryCheck.FAILOVER_STEP == 1;
    if (call.token() != before.attempts() + 1 && !isFirstAfterFailover) {
      return Stream.empty();
    }
    if (!call.isOk()) {
      return before.canBeClaimedAt(Long.MAX_VALUE) ? Stream.of(before.claimed(call.token(), null, before.freeAtMs(), 0)) : Stream.empty();
    }
    long untilMs = call.toldMs("lease_expires_at");
    return before.canBeClaimedAt(untilMs == 0 ? Long.MAX_VALUE : untilMs - leaseMs)
        ? Stream.of(before.claimed(call.token(), call.by(), untilMs, call.deadlineMs())).filter(JobState::isWithinDeadline) : Stream.empty();
  }

  /** What a call does that is applied; nothing where it cannot be. */
  private static Stream<JobState> applied(JobState before, Call call) {
    boolean held = before.isHeldBy(call);
    boolean live = before.is(Phase.QUEUED) || before.is(Phase.CLAIMED);
    return switch (call.action()) {
      case HEARTBEAT -> held ? Stream.of(call.isOk() ? before.until(call.toldMs("lease_expires_at")) : before).filter(JobState::isWithinDeadline)
          : Stream.empty();
      case APPEND_LOG, APPEND_ARTIFACT, SAVE_STEP, FIND_STEP, WAIT -> held ? Stream.of(before) : Stream.empty();
      case SIGNAL -> live ? Stream.of(before) : Stream.empty();
      case RERUN -> before.hasEnded() ? Stream.of(before) : Stream.empty();
      case COMPLETE -> held ? Stream.of(before.succeeded(call)) : before.wasEndedBy(call) ? Stream.of(before) : Stream.empty();
      case FAIL -> held ? failed(before, call) : Stream.empty();
      case RELEASE -> held ? Stream.of(before.queuedAgain(before.used() - 1, before.usedMax(), SignalRules.sleepsUntilMs(call))) : Stream.empty();
      case CANCEL -> live ? Stream.of(before.ended(Phase.CANCELLED)) : before.is(Phase.CANCELLED) ? Stream.of(before) : Stream.empty();
      case RETRY -> before.is(Phase.DEAD) || before.is(Phase.CANCELLED)
          ? Stream.of(before.queuedAgain(before.used(), Math.max(before.usedMax(), before.used() + 1), 0)) : Stream.empty();
      default -> throw new IllegalArgumentException(call.toString());
    };
  }

  private static Stream<JobState> failed(JobState before, Call call) {
    boolean dies = TERMINAL.equals(call.said()) || before.used() >= before.usedMax();
    if (call.isOk() && dies != "dead".equals(call.told("state"))) {
      return Stream.empty();
    }
    return Stream.of(dies ? before.until(0).ended(Phase.DEAD)
        : before.queuedAgain(before.used(), before.usedMax(), call.isOk() ? call.toldMs("run_at") : 0));
  }

  /** The states that the job can reach without a call, before this call ends: unchanged, dead after its last lease expired, or timed out. */
  private Stream<JobState> byItself(JobState state, Call call) {
    Stream.Builder<JobState> states = Stream.<JobState>builder().add(state);
    if (state.is(Phase.CLAIMED) && state.used() >= state.usedMax() && state.canExpire()) {
      states.add(state.ended(Phase.DEAD));
    }
    if (state.is(Phase.CLAIMED) && hasTimeout && state.deadlineMs() <= TimeUnit.NANOSECONDS.toMillis(call.endedNanos()) + HistoryCheck.CLOCK_MS) {
      states.add(state.timedOut((long) Math.min(BASE_RETRY_DELAY_MS * Math.pow(2, state.used()), MAX_RETRY_DELAY_MS) / 2));
    }
    return states.build();
  }

  private static boolean agrees(JobState state, Call call) {
    if (!state.phase().name().toLowerCase(Locale.ROOT).equals(call.told("state")) || state.attempts() != call.toldNumber("attempts")) {
      return false;
    }
    if (call.told().has("attempts_used") && state.used() != call.toldNumber("attempts_used")) {
      return false;
    }
    if (JobState.TIMEOUT.equals(state.result())) {
      return call.showsTimeout() && call.toldMs(state.is(Phase.DEAD) ? "finished_at" : "run_at") >= state.freeAtMs();
    }
    return switch (state.phase()) {
      case SUCCEEDED -> state.result().equals(call.told("outcome") + " " + call.told("attestation_digest"));
      case DEAD -> call.toldMs("finished_at") >= state.freeAtMs();
      default -> true;
    };
  }
}
