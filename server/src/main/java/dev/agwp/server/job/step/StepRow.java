package dev.agwp.server.job.step;

import dev.agwp.server.http.message.JsonObject;
import dev.agwp.server.http.message.Timestamps;
import dev.agwp.server.job.store.HolderCall;
import dev.agwp.server.message.Step;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.ErrorCode;
import jakarta.annotation.Nullable;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/**
 * A row of the table job_step.
 *
 * @param number the step's place in its job, from 1
 * @param children how many children the step has
 * @param releasedAttempts the fencing token of the last claim that was released to wait in this step
 * @param wakeAt null unless the step sleeps or waits for a signal
 * @param signal the state of a wait for a signal, or null
 */
public record StepRow(long jobSeq, String name, int number, int revision, @Nullable String value, int children, boolean waits, long attempts,
    String holder, long savedAt, @Nullable Long releasedAttempts, @Nullable String releasedBy, @Nullable Long wakeAt, @Nullable String signal,
    @Nullable String signalledBy) {
  static final String WAITING = "waiting";
  static final String RECEIVED = "received";
  static final String TIMED_OUT = "timed_out";
  private static final int CHILD_ID_BYTES = 40;

  static long bytes(@Nullable String value) {
    return value == null ? 0 : value.getBytes(StandardCharsets.UTF_8).length;
  }

  /** Returns the approximate size of the step's message. */
  long messageBytes() {
    return bytes(value) + (long) children * CHILD_ID_BYTES;
  }

  /** Returns the error for a call that uses this step's name for another kind of step. */
  ApiException nameInUse() {
    String kind = wakeAt == null ? "an ordinary step" : signal == null ? "a sleep" : "a wait for a signal";
    return new ApiException(ErrorCode.INVALID_ARGUMENT, "name " + name + " is that of " + kind + " of this job; use another name").at("name");
  }

  boolean hasReleased(HolderCall call) {
    return Objects.equals(releasedAttempts, call.token().attempts()) && call.holder().name().equals(releasedBy);
  }

  Step toMessage(StepMapper mapper) {
    return new Step().name(name).revision(revision).value(JsonObject.read(value)).children(children == 0 ? null : mapper.childIds(this))
        .wait(waits).attempts(attempts).holder(holder).savedAt(Timestamps.ofMillis(savedAt))
        .wakeAt(Timestamps.ofMillis(wakeAt)).signal(signal).signalledBy(signalledBy);
  }
}
