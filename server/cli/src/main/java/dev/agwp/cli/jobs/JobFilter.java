package dev.agwp.cli.jobs;

import dev.agwp.cli.client.Server;
import dev.agwp.cli.client.ShortIds;
import dev.agwp.sdk.JobState;
import dev.agwp.sdk.Queries.ListJobsQuery;
import dev.agwp.sdk.model.ChangeJobsRequest;
import dev.agwp.sdk.nullness.Nullable;
import dev.agwp.sdk.worker.DurationOption;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The filters that listings and bulk operations share. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
final class JobFilter {
  @Option(names = "--queue", paramLabel = "NAME", description = "Only jobs in this queue.")
  private @Nullable String queue;

  @Option(names = "--type", paramLabel = "TYPE", description = "Only jobs of this type.")
  private @Nullable String type;

  @Option(names = "--state", paramLabel = "STATE",
      description = "Only jobs in this state: queued, claimed, passed, failed, succeeded (passed or failed), dead or cancelled.")
  private @Nullable String state;

  @Option(names = "--label", paramLabel = "LABEL", description = "Only jobs with this label, for example pr=12. Repeatable.")
  private List<String> labels = List.of();

  @Option(names = "--commit", paramLabel = "COMMIT",
      description = "Only the checks of this gated commit: at least 4 hex digits, or a revision such as HEAD.")
  private @Nullable String commit;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(names = "--worker", paramLabel = "LABEL",
      description = "Only jobs that this worker holds, completed or left dead. The label is the part of the holder after the vertical bar.")
  private @Nullable String worker;

  @Option(names = "--outcome", paramLabel = "OUTCOME",
      description = "Only completed jobs with this outcome: passed or failed. Completed jobs cannot be changed.")
  private @Nullable String outcome;

  @Option(names = "--error", paramLabel = "REASON", description = "Only jobs whose last error has exactly this reason.")
  private @Nullable String error;

  @Option(names = "--text", paramLabel = "TEXT", description = "Only jobs whose summary or last error contains this text.")
  private @Nullable String text;

  @Option(names = "--older", paramLabel = "DURATION", converter = DurationOption.class,
      description = "Only jobs enqueued more than this long ago, for example 30m.")
  private @Nullable Duration older;

  @Option(names = "--newer", paramLabel = "DURATION", converter = DurationOption.class,
      description = "Only jobs enqueued within this period, for example 2h.")
  private @Nullable Duration newer;

  boolean isSpecified() {
    return !labels.isEmpty() || Stream.of(queue, state, type, commit, worker, outcome, error, text, older, newer).anyMatch(Objects::nonNull);
  }

  /** A script passes blank text if the variables in "$REASON $DETAIL" are unset. */
  boolean hasBlankText() {
    return text != null && text.isBlank();
  }

  /** Tables show the outcome as the state of a succeeded job, so --state accepts it too. */
  private boolean isStateAnOutcome() {
    return ("passed".equals(state) || "failed".equals(state)) && (outcome == null || outcome.equals(state));
  }

  /** Bulk operations have no such filter, because completed jobs cannot be changed. */
  @Nullable
  String outcome() {
    return isStateAnOutcome() ? state : outcome;
  }

  /** Returns a bulk operation with all filters except {@link #outcome()}. */
  ChangeJobsRequest request(Server server) {
    ChangeJobsRequest request = new ChangeJobsRequest().queue(queue).type(type).state(isStateAnOutcome() ? JobState.SUCCEEDED : state).worker(worker)
        .errorReason(error).text(text);
    if (older != null || newer != null) {
      // Ages count from the server's time, which the response to this cheap request provides.
      server.api().watchEvents();
      OffsetDateTime now = server.now().atOffset(ZoneOffset.UTC);
      request.createdBefore(older == null ? null : now.minus(older)).createdAfter(newer == null ? null : now.minus(newer));
    }
    labels.forEach(request::addLabelsItem);
    return commit == null ? request : request.addLabelsItem("commit=" + ShortIds.commit(server, commit, command));
  }

  ListJobsQuery query(Server server) {
    return query(request(server)).outcome(outcome());
  }

  /** Returns the query for the jobs that a bulk operation selects. */
  static ListJobsQuery query(ChangeJobsRequest request) {
    return new ListJobsQuery().pageSize(1000).queue(request.getQueue()).type(request.getType()).state(request.getState()).worker(request.getWorker())
        .errorReason(request.getErrorReason()).text(request.getText()).createdBefore(request.getCreatedBefore())
        .createdAfter(request.getCreatedAfter()).labels(request.getLabels() == null ? null : String.join(",", request.getLabels()));
  }
}
