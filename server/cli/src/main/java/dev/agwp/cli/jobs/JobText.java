package dev.agwp.cli.jobs;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.output.Table;
import dev.agwp.spec.text.DisplayText;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Formats the fields of a job for text output. A value that the job does not have is the empty string. */
public final class JobText {
  private static final int MAX_PREVIEW_WIDTH = 40;

  private JobText() {}

  /** Returns the outcome of a succeeded job, because "succeeded" is misleading for a check that failed. */
  public static String state(JsonNode job) {
    return job.path(job.hasNonNull("outcome") ? "outcome" : "state").asText();
  }

  static String tries(JsonNode job) {
    return job.path("attempts_used").asText() + "/" + job.path("max_attempts").asText();
  }

  /** Returns the name, or the type and a preview of the payload if the job has no name. */
  public static String name(JsonNode job) {
    JsonNode payload = job.path("payload");
    String preview = payload.isEmpty() ? "" : Table.startOf(payload.toString(), MAX_PREVIEW_WIDTH);
    return job.path("name").asText((job.path("type").asText() + " " + preview).strip());
  }

  static String labels(JsonNode job) {
    return Server.items(job, "labels").map(JsonNode::asText).collect(Collectors.joining(","));
  }

  /** Returns how long the current or final attempt has run. A queued or cancelled job does not record when its last attempt ended. */
  static String duration(JsonNode job, Instant now) {
    if (!job.hasNonNull("claimed_at") || !job.path("state").asText().matches("claimed|succeeded|dead")) {
      return "";
    }
    Instant end = job.hasNonNull("finished_at") ? time(job, "finished_at") : now;
    // The server's Date header has whole seconds, so it can precede the claim.
    long seconds = Math.max(0, Duration.between(time(job, "claimed_at"), end).toSeconds());
    if (seconds < 60) {
      return seconds + "s";
    }
    return seconds < 3600 ? String.format(Locale.ROOT, "%dm%02ds", seconds / 60, seconds % 60)
        : String.format(Locale.ROOT, "%dh%02dm", seconds / 3600, seconds / 60 % 60);
  }

  /** Returns the progress, summary or error, whichever matters in the job's state. */
  static String details(JsonNode job, Server server) {
    return details(job, server, UnaryOperator.identity());
  }

  /** @param shorten is applied to the error message, which is often the output of a command */
  static String details(JsonNode job, Server server, UnaryOperator<String> shorten) {
    String error = error(job.path("last_error"), shorten);
    return switch (job.path("state").asText()) {
      case "claimed" -> "active " + age(job, "updated_at", server.now()) + " ago" + (job.has("progress") ? ", " + job.path("progress") + "%" : "")
          + (job.has("status_message") ? ", " + job.path("status_message").asText() : "");
      case "succeeded" -> job.path("summary").asText().strip();
      case "queued" -> isDelayed(job, server) ? "due in " + age(job, "run_at", server.now()) + (error.isEmpty() ? "" : ", after " + error) : error;
      default -> error;
    };
  }

  /** The server's time is rounded down to a second, so it can precede the {@code run_at} of a job that was due when it was last updated. */
  private static boolean isDelayed(JsonNode job, Server server) {
    Instant runAt = time(job, "run_at");
    return runAt.isAfter(server.now()) && runAt.isAfter(time(job, "updated_at"));
  }

  /** Returns the job's {@code waiting_for}, with an explanation where the value needs one. */
  static String waitingFor(JsonNode job, Server server) {
    String reason = job.path("waiting_for").asText();
    return reason + switch (reason) {
      case "children" -> " (not all have finished; see " + server.program() + " jobs list --parent " + job.path("job_id").asText() + ")";
      case "rate_limit_per_key" -> " (its concurrency_key has reached the queue's rate limit per key)";
      default -> "";
    };
  }

  /** Formats a Step without its name. */
  static String step(JsonNode step) {
    int children = step.path("children").size();
    return "revision " + step.path("revision").asLong() + ", saved by " + step.path("holder").asText() + " at " + step.path("saved_at").asText()
        + (children == 0 ? "" : ", " + children + (children == 1 ? " child" : " children")) + (step.has("value") ? ": " + step.path("value") : "");
  }

  /** Formats a JobError. */
  static String error(JsonNode error) {
    return error(error, UnaryOperator.identity());
  }

  private static String error(JsonNode error, UnaryOperator<String> shorten) {
    return error.path("reason").asText() + (error.has("message") ? ": " + shorten.apply(error.path("message").asText()) : "");
  }

  static String age(JsonNode job, String field, Instant now) {
    return DisplayText.age(time(job, field), now);
  }

  private static Instant time(JsonNode job, String field) {
    return Instant.parse(job.path(field).asText());
  }
}
