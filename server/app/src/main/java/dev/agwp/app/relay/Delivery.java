package dev.agwp.app.relay;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.cli.client.CallFailed;
import dev.agwp.cli.client.Server;
import dev.agwp.spec.text.DisplayText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Enqueues some outbox rows in order, and records which were sent and which are invalid. */
final class Delivery {
  private static final Set<String> ROW_ERRORS = Set.of("invalid_argument", "payload_too_large", "already_exists", "failed_precondition");
  private static final int MAX_BATCH_BYTES = 1024 * 1024;

  private final Server server;
  private final Set<String> knownFields;
  private final List<OutboxRow> sent = new ArrayList<>();
  private final Map<OutboxRow, String> errors = new LinkedHashMap<>();

  private record Job(OutboxRow row, ObjectNode request) {}

  Delivery(Server server, Set<String> knownFields) {
    this.server = server;
    this.knownFields = knownFields;
  }

  List<OutboxRow> sent() {
    return sent;
  }

  Map<OutboxRow, String> errors() {
    return errors;
  }

  /** @throws CallFailed for a failure that is not the fault of a row. The results until then remain valid. */
  void send(List<OutboxRow> rows) {
    List<Job> batch = new ArrayList<>();
    long bytes = 0;
    for (OutboxRow row : rows) {
      Job job;
      try {
        job = new Job(row, row.toRequest(knownFields));
      } catch (IllegalArgumentException invalid) {
        errors.put(row, DisplayText.printable(String.valueOf(invalid.getMessage())));
        continue;
      }
      // Names refer to other jobs of a batch, and a row must not depend on how the relay groups rows.
      boolean alone = job.request().has("name") || job.request().has("after");
      bytes += row.bytes();
      if (alone || bytes > MAX_BATCH_BYTES) {
        flush(batch);
        bytes = row.bytes();
      }
      batch.add(job);
      if (alone) {
        flush(batch);
      }
    }
    flush(batch);
  }

  private void flush(List<Job> batch) {
    if (!batch.isEmpty()) {
      enqueue(batch);
      batch.clear();
    }
  }

  /** A batch is stored whole or not at all, so a rejected batch is halved until the invalid rows are alone. */
  private void enqueue(List<Job> jobs) {
    try {
      post(jobs);
      jobs.forEach(job -> sent.add(job.row()));
    } catch (CallFailed failed) {
      JsonNode problem = failed.problem();
      if (!isRowError(problem)) {
        throw failed;
      } else if (jobs.size() > 1) {
        enqueue(jobs.subList(0, jobs.size() / 2));
        enqueue(jobs.subList(jobs.size() / 2, jobs.size()));
      } else if (problem.path("reason").asText().equals("removed")) {
        // The job was created, and retention has deleted it since.
        sent.add(jobs.get(0).row());
      } else {
        errors.put(jobs.get(0).row(), DisplayText.printable(problem.path("detail").asText()));
      }
    }
  }

  private void post(List<Job> jobs) {
    if (jobs.size() == 1) {
      server.ask("/v1/jobs", jobs.get(0).request());
    } else {
      ObjectNode batch = Server.JSON.createObjectNode();
      jobs.forEach(job -> batch.withArrayProperty("jobs").add(job.request()));
      server.ask("/v1/jobs/batch", batch);
    }
  }

  /** A forbidden queue is reported with its field. A missing scope is not, and would affect every row. */
  private static boolean isRowError(JsonNode problem) {
    String code = problem.path("code").asText();
    return (ROW_ERRORS.contains(code) && !problem.path("reason").asText().equals("slow_body"))
        || (code.equals("permission_denied") && !problem.path("errors").isEmpty());
  }
}
