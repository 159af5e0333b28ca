package dev.agwp.server.audit;

import dev.agwp.attestation.Sha256;
import dev.agwp.server.http.message.Timestamps;
import dev.agwp.server.message.AuditHead;
import dev.agwp.server.message.ListAuditEventsResponse;
import dev.agwp.server.request.Deadline;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.storage.Database;
import dev.agwp.spec.audit.CheckpointKey;
import java.util.List;

/** listAuditEvents and getAuditHead. */
public final class ReadAudit {
  private static final long AFTER_DEFAULT = 0;
  private static final int LIMIT_DEFAULT = 100;
  /** What an event says stands in an answer as its fields and as its preimage. */
  private static final long TOLD_TIMES = 2;
  private static final long MS_PER_SECOND = 1_000;

  private final Database database;
  private final CheckpointKey key;

  /** @param key signs the checkpoint of the head; null for none */
  public ReadAudit(Database database, CheckpointKey key) {
    this.database = database;
    this.key = key;
  }

  ListAuditEventsResponse page(RequestContext context, Long after, Integer limit) {
    List<EventRow> events = database.browse(context.deadline(), tx -> {
      List<EventRow> rows = AuditMapper.of(tx).eventsBehindCut(after == null ? AFTER_DEFAULT : after, limit == null ? LIMIT_DEFAULT : limit);
      // Not shorter where memory is short: the command line of 1.7.0 counts on whole pages.
      context.memory().requireRow("events", rows.stream().mapToLong(row -> TOLD_TIMES * row.preimage().length).sum());
      return rows;
    });
    return new ListAuditEventsResponse().events(events.stream().map(EventRow::toMessage).toList());
  }

  AuditHead head(Deadline deadline) {
    Long unsealedAgeMs = unsealedAgeMs(deadline);
    HeadRow head = database.read(deadline, tx -> AuditMapper.of(tx).head());
    return new AuditHead()
        .seq(head.seq())
        .chainHash(Sha256.written(head.chainHash()))
        .sealedAt(Timestamps.ofMillis(head.sealedAt()))
        .unsealedAgeSeconds(unsealedAgeMs == null ? null : unsealedAgeMs / MS_PER_SECOND)
        .checkpoint(key == null ? null : key.sign(head.checkpoint()));
  }

  /** Since when the oldest event that is not sealed waits; 0 when there is none, and no number while the database is away. */
  public double unsealedAgeSeconds() {
    if (!database.isConnected()) {
      return Double.NaN;
    }
    Long ageMs = unsealedAgeMs(Deadline.NONE);
    return ageMs == null ? 0 : (double) ageMs / MS_PER_SECOND;
  }

  /** Null when every event is sealed. */
  private Long unsealedAgeMs(Deadline deadline) {
    Long ageMs = database.read(deadline, tx -> AuditMapper.of(tx).unsealedAgeMs());
    // A clock that was set back must not give an age below nothing.
    return ageMs == null ? null : Math.max(0, ageMs);
  }
}
