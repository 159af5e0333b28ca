package dev.agwp.app.relay;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.AgwpException;
import dev.agwp.sdk.Call;
import dev.agwp.sdk.model.EnqueueJobsResponse;
import dev.agwp.sdk.model.Job;
import dev.agwp.spec.text.DisplayText;
import jakarta.annotation.Nullable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Enqueues some outbox rows in order, and records which were sent, which are invalid, and which wait for a halted sequence. */
final class Delivery {
  private static final Set<String> ROW_ERRORS = Set.of("invalid_argument", "payload_too_large", "already_exists", "failed_precondition");
  private static final int MAX_BATCH_BYTES = 1024 * 1024;

  private final AgwpClient api;
  private final Set<String> knownFields;
  private final Map<OutboxRow, RowSequence> sequences;
  private final Set<String> haltedIds;
  private final List<OutboxRow> sent = new ArrayList<>();
  private final Map<OutboxRow, String> errors = new LinkedHashMap<>();
  private final Map<OutboxRow, RowSequence> halting = new LinkedHashMap<>();
  private final Map<String, List<OutboxRow>> waiting = new LinkedHashMap<>();
  private final Map<OutboxRow, String> superseding = new LinkedHashMap<>();

  /** {@code name} is JSON as the row spells it, or empty. */
  private record Entry(OutboxRow row, ObjectNode request, String name, boolean hasAfter) {
    Entry(OutboxRow row, ObjectNode request) {
      this(row, request, request.hasNonNull("name") ? request.path("name").toString() : "", request.hasNonNull("after"));
    }

    /** In a batch, names must be unique and {@code after} can refer to them, but a row must not depend on how the relay groups rows. */
    boolean conflictsWith(Entry other) {
      return (!name.isEmpty() && (other.hasAfter || name.equals(other.name))) || (hasAfter && !other.name.isEmpty());
    }
  }

  /**
   * @param sequences of the rows that have one
   * @param haltedIds the sequences that are already halted
   */
  Delivery(AgwpClient api, Set<String> knownFields, Map<OutboxRow, RowSequence> sequences, Set<String> haltedIds) {
    this.api = api;
    this.knownFields = knownFields;
    this.sequences = sequences;
    this.haltedIds = new HashSet<>(haltedIds);
  }

  List<OutboxRow> sent() {
    return sent;
  }

  Map<OutboxRow, String> errors() {
    return errors;
  }

  /** The invalid rows that halt their sequence. */
  Map<OutboxRow, RowSequence> halting() {
    return halting;
  }

  /** The rows that were held back, by the ID of their halted sequence. */
  Map<String, List<OutboxRow>> waiting() {
    return waiting;
  }

  /** The sent rows that ended a halt, with the ID of their sequence. */
  Map<OutboxRow, String> superseding() {
    return superseding;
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
        // The row must not halt its own predecessors.
        if (sequences.containsKey(row)) {
          flush(batch);
        }
        if (!holdBack(row)) {
          reject(row, invalid, true);
        }
        continue;
      }
      bytes += row.bytes();
      if (bytes > MAX_BATCH_BYTES || batch.stream().anyMatch(job::conflictsWith)) {
        flush(batch);
        bytes = row.bytes();
      }
      batch.add(job);
    }
    flush(batch);
  }

  private void flush(List<Entry> batch) {
    enqueueUnlessHalted(batch);
    batch.clear();
  }

  private void enqueueUnlessHalted(List<Entry> jobs) {
    List<Entry> ready = new ArrayList<>();
    for (Entry job : jobs) {
      if (!holdBack(job.row())) {
        ready.add(job);
        // This row supersedes a halted sequence, and its result decides whether later rows wait.
        if (haltedSequence(job.row()) != null) {
          enqueue(ready);
          ready.clear();
        }
      }
    }
    if (!ready.isEmpty()) {
      enqueue(ready);
    }
  }

  /** A batch is stored whole or not at all, so a rejected batch is halved until the invalid rows are alone. */
  private void enqueue(List<Entry> jobs) {
    try {
      post(jobs);
      jobs.forEach(job -> accept(job.row()));
    } catch (AgwpException failed) {
      if (!isRowError(failed)) {
        throw failed;
      } else if (jobs.size() > 1) {
        enqueueUnlessHalted(jobs.subList(0, jobs.size() / 2));
        enqueueUnlessHalted(jobs.subList(jobs.size() / 2, jobs.size()));
      } else if ("removed".equals(failed.reason())) {
        // The job was created, and retention has deleted it since.
        accept(jobs.get(0).row());
      } else {
        // A row with an outdated sequence_version leaves no gap, because its sequence has newer work.
        reject(jobs.get(0).row(), failed, !"superseded".equals(failed.reason()));
      }
    }
  }

  private @Nullable RowSequence haltedSequence(OutboxRow row) {
    RowSequence sequence = sequences.get(row);
    return sequence != null && haltedIds.contains(sequence.id()) ? sequence : null;
  }

  /** Records the row as waiting and returns true, if a halt applies to it. */
  private boolean holdBack(OutboxRow row) {
    RowSequence halted = haltedSequence(row);
    if (halted == null || halted.supersedes()) {
      return false;
    }
    waiting.computeIfAbsent(halted.id(), id -> new ArrayList<>()).add(row);
    return true;
  }

  private void accept(OutboxRow row) {
    sent.add(row);
    RowSequence halted = haltedSequence(row);
    if (halted != null) {
      haltedIds.remove(halted.id());
      superseding.put(row, halted.id());
    }
  }

  private void reject(OutboxRow row, RuntimeException cause, boolean leavesGap) {
    errors.put(row, DisplayText.printable(String.valueOf(cause.getMessage())));
    RowSequence sequence = sequences.get(row);
    if (leavesGap && sequence != null && sequence.haltsOnFailure()) {
      haltedIds.add(sequence.id());
      halting.put(row, sequence);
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
