package dev.agwp.cli.jobs;

import dev.agwp.checks.run.TestSummary;
import dev.agwp.cli.client.Json;
import dev.agwp.cli.output.Table;
import dev.agwp.sdk.JobState;
import dev.agwp.sdk.model.Job;
import dev.agwp.spec.text.DisplayText;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The table of {@code jobs list}. */
final class JobTable {
  private static final int MAX_DETAILS_WIDTH = 100;
  private static final String COMMIT_SUBJECT = "gitCommit:";
  /** ag-worker appends this to a check's output. In a narrow column, it would displace the error. */
  private static final Pattern EXIT_NOTICE = Pattern.compile("\\sThe script exited with status \\d+\\..*$");

  private JobTable() {}

  static Table of(List<Job> jobs, Instant now) {
    Table table = new Table("JOB", "STATE", "QUEUE", "NAME", "AGE", "DURATION", "TRIES", "HOLDER", "LABELS", "COMMIT", "DETAILS")
        .omitIfEmpty("COMMIT").shortenIds("JOB").truncate("DETAILS", 60).hide("LABELS").hide("HOLDER").truncate("NAME", 24).truncate("DETAILS", 36)
        .hide("TRIES").hide("DURATION").truncate("NAME", 16).truncate("DETAILS", 28).hide("QUEUE").hide("COMMIT").hide("AGE").truncate("NAME", 10)
        .truncate("DETAILS", 10);
    for (Job job : jobs) {
      Optional<String> failedTests = failedTests(job);
      boolean showsOutput = failedTests.isEmpty() && job.getState().equals(JobState.SUCCEEDED);
      String details = showsOutput ? endOf(JobText.summary(job))
          : Table.startOf(failedTests.orElseGet(() -> JobText.details(job, now, JobTable::endOf)), 2 * MAX_DETAILS_WIDTH);
      table.row(job.getJobId(), JobText.state(job), job.getQueue(), JobText.name(job), DisplayText.age(job.getCreatedAt().toInstant(), now),
          duration(job, now), job.getAttemptsUsed() + "/" + job.getMaxAttempts(), job.getClaimedBy(),
          job.getLabels() == null ? "" : String.join(",", job.getLabels()), commit(job), details);
      // A summary of one line is a sentence, whose start matters most.
      if (showsOutput && (JobText.summary(job).lines().count() > 1 || details.startsWith(Table.ELLIPSIS))) {
        table.keepEndOfLastCell();
      }
    }
    return table;
  }

  /** Returns how long the current or final attempt has run. A queued or cancelled job does not record when its last attempt ended. */
  private static String duration(Job job, Instant now) {
    if (job.getClaimedAt() == null || !List.of(JobState.CLAIMED, JobState.SUCCEEDED, JobState.DEAD).contains(job.getState())) {
      return "";
    }
    Instant end = job.getFinishedAt() == null ? now : job.getFinishedAt().toInstant();
    // The server's Date header has whole seconds, so it can precede the claim.
    long seconds = Math.max(0, Duration.between(job.getClaimedAt().toInstant(), end).toSeconds());
    if (seconds < 60) {
      return seconds + "s";
    }
    return seconds < 3600 ? String.format(Locale.ROOT, "%dm%02ds", seconds / 60, seconds % 60)
        : String.format(Locale.ROOT, "%dh%02dm", seconds / 3600, seconds / 60 % 60);
  }

  /** The names come first, so that a narrow terminal still shows them. */
  private static Optional<String> failedTests(Job job) {
    return Optional.ofNullable(job.getResult()).map(Json::tree).flatMap(TestSummary::inResult).filter(tests -> tests.failed() > 0)
        .map(tests -> tests.failures().isEmpty() ? tests.headline()
            : tests.failures().stream().map(TestSummary.Failure::name).collect(Collectors.joining(", ")) + " (" + tests.headline() + ")");
  }

  private static String endOf(String output) {
    String text = EXIT_NOTICE.matcher(LogPrinter.plainText(output).strip()).replaceFirst("");
    return Table.endOf(text.strip().replaceAll("\\s+", " "), MAX_DETAILS_WIDTH);
  }

  private static String commit(Job job) {
    String subject = Objects.toString(job.getSubject(), "");
    return subject.startsWith(COMMIT_SUBJECT) ? "%.8s".formatted(subject.substring(COMMIT_SUBJECT.length())) : "";
  }
}
