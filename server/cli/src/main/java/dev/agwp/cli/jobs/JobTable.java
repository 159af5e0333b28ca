package dev.agwp.cli.jobs;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.checks.run.TestSummary;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.output.Table;
import java.time.Instant;
import java.util.List;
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

  static Table of(List<JsonNode> jobs, Server server) {
    Table table = new Table("JOB", "STATE", "QUEUE", "NAME", "AGE", "DURATION", "TRIES", "HOLDER", "LABELS", "COMMIT", "DETAILS")
        .omitIfEmpty("COMMIT").shortenIds("JOB").truncate("DETAILS", 60).hide("LABELS").hide("HOLDER").truncate("NAME", 24).truncate("DETAILS", 36)
        .hide("TRIES").hide("DURATION").truncate("NAME", 16).truncate("DETAILS", 28).hide("QUEUE").hide("COMMIT").hide("AGE").truncate("NAME", 10)
        .truncate("DETAILS", 10);
    Instant now = server.now();
    for (JsonNode job : jobs) {
      Optional<String> failedTests = failedTests(job);
      boolean showsOutput = failedTests.isEmpty() && job.path("state").asText().equals("succeeded");
      String details = showsOutput ? endOf(job.path("summary").asText())
          : Table.startOf(failedTests.orElseGet(() -> JobText.details(job, server, JobTable::endOf)), 2 * MAX_DETAILS_WIDTH);
      table.row(job.path("job_id").asText(), JobText.state(job), job.path("queue").asText(), JobText.name(job), JobText.age(job, "created_at", now),
          JobText.duration(job, now), JobText.tries(job), job.path("claimed_by").asText(), JobText.labels(job), commit(job), details);
      // A summary of one line is a sentence, whose start matters most.
      if (showsOutput && (job.path("summary").asText().strip().lines().count() > 1 || details.startsWith(Table.ELLIPSIS))) {
        table.keepEndOfLastCell();
      }
    }
    return table;
  }

  /** The names come first, so that a narrow terminal still shows them. */
  private static Optional<String> failedTests(JsonNode job) {
    return TestSummary.inResult(job.path("result")).filter(tests -> tests.failed() > 0).map(tests -> tests.failures().isEmpty() ? tests.headline()
        : tests.failures().stream().map(TestSummary.Failure::name).collect(Collectors.joining(", ")) + " (" + tests.headline() + ")");
  }

  private static String endOf(String output) {
    String text = EXIT_NOTICE.matcher(LogPrinter.plainText(output).strip()).replaceFirst("");
    return Table.endOf(text.strip().replaceAll("\\s+", " "), MAX_DETAILS_WIDTH);
  }

  private static String commit(JsonNode job) {
    String subject = job.path("subject").asText();
    return subject.startsWith(COMMIT_SUBJECT) ? "%.8s".formatted(subject.substring(COMMIT_SUBJECT.length())) : "";
  }
}
