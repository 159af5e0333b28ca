package dev.agwp.cli.gate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.checks.decision.GateDefinition;
import dev.agwp.checks.file.Check;
import dev.agwp.checks.git.CommitContext;
import dev.agwp.cli.client.CallFailed;
import dev.agwp.cli.client.Server;
import dev.agwp.spec.text.DisplayText;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Stores a gate on the server, for {@code agwp gates} and the dashboard. The command's decision does not depend on it. */
final class GateRecord {
  /** The server's limit for the strings that describe the commit. */
  private static final int MAX_CONTEXT_LENGTH = 1024;

  private final Server server;
  private final GateJobs jobs;
  private final CommitContext context;
  private final Consumer<String> messages;
  private Optional<Map<String, JsonNode>> storedReuse = Optional.empty();

  GateRecord(Server server, GateJobs jobs, CommitContext context, Consumer<String> messages) {
    this.server = server;
    this.jobs = jobs;
    this.context = context;
    this.messages = messages;
  }

  /** Stores the gate if it is new or reuses other results than before. */
  void update() {
    Optional<Map<String, JsonNode>> reuse = Optional.of(Map.copyOf(jobs.reuse().jobs()));
    if (reuse.equals(storedReuse)) {
      return;
    }
    try {
      server.post("/v1/gates", request());
    } catch (CallFailed failed) {
      if (failed.mayPass()) {
        throw failed;
      }
      messages.accept("Warning: the dashboard may not show this gate. " + failed.getMessage());
    }
    storedReuse = reuse;
  }

  private ObjectNode request() {
    GateDefinition gate = jobs.definition();
    ObjectNode request =
        Server.JSON.createObjectNode().put("gate_id", jobs.id()).put("commit", gate.commit().id()).put("require_statements",
            gate.requireStatements());
    Map.of("repository", context.repository(), "branch", context.branch(), "subject_line", context.subjectLine(), "author", context.author())
        .forEach((field, text) -> {
          if (!text.isBlank()) {
            request.put(field, DisplayText.printable(text).replaceFirst("(.{" + MAX_CONTEXT_LENGTH + "}).+", "$1"));
          }
        });
    for (Check check : gate.checks()) {
      ObjectNode entry = check.fields().deepCopy().retain("queue", "type", "after", "payload", "subject_digest", "on_dependency_failure")
          .put("name", check.name()).put("optional", check.optional());
      Optional.ofNullable(jobs.reuse().jobs().get(check.name()))
          .ifPresent(job -> entry.put("reused_job_id", job.path("job_id").asText()).put("input_digest", jobs.reuse().digest(check).orElseThrow()));
      request.withArrayProperty("checks").add(entry);
    }
    return request;
  }
}
