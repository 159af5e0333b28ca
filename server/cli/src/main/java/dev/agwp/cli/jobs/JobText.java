package dev.agwp.cli.jobs;

import dev.agwp.cli.client.Json;
import dev.agwp.cli.output.Table;
import dev.agwp.sdk.JobState;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.model.JobError;
import dev.agwp.spec.text.DisplayText;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;

/** Formats the fields of a job for text output. A value that the job does not have is the empty string. */
public final class JobText {
  private static final int MAX_PREVIEW_WIDTH = 40;

  private JobText() {}

  /** Returns the outcome of a succeeded job, because "succeeded" is misleading for a check that failed. */
  public static String state(Job job) {
    return Objects.requireNonNullElse(job.getOutcome(), job.getState());
  }

  /** Returns the name, or the type and a preview of the payload if the job has no name. */
  public static String name(Job job) {
    if (job.getName() != null) {
      return job.getName();
    }
    Map<String, Object> payload = job.getPayload();
    String preview = payload == null || payload.isEmpty() ? "" : Table.startOf(Json.tree(payload).toString(), MAX_PREVIEW_WIDTH);
    return (Objects.toString(job.getType(), "") + " " + preview).strip();
  }

  /**
   * Returns the progress, summary or error, whichever matters in the job's state.
   *
   * @param shorten is applied to the error message, which is often the output of a command
   */
  static String details(Job job, Instant now, UnaryOperator<String> shorten) {
    String error = job.getLastError() == null || hasOutdatedError(job) ? "" : error(job.getLastError(), shorten);
    return switch (job.getState()) {
      case JobState.CLAIMED -> "active " + DisplayText.age(job.getUpdatedAt().toInstant(), now) + " ago"
          + (job.getProgress() == null ? "" : ", " + job.getProgress() + "%") + (job.getStatusMessage() == null ? "" : ", " + job.getStatusMessage());
      case JobState.SUCCEEDED -> summary(job);
      case JobState.QUEUED ->
          isDelayed(job, now) ? "due in " + DisplayText.age(job.getRunAt().toInstant(), now) + (error.isEmpty() ? "" : ", after " + error) : error;
      default -> error;
    };
  }

  /** Whether a queued job has run since its last error and has released that claim, for example to sleep. */
  static boolean hasOutdatedError(Job job) {
    return job.getState().equals(JobState.QUEUED) && job.getLastError() != null && job.getClaimedAt() != null
        && job.getLastError().getAt().isBefore(job.getClaimedAt());
  }

  /** The server's time is rounded down to a second, so it can precede the {@code run_at} of a job that was due when it was last updated. */
  private static boolean isDelayed(Job job, Instant now) {
    return job.getRunAt().toInstant().isAfter(now) && job.getRunAt().isAfter(job.getUpdatedAt());
  }

  static String summary(Job job) {
    return Objects.toString(job.getSummary(), "").strip();
  }

  static String error(JobError error, UnaryOperator<String> shorten) {
    return error.getReason() + (error.getMessage() == null ? "" : ": " + shorten.apply(error.getMessage()));
  }
}
