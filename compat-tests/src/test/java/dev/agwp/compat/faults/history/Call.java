package dev.agwp.compat.faults.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import java.time.Instant;
import java.util.Objects;
import java.util.Set;

/**
 * One call as its client saw it; a line of a history file.
 *
 * @param subject the job, or the repo of a lease; null for a claim that may have taken any job
 * @param by the name of the worker or the holder
 * @param token that was sent, or given
 * @param requestId null for none
 * @param said what decides what the call does, such as the outcome and the digest of a completion; null for nothing
 * @param beganNanos and endedNanos by {@link History#nowNanos}; what is unknown has no end, since it may still be applied
 * @param told the answer, or the problem
 */
public record Call(String subject, Action action, String by, Long token, String requestId, String said, long beganNanos, long endedNanos,
    Answer answer, JsonNode told) {
  public static final long NEVER = Long.MAX_VALUE;
  /** The codes that come with 5xx. */
  private static final Set<String> NOBODY_KNOWS = Set.of("unavailable", "internal");

  public enum Action {
    ENQUEUE, CLAIM, HEARTBEAT, COMPLETE, FAIL, RELEASE, CANCEL, RETRY, GET, APPEND_LOG, READ_LOG, APPEND_ARTIFACT, READ_ARTIFACT, RERUN, SKIP,
    /** Calls of a holder on a step. {@link Call#said} is a {@link StepRequest}, or the name to find. */
    SAVE_STEP, FIND_STEP,
    /** A holder's sleep or wait for a signal. {@link Call#said} is a {@link WaitRequest}. */
    WAIT,
    /** {@link Call#said} is a {@link SignalRequest}. */
    SIGNAL,
    /** A further enqueue with the request ID of an earlier one. It has no subject, because it changes no job. */
    RESEND,
    /** What retention does, as the archive tells of it. */
    REMOVE, ACQUIRE, RENEW, GIVE_BACK, INTEGRATE;

    public boolean isOfJob() {
      return compareTo(ACQUIRE) < 0;
    }
  }

  public enum Answer {
    /** Answered with 2xx. */
    OK,
    /** Answered that nothing was changed. */
    REFUSED,
    /** No answer, or 5xx. */
    UNKNOWN
  }

  public boolean isOk() {
    return answer == Answer.OK;
  }

  public boolean isRefused() {
    return answer == Answer.REFUSED;
  }

  /** Whether it was a caller's, and done or refused. */
  public boolean wasAnswered() {
    return answer != Answer.UNKNOWN && action != Action.REMOVE && !LogRules.ARCHIVE.equals(by);
  }

  /** The answer to a call that has to succeed. */
  public JsonNode orThrow() {
    if (!isOk()) {
      throw new IllegalStateException("a call was " + answer + ": " + told);
    }
    return told;
  }

  /** Whether it was refused because its job is no longer kept. */
  public boolean saysRemoved() {
    return isRefused() && "removed".equals(told("reason"));
  }

  /** Whether the server could not do it, and does not say that it may have been applied: then it has not, now or later. */
  public boolean saysNothingWasDone() {
    return answer == Answer.UNKNOWN && "unavailable".equals(told("code")) && !told("detail").contains("may have been applied");
  }

  /** Whether it asks for the same as another of which nobody knows either. */
  boolean isLike(Call other) {
    return answer == other.answer && action == other.action && Objects.equals(by, other.by) && Objects.equals(token, other.token)
        && Objects.equals(requestId, other.requestId) && Objects.equals(said, other.said);
  }

  public String told(String field) {
    return told.path(field).asText(null);
  }

  public long toldNumber(String field) {
    return told.path(field).asLong();
  }

  /** A time of the answer, by the database's clock; 0 when it was not told. */
  public long toldMs(String field) {
    return told.has(field) ? Instant.parse(told.get(field).asText()).toEpochMilli() : 0;
  }

  /** The deadline of the attempt of the job in the response; 0 if the job has no timeout. */
  long deadlineMs() {
    return told.has("timeout_seconds") ? toldMs("claimed_at") + toldNumber("timeout_seconds") * 1_000 : 0;
  }

  /** Whether the last failed attempt of the job in the response timed out. */
  boolean showsTimeout() {
    return told.at("/last_error/reason").asText().equals(JobState.TIMEOUT);
  }

  public Call of(String otherSubject, Action otherAction, Long otherToken, JsonNode otherTold) {
    return new Call(otherSubject, otherAction, by, otherToken, requestId, said, beganNanos, endedNanos, answer,
        otherTold == null ? NullNode.instance : otherTold);
  }

  /** What was asked, with what became of this request. */
  public Call of(Call asked) {
    return new Call(asked.subject, asked.action, asked.by, asked.token, null, asked.said, beganNanos, endedNanos, answer, told);
  }

  /** What became of one of the calls that went together in this request: of each by itself where there is a result for each. */
  public Call of(Call asked, int place) {
    JsonNode result = told.path("results").path(place);
    JsonNode itsTold = !isOk() ? told : result.has("job") ? result.get("job") : result.path("error");
    boolean nobodyKnows = answer == Answer.UNKNOWN || isOk() && NOBODY_KNOWS.contains(itsTold.path("code").asText());
    return new Call(asked.subject, asked.action, asked.by, asked.token, null, asked.said, beganNanos, nobodyKnows ? NEVER : endedNanos,
        nobodyKnows ? Answer.UNKNOWN : result.has("job") ? Answer.OK : Answer.REFUSED, itsTold);
  }

  Call unanswered() {
    return new Call(subject, action, by, token, requestId, said, beganNanos, endedNanos, Answer.UNKNOWN, told);
  }

  /** The same, first asked at another time. */
  public Call since(long firstBeganNanos) {
    return new Call(subject, action, by, token, requestId, said, firstBeganNanos, endedNanos, answer, told);
  }
}
