package dev.agwp.cli.jobs;

import dev.agwp.cli.client.Json;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.model.Signal;
import dev.agwp.sdk.model.Step;
import java.time.Instant;
import java.time.OffsetDateTime;

/** Describes the steps and signals of a job for {@code jobs show}. */
final class StepText {
  private StepText() {}

  static String describe(Step step, Job job, Instant now) {
    String value = step.getValue() == null ? "" : ": " + Json.tree(step.getValue());
    if (step.getWakeAt() != null) {
      return waitState(step, step.getWakeAt(), job, now) + value;
    }
    int children = step.getChildren() == null ? 0 : step.getChildren().size();
    return "revision " + step.getRevision() + ", saved by " + step.getHolder() + " at " + Json.timestamp(step.getSavedAt())
        + (children == 0 ? "" : ", " + children + (children == 1 ? " child" : " children")) + value;
  }

  static String describePending(Signal signal, Job job) {
    return (job.getFinishedAt() == null ? "pending" : "not received") + ", sent by " + signal.getPrincipal() + " at "
        + Json.timestamp(signal.getSentAt());
  }

  private static String waitState(Step step, OffsetDateTime wakeAt, Job job, Instant now) {
    if ("received".equals(step.getSignal())) {
      return "signal received from " + step.getSignalledBy();
    }
    boolean isSleep = step.getSignal() == null;
    String time = Json.timestamp(wakeAt);
    // The server's time has whole seconds, so it can precede the job's last change.
    boolean isOver = !wakeAt.isAfter(job.getUpdatedAt()) || (job.getFinishedAt() == null && !wakeAt.toInstant().isAfter(now));
    // A wait that has timed out stays "waiting" until the handler resumes.
    if (isOver || "timed_out".equals(step.getSignal())) {
      return (isSleep ? "slept until " : "signal timed out at ") + time;
    }
    if (job.getFinishedAt() != null) {
      return isSleep ? "sleep interrupted" : "signal not received";
    }
    return (isSleep ? "sleeping until " : "waiting for the signal until ") + time;
  }
}
