package dev.agwp.server.remote;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.server.cli.DurationOption;
import dev.agwp.server.remote.call.Server;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/** Which jobs a command is about. */
final class JobFilter {
  @Option(names = "--queue", paramLabel = "NAME", description = "Only jobs of this queue.")
  private String queue;

  @Option(names = "--state", paramLabel = "STATE", description = "Only jobs in this state: queued, claimed, succeeded, dead or cancelled.")
  private String state;

  @Option(names = "--label", paramLabel = "LABEL", description = "Only jobs with this label, for example commit=9f86d08; may be given again.")
  private List<String> labels = List.of();

  @Option(names = "--worker", paramLabel = "LABEL", description = "Only jobs that this worker claimed last: what follows the bar in their holder.")
  private String worker;

  @Option(names = "--error", paramLabel = "REASON", description = "Only jobs whose last error has this very reason.")
  private String error;

  @Option(names = "--text", paramLabel = "TEXT", description = "Only jobs whose summary or last error contains this.")
  private String text;

  @Option(names = "--older", paramLabel = "DURATION", converter = DurationOption.class,
      description = "Only jobs that were enqueued longer ago than this, for example 30m.")
  private Duration older;

  boolean isGiven() {
    return queue != null || state != null || isSearch();
  }

  private boolean isSearch() {
    return !labels.isEmpty() || worker != null || error != null || text != null || older != null;
  }

  /** As fields of a ChangeJobsRequest. */
  ObjectNode fields(Server server) {
    ObjectNode fields = Server.JSON.createObjectNode().put("queue", queue).put("state", state).put("worker", worker).put("error_reason", error)
        .put("text", text);
    if (isSearch()) {
      // A server before 1.7.0 would ignore these and answer other jobs; this it refuses. The others tell their time with it.
      server.get("/v1/events");
      fields.put("created_before", older == null ? null : server.now().minus(older).toString());
      labels.forEach(label -> fields.withArrayProperty("labels").add(label));
    }
    return fields.removeNulls();
  }

  /** As parameters that follow others. */
  String query(Server server) {
    return fields(server).propertyStream()
        .map(field -> "&" + field.getKey() + "=" + Server.encoded(field.getValue().isArray() ? String.join(",", labels) : field.getValue().asText()))
        .collect(Collectors.joining());
  }

  /** Its last; empty when there is none. */
  static String error(JsonNode job) {
    JsonNode last = job.path("last_error");
    return last.path("reason").asText() + (last.has("message") ? ": " + last.path("message").asText() : "");
  }
}
