package dev.agwp.app.relay;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.AgwpException;
import dev.agwp.sdk.Call;
import dev.agwp.sdk.model.EnqueueJobsResponse;
import dev.agwp.sdk.model.Job;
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

  private final AgwpClient api;
  private final Set<String> knownFields;
  private final List<OutboxRow> sent = new ArrayList<>();
  private final Map<OutboxRow, String> errors = new LinkedHashMap<>();

  private record Entry(OutboxRow row, ObjectNode request) {}

  Delivery(AgwpClient api, Set<String> knownFields) {
    this.api = api;
    this.knownFields = knownFields;
  }

  List<OutboxRow> sent() {
    return sent;
  }

  Map<OutboxRow, String> errors() {
    return errors;
  }

  /** @throws AgwpException for a failure that is not the fault of a row. The results until then remain valid. */
  void send(List<OutboxRow> rows) {
    List<Entry> batch = new ArrayList<>();
    long bytes = 0;
    for (OutboxRow row : rows) {
      Entry job;
      try {
        job = new Entry(row, row.toRequest(knownFields));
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

  private void flush(List<Entry> batch) {
    if (!batch.isEmpty()) {
      enqueue(batch);
      batch.clear();
    }
  }

  /** A batch is stored whole or not at all, so a rejected batch is halved until the invalid rows are alone. */
  private void enqueue(List<Entry> jobs) {
    try {
      post(jobs);
      jobs.forEach(job -> sent.add(job.row()));
    } catch (AgwpException failed) {
      if (!isRowError(failed)) {
        throw failed;
      } else if (jobs.size() > 1) {
        enqueue(jobs.subList(0, jobs.size() / 2));
        enqueue(jobs.subList(jobs.size() / 2, jobs.size()));
      } else if ("removed".equals(failed.reason())) {
        // The job was created, and retention has deleted it since.
        sent.add(jobs.get(0).row());
      } else {
        errors.put(jobs.get(0).row(), DisplayText.printable(String.valueOf(failed.getMessage())));
      }
    }
  }

  /** Sends the rows' own text, which a generated request type would parse and rewrite. */
  private void post(List<Entry> jobs) {
    List<ObjectNode> requests = jobs.stream().map(Entry::request).toList();
    if (requests.size() == 1) {
      api.call(new Call<>(Job.class, "POST", "/v1/jobs").operationId("enqueueJob").body(requests.get(0)));
    } else {
      api.call(new Call<>(EnqueueJobsResponse.class, "POST", "/v1/jobs/batch").operationId("enqueueJobs").body(Map.of("jobs", requests)));
    }
  }

  /** A forbidden queue is reported with its field. A missing scope is not, and would affect every row. */
  private static boolean isRowError(AgwpException failed) {
    return failed.isFromServer() && ((ROW_ERRORS.contains(failed.code()) && !"slow_body".equals(failed.reason()))
        || (failed.code().equals("permission_denied") && !failed.fieldErrors().isEmpty()));
  }
}
