package dev.agwp.checks.decision;

import static dev.agwp.checks.decision.CheckStatus.CANCELLED;
import static dev.agwp.checks.decision.CheckStatus.DEAD;
import static dev.agwp.checks.decision.CheckStatus.FAILED;
import static dev.agwp.checks.decision.CheckStatus.NOT_STARTED;
import static dev.agwp.checks.decision.CheckStatus.PASSED;
import static dev.agwp.checks.decision.CheckStatus.QUEUED;
import static dev.agwp.checks.decision.CheckStatus.RETRYING;
import static dev.agwp.checks.decision.CheckStatus.RUNNING;
import static dev.agwp.checks.decision.CheckStatus.SKIPPED;
import static dev.agwp.checks.decision.CheckStatus.WAITING;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.agwp.checks.file.Check;
import dev.agwp.checks.run.SetupFailure;
import dev.agwp.checks.run.TestSummary;
import dev.agwp.spec.text.DisplayText;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A check and its newest job at one moment.
 *
 * @param job a missing node if the check has not been enqueued; the job of another commit if its result is reused
 * @param blockers for a waiting check, its unfinished dependencies; for a skipped check, the checks whose failure caused the skip
 * @param duration of the current or final attempt
 */
public record CheckState(Check check, JsonNode job, CheckStatus status, List<String> blockers, Optional<Duration> duration) {
  /**
   * Returns the state of each check.
   *
   * @param checks in dependency order
   * @param jobs by the name of the check
   * @param now by the server's clock
   */
  static List<CheckState> of(List<Check> checks, Map<String, JsonNode> jobs, Instant now) {
    Map<String, CheckState> states = new LinkedHashMap<>();
    for (Check check : checks) {
      List<CheckState> dependencies = check.after().stream().map(states::get).toList();
      states.put(check.name(), of(check, jobs.getOrDefault(check.name(), MissingNode.getInstance()), dependencies, now));
    }
    return List.copyOf(states.values());
  }

  private static CheckState of(Check check, JsonNode job, List<CheckState> dependencies, Instant now) {
    List<CheckState> notPassed = dependencies.stream().filter(each -> each.status.isFinal() && each.status != PASSED).toList();
    boolean blocked = notPassed.stream().anyMatch(dependency -> !runsAfterFailure(check) || dependency.isKeptBlocked());
    CheckStatus status = switch (job.path("state").asText()) {
      case "" ->
          blocked ? SKIPPED : dependencies.stream().anyMatch(each -> !each.status.isFinal() && each.status != NOT_STARTED) ? WAITING : NOT_STARTED;
      case "succeeded" -> job.path("outcome").asText().equals("passed") ? PASSED : FAILED;
      case "dead" -> DEAD;
      case "cancelled" -> job.at("/last_error/reason").asText().equals("dependency_failed") ? SKIPPED : CANCELLED;
      case "claimed" -> RUNNING;
      default -> blocked ? SKIPPED
          : job.path("attempts").asLong() > 0 ? RETRYING : dependencies.stream().allMatch(each -> each.status.isFinal()) ? QUEUED : WAITING;
    };
    Stream<String> blockers = switch (status) {
      case SKIPPED -> notPassed.stream().flatMap(each -> each.status == SKIPPED ? each.blockers.stream() : Stream.of(each.name()));
      case WAITING -> dependencies.stream().filter(each -> !each.status.isFinal()).map(CheckState::name);
      default -> Stream.empty();
    };
    return new CheckState(check, job, status, blockers.distinct().toList(), duration(job, now));
  }

  private static boolean runsAfterFailure(Check check) {
    return check.fields().path("on_dependency_failure").asText().equals("run");
  }

  /** Whether the job stays queued after its dependency failed, so that even a cleanup job behind it cannot run. */
  private boolean isKeptBlocked() {
    return status == SKIPPED && !hasFinishedJob() && check.fields().path("on_dependency_failure").asText().matches("run|keep");
  }

  private static Optional<Duration> duration(JsonNode job, Instant now) {
    if (!job.hasNonNull("claimed_at") || job.path("state").asText().equals("queued")) {
      return Optional.empty();
    }
    Instant start = Instant.parse(job.get("claimed_at").asText());
    Instant end = job.hasNonNull("finished_at") ? Instant.parse(job.get("finished_at").asText()) : now;
    // The server's Date header has whole seconds, so it can precede the claim.
    return Optional.of(end.isBefore(start) ? Duration.ZERO : Duration.between(start, end));
  }

  public String name() {
    return check.name();
  }

  public String jobId() {
    return job.path("job_id").asText();
  }

  /** Returns whether the job is dead because no worker could start the {@code run} check, which says nothing about the commit. */
  public boolean neverRan() {
    return status == DEAD && check.isRun() && SetupFailure.isReason(job.at("/last_error/reason").asText());
  }

  public Optional<TestSummary> tests() {
    return TestSummary.inResult(job.path("result"));
  }

  public boolean hasJob() {
    return !job.isMissingNode();
  }

  public boolean hasFinishedJob() {
    return job.hasNonNull("finished_at");
  }

  /** Returns one printable line that explains the status, or the empty string. */
  public String details() {
    JsonNode error = job.path("last_error");
    String lastError = error.path("reason").asText() + (error.hasNonNull("message") ? ": " + error.get("message").asText() : "");
    String details = switch (status) {
      case WAITING -> "for " + String.join(", ", blockers);
      case QUEUED -> "in " + check.queue();
      case RUNNING -> "on " + job.path("claimed_by").asText() + (job.path("attempts").asLong() > 1 ? ", attempt " + job.path("attempts") : "");
      case RETRYING, DEAD -> lastError;
      case SKIPPED -> "because " + (blockers.isEmpty() ? "a dependency" : String.join(", ", blockers)) + " did not pass";
      case PASSED -> tests().map(TestSummary::headline).orElse("");
      case FAILED -> check.isRun() ? failure(job.path("result")) + lostServices(job.path("result")) : "";
      case NOT_STARTED, CANCELLED -> "";
    };
    return String.format(Locale.ROOT, "%.200s", DisplayText.printable(details).strip());
  }

  private static String lostServices(JsonNode result) {
    List<String> names = result.path("lost_services").valueStream().map(JsonNode::asText).toList();
    return names.isEmpty() ? "" : (names.size() == 1 ? "; service " : "; services ") + String.join(", ", names) + " stopped";
  }

  private String failure(JsonNode result) {
    if (result.path("timed_out").asBoolean()) {
      return "timed out";
    }
    return tests().filter(tests -> tests.failed() > 0).map(TestSummary::headline)
        .orElse(result.has("problem") ? result.get("problem").asText() : result.has("exit_code") ? "exit status " + result.get("exit_code") : "");
  }

  /** Returns the duration as in {@code 4.2s} or {@code 3m07s}, or the empty string. */
  public String durationText() {
    return duration.map(time -> {
      if (time.toMinutes() > 0) {
        return String.format(Locale.ROOT, "%dm%02ds", time.toMinutes(), time.toSecondsPart());
      }
      return status.isFinal() ? String.format(Locale.ROOT, "%.1fs", time.toMillis() / 1000.0) : time.toSeconds() + "s";
    }).orElse("");
  }
}
