package dev.agwp.cli.jobs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.client.ShortIds;
import dev.agwp.cli.input.DurationOption;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Which jobs a command is about. */
final class JobFilter {
  @Option(names = "--queue", paramLabel = "NAME", description = "Only jobs in this queue.")
  private String queue;

  @Option(names = "--type", paramLabel = "TYPE", description = "Only jobs of this type.")
  private String type;

  @Option(names = "--state", paramLabel = "STATE",
      description = "Only jobs in this state: queued, claimed, passed, failed, succeeded (passed or failed), dead or cancelled.")
  private String state;

  @Option(names = "--label", paramLabel = "LABEL", description = "Only jobs with this label, for example pr=12. Repeatable.")
  private List<String> labels = List.of();

  @Option(names = "--commit", paramLabel = "COMMIT",
      description = "Only the checks of this gated commit: at least 4 hex digits, or a revision such as HEAD.")
  private String commit;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(names = "--worker", paramLabel = "LABEL",
      description = "Only jobs that this worker holds, completed or left dead. The label is the part of the holder after the vertical bar.")
  private String worker;

  @Option(names = "--outcome", paramLabel = "OUTCOME",
      description = "Only completed jobs with this outcome: passed or failed. Completed jobs cannot be changed.")
  private String outcome;

  @Option(names = "--error", paramLabel = "REASON", description = "Only jobs whose last error has exactly this reason.")
  private String error;

  @Option(names = "--text", paramLabel = "TEXT", description = "Only jobs whose summary or last error contains this text.")
  private String text;

  @Option(names = "--older", paramLabel = "DURATION", converter = DurationOption.class,
      description = "Only jobs enqueued more than this long ago, for example 30m.")
  private Duration older;

  @Option(names = "--newer", paramLabel = "DURATION", converter = DurationOption.class,
      description = "Only jobs enqueued within this period, for example 2h.")
  private Duration newer;

  boolean isGiven() {
    return !labels.isEmpty() || Stream.of(queue, state, type, commit, worker, outcome, error, text, older, newer).anyMatch(Objects::nonNull);
  }

  /** As "$REASON $DETAIL" is where neither is set. */
  boolean hasBlankText() {
    return text != null && text.isBlank();
  }

  /** Tables show the outcome as the state of a succeeded job, so --state accepts it too. */
  private boolean isStateAnOutcome() {
    return ("passed".equals(state) || "failed".equals(state)) && (outcome == null || outcome.equals(state));
  }

  /** By the names that listJobs and changeJobs have for them. */
  ObjectNode fields(Server server) {
    ObjectNode fields = Server.JSON.createObjectNode().put("queue", queue).put("state", state).put("worker", worker).put("error_reason", error)
        .put("text", text).put("outcome", outcome).put("type", type);
    if (isStateAnOutcome()) {
      fields.put("state", "succeeded").put("outcome", state);
    }
    if (older != null || newer != null) {
      // Ages count from the server's time, which the response to this cheap request provides.
      server.get("/v1/events");
      fields.put("created_before", older == null ? null : server.now().minus(older).toString());
      fields.put("created_after", newer == null ? null : server.now().minus(newer).toString());
    }
    labels.forEach(label -> fields.withArrayProperty("labels").add(label));
    if (commit != null) {
      fields.withArrayProperty("labels").add("commit=" + ShortIds.commit(server, commit, command));
    }
    return fields.removeNulls();
  }

  /** As parameters that follow others. */
  String query(Server server) {
    return fields(server).propertyStream()
        .map(field -> "&" + field.getKey() + "=" + Server.encoded(parameterValue(field.getValue()))).collect(Collectors.joining());
  }

  private static String parameterValue(JsonNode value) {
    return value.isArray() ? value.valueStream().map(JsonNode::asText).collect(Collectors.joining(",")) : value.asText();
  }
}
