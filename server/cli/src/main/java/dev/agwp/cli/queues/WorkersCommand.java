package dev.agwp.cli.queues;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.cli.audit.AuditLog;
import dev.agwp.cli.client.JsonListing;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.output.Table;
import dev.agwp.spec.text.DisplayText;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code agwp workers}. */
@Command(name = "workers",
    description = "Lists workers that were seen in the last 10 minutes, hold jobs, or called without a fencing token in the last 30 days.")
public final class WorkersCommand extends JsonListing {
  @Option(names = "--busy", description = "List only workers that hold jobs. With --json, the output is empty if no job is claimed.")
  private boolean busy;

  @Override
  protected List<JsonNode> items(Server server) {
    Map<String, ObjectNode> workers = new TreeMap<>();
    server.list("/v1/jobs?page_size=1000&state=claimed", "jobs")
        .forEach(job -> count(workers, job.path("claimed_by").asText(), "claims", 1, "heard_at", job.path("updated_at").asText()));
    QueuesCommand.all(server).map(queue -> QueuesCommand.one(server, queue.path("queue").asText()))
        .flatMap(queue -> Server.items(queue, "unfenced_calls"))
        .forEach(caller -> count(workers, AuditLog.caller(caller), "unfenced_calls", caller.path("calls").asLong(), "last_unfenced_at",
            caller.path("last_at").asText()));
    server.workers().forEach(info -> addContact(workers, info));
    return workers.values().stream().filter(worker -> !busy || worker.has("claims")).map(JsonNode.class::cast).toList();
  }

  /** Leaves {@code claims} absent for an idle worker, because scripts test for the field. */
  private static void addContact(Map<String, ObjectNode> workers, JsonNode info) {
    entry(workers, AuditLog.caller(info)).put("principal", info.path("principal").asText()).put("label", info.path("worker").asText())
        .put("last_seen_at", info.path("last_seen_at").asText()).set("queues", info.get("queues"));
  }

  private static ObjectNode entry(Map<String, ObjectNode> workers, String name) {
    return workers.computeIfAbsent(name, each -> Server.JSON.createObjectNode().put("worker", each));
  }

  private static void count(Map<String, ObjectNode> workers, String name, String what, long more, String when, String at) {
    ObjectNode worker = entry(workers, name);
    worker.put(what, worker.path(what).asLong() + more);
    // In this form the later time is the greater text.
    if (worker.path(when).asText().compareTo(at) < 0) {
      worker.put(when, at);
    }
  }

  @Override
  protected String pluralNoun() {
    return "workers";
  }

  @Override
  protected Table table(List<JsonNode> workers, Server server) {
    Table table = new Table("WORKER", "CLAIMS", "LAST SEEN", "UNFENCED CALLS", "LAST UNFENCED", "QUEUES").wrapLastColumn()
        .hide("LAST UNFENCED").hide("UNFENCED CALLS");
    workers.forEach(worker -> table.row(worker.path("worker").asText(), worker.path("claims").asText("0"), lastContact(worker, server),
        worker.path("unfenced_calls").asText(), age(worker, "last_unfenced_at", server),
        Server.items(worker, "queues").map(JsonNode::asText).collect(Collectors.joining(","))));
    return table;
  }

  private static String lastContact(JsonNode worker, Server server) {
    boolean isSeenLater = worker.path("last_seen_at").asText().compareTo(worker.path("heard_at").asText()) > 0;
    return age(worker, isSeenLater ? "last_seen_at" : "heard_at", server);
  }

  private static String age(JsonNode worker, String field, Server server) {
    return worker.has(field) ? DisplayText.age(Instant.parse(worker.path(field).asText()), server.now()) : null;
  }
}
