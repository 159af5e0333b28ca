package dev.agwp.server.retention;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.server.http.message.Json;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.Transaction;
import java.time.Instant;
import java.util.List;

/** Attestations that are kept for a time of their own, in the order in which their jobs were enqueued. */
final class OldAttestations implements OldRecords.Kind<OldAttestations.Attested> {
  private static final int AT_ONCE = 1_000;
  private static final int TIME_BITS_OF_ITS_SECOND_PART = 16;

  private final Long keptSeconds;
  private final String endId;
  private String lastId = "";

  /**
   * One that was looked at.
   *
   * @param queue that of its job, whether that is kept or not
   * @param storedAt when its job ended, in milliseconds since 1970
   */
  public record Attested(String jobId, String queue, long storedAt, boolean isOld, long bytes) {}

  /**
   * Goes through them from the first.
   *
   * @param keptSeconds where a queue says nothing else; null for as long as the jobs
   * @param end no job that was enqueued later can have ended long enough ago
   */
  OldAttestations(Long keptSeconds, Instant end) {
    this.keptSeconds = keptSeconds;
    // An id of RFC 9562, version 7, begins with its time.
    long ms = end.toEpochMilli();
    this.endId = String.format("%08x-%04x", ms >>> TIME_BITS_OF_ITS_SECOND_PART, ms & ((1 << TIME_BITS_OF_ITS_SECOND_PART) - 1));
  }

  @Override
  public List<Attested> find(Database database) {
    List<Attested> next = database.read(tx -> RetentionMapper.of(tx).attested(lastId, endId, keptSeconds, AT_ONCE));
    if (next.isEmpty()) {
      return null;
    }
    lastId = next.get(next.size() - 1).jobId();
    return next.stream().filter(Attested::isOld).toList();
  }

  @Override
  public long bytes(Attested attested) {
    return attested.bytes();
  }

  @Override
  public Object line(Transaction tx, Attested attested) {
    AttestationRow attestation = RetentionMapper.of(tx).attestations(List.of(attested.jobId())).stream().findFirst().orElse(null);
    if (attestation == null) {
      return null;
    }
    ObjectNode line = Json.MAPPER.createObjectNode().put("job_id", attested.jobId()).put("queue", attested.queue());
    ArchivedJobs.add(line, attestation);
    return line;
  }

  @Override
  public String remove(Transaction tx, List<Attested> old) {
    // A job that was completed anew since has another one now.
    long newest = old.stream().mapToLong(Attested::storedAt).max().orElseThrow();
    int removed = RetentionMapper.of(tx).removeOldAttestations(old.stream().map(Attested::jobId).toList(), newest, keptSeconds);
    return removed == 0 ? null : "attestations=" + removed;
  }
}
