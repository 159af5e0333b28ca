package dev.agwp.compat.faults.history;

import java.util.Objects;

/**
 * How a job stands, as far as answers tell.
 *
 * @param attempts the number of its last claim
 * @param used the attempts that count, of {@code usedMax}
 * @param holder null when the claim's answer was lost
 * @param freeAtMs before that the database gives it to nobody: the end of its lease or its delay; 0 when that was not told
 * @param deadlineMs when the current attempt times out; 0 without a timeout, or if the claim's response was lost
 * @param result of a completion: outcome and digest; {@link #TIMEOUT} directly after a timeout
 */
record JobState(Phase phase, long attempts, long used, long usedMax, String holder, long freeAtMs, long deadlineMs, String result) {
  static final String TIMEOUT = "timeout";

  enum Phase {
    ABSENT, QUEUED, CLAIMED, SUCCEEDED, DEAD, CANCELLED, REMOVED
  }

  static JobState queued(long usedMax) {
    return new JobState(Phase.QUEUED, 0, 0, usedMax, null, 0, 0, null);
  }

  boolean is(Phase one) {
    return phase == one;
  }

  boolean hasEnded() {
    return is(Phase.SUCCEEDED) || is(Phase.DEAD) || is(Phase.CANCELLED);
  }

  boolean isHeldBy(Call call) {
    return is(Phase.CLAIMED) && Objects.equals(call.token(), attempts) && (holder == null || holder.equals(call.by()));
  }

  boolean canBeClaimedAt(long nowMs) {
    return (is(Phase.QUEUED) || is(Phase.CLAIMED) && used < usedMax && canExpire()) && nowMs >= freeAtMs;
  }

  /** A lease that reaches the deadline ends with a timeout instead. */
  boolean canExpire() {
    return deadlineMs == 0 || freeAtMs < deadlineMs;
  }

  boolean isWithinDeadline() {
    return deadlineMs == 0 || freeAtMs <= deadlineMs;
  }

  /** @param delayMs the shortest delay before a retry */
  JobState timedOut(long delayMs) {
    long endedAtMs = Math.max(freeAtMs, deadlineMs);
    return used >= usedMax ? new JobState(Phase.DEAD, attempts, used, usedMax, null, endedAtMs, 0, TIMEOUT)
        : new JobState(Phase.QUEUED, attempts, used, usedMax, null, endedAtMs + delayMs, 0, TIMEOUT);
  }

  JobState claimed(long token, String by, long untilMs, long newDeadlineMs) {
    return new JobState(Phase.CLAIMED, token, used + 1, usedMax, by, untilMs, newDeadlineMs, null);
  }

  JobState until(long untilMs) {
    return new JobState(phase, attempts, used, usedMax, holder, untilMs, deadlineMs, result);
  }

  JobState succeeded(Call call) {
    return new JobState(Phase.SUCCEEDED, attempts, used, usedMax, call.by(), 0, 0, call.said());
  }

  /** Whether the call is the one that ended the job, told again. */
  boolean wasEndedBy(Call call) {
    return is(Phase.SUCCEEDED) && Objects.equals(call.token(), attempts) && call.by().equals(holder) && call.said().equals(result);
  }

  JobState ended(Phase how) {
    return new JobState(how, attempts, used, usedMax, null, freeAtMs, 0, null);
  }

  JobState queuedAgain(long usedNow, long usedMaxNow, long fromMs) {
    return new JobState(Phase.QUEUED, attempts, usedNow, usedMaxNow, null, fromMs, 0, null);
  }
}
