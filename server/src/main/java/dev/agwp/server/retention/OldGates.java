package dev.agwp.server.retention;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.agwp.server.http.message.Json;
import dev.agwp.server.http.message.Timestamps;
import dev.agwp.server.job.store.JobMapper;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.Transaction;
import jakarta.annotation.Nullable;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Gates that have no job left, neither their own nor a reused one. */
final class OldGates implements OldRecords.Kind<OldGates.Candidate> {
  private static final int GATES_PER_QUERY = 1_000;
  /** A gate is created before its jobs are enqueued. */
  private static final Duration GRACE = Duration.ofHours(1);

  private final long updatedUntil;
  private String lastId = "";

  /**
   * A gate that was examined.
   *
   * @param isOld whether it has no job of its own, and has not changed recently
   * @param reusedJobIds separated by commas, and only if it is old
   */
  public record Candidate(String gateId, boolean isOld, String reusedJobIds, long bytes) {}

  /** What the archive keeps of a gate. {@code checks} is JSON. */
  public record Stored(String gateId, String commitId, @Nullable String repository, @Nullable String branch, @Nullable String subjectLine,
      @Nullable String author, boolean requireStatements, long createdAt, String checks) {}

  OldGates(Instant now) {
    updatedUntil = now.minus(GRACE).toEpochMilli();
  }

  @Override
  @Nullable
  public List<Candidate> find(Database database) {
    List<Candidate> next = database.read(tx -> RetentionMapper.of(tx).gates(lastId, updatedUntil, GATES_PER_QUERY));
    if (next.isEmpty()) {
      return null;
    }
    lastId = next.get(next.size() - 1).gateId();
    return next.stream().filter(Candidate::isOld)
        .filter(gate -> gate.reusedJobIds().isEmpty() || database.read(tx -> JobMapper.of(tx).queuesOf(gate.reusedJobIds().split(","))).isEmpty())
        .toList();
  }

  @Override
  public long bytes(Candidate gate) {
    return gate.bytes();
  }

  @Override
  @Nullable
  public Object line(Transaction tx, Candidate candidate) {
    Stored gate = RetentionMapper.of(tx).gate(candidate.gateId());
    if (gate == null) {
      return null;
    }
    ObjectNode line = Json.MAPPER.createObjectNode().put("gate_id", gate.gateId()).put("commit", gate.commitId()).put("repository", gate.repository())
        .put("branch", gate.branch()).put("subject_line", gate.subjectLine()).put("author", gate.author())
        .put("require_statements", gate.requireStatements()).putPOJO("created_at", Timestamps.ofMillis(gate.createdAt()));
    line.removeNulls();
    return line.putRawValue("checks", new RawValue(gate.checks()));
  }

  @Override
  @Nullable
  public String remove(Transaction tx, List<Candidate> gates) {
    int removed = RetentionMapper.of(tx).removeGates(gates.stream().map(Candidate::gateId).toArray(String[]::new), updatedUntil);
    return removed == 0 ? null : "gates=" + removed;
  }
}
