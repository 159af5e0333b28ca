package dev.agwp.server.retention;

import dev.agwp.server.archive.Archive;
import dev.agwp.server.archive.ArchiveFile;
import dev.agwp.server.audit.AuditLog;
import dev.agwp.server.audit.AuditMapper;
import dev.agwp.server.audit.CutRow;
import dev.agwp.server.audit.HeadRow;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.storage.Database;
import dev.agwp.server.waiting.RepeatedWork;
import dev.agwp.spec.audit.CheckpointKey;
import dev.agwp.spec.audit.Event;
import dev.agwp.spec.audit.Event.Field;
import dev.agwp.spec.audit.EventKind;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ibatis.exceptions.PersistenceException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the oldest events from the audit log. A signed checkpoint stands for them from then on, with which what is left goes on being verified
 * (ADR-0035). A log that is not as it was sealed is not cut.
 */
public final class CutLog extends RepeatedWork {
  private static final Logger LOG = LoggerFactory.getLogger(CutLog.class);
  private static final int EVENTS_AT_ONCE = 5_000;
  private static final long EVERY_MS = 1_000;

  private final Database database;
  private final Duration kept;
  private final CheckpointKey key;
  private final List<CheckpointKey> otherKeys;
  private final Archive archive;
  private final Turn turn;

  /**
   * It begins with {@link #start}.
   *
   * @param retention says how long events are kept
   * @param key signs for what is cut
   * @param otherKeys may have signed for what was cut before, too
   * @param archive where the events are written before; null for nowhere
   */
  public CutLog(Database database, Retention retention, CheckpointKey key, List<CheckpointKey> otherKeys, Archive archive) {
    super("agwp-audit-cut", EVERY_MS);
    this.database = database;
    this.kept = retention.audit();
    this.key = key;
    this.otherKeys = otherKeys;
    this.archive = archive;
    this.turn = Turn.eachMinute(database, retention);
  }

  @Override
  public void start() {
    if (kept != null) {
      super.start();
    }
  }

  /** Whether the last try failed; the log says why. */
  public boolean isFailing() {
    return turn.isFailing();
  }

  @Override
  protected void runOnce(boolean last) {
    if (last || !turn.isTime()) {
      return;
    }
    try {
      if (!turn.take()) {
        return;
      }
      // One time for the whole turn: on a busy server some event has always just got old, and nobody else would have a turn again.
      Instant until = now().minus(kept);
      boolean more = true;
      while (more && !isStopping() && turn.mayRemove()) {
        more = cutSome(until);
      }
      turn.release();
    } catch (ApiException | PersistenceException | IOException | IllegalStateException failed) {
      long minutes = turn.restAfterFailure().toMinutes();
      LOG.warn("could not truncate the audit log, trying again in {} min: {}", minutes, failed.getMessage());
    }
  }

  /** Whether there may be more. */
  private boolean cutSome(Instant until) throws IOException {
    HeadRow head = database.read(tx -> AuditMapper.of(tx).head());
    CutRow before = database.read(tx -> AuditMapper.of(tx).cut());
    checkSigned(before, head);
    // What was cut and not removed yet, since a server ended in between.
    remove(before.seq());
    Instant now = now();
    CutRow cut;
    if (archive == null) {
      cut = ArchivedEvents.write(database, before, now, until, null, turn::keep);
    } else {
      try (ArchiveFile file = archive.begin(now)) {
        cut = ArchivedEvents.write(database, before, now, until, file, turn::keep);
        if (file.lines() > 0) {
          file.keepAs(ArchivedEvents.fileName(head, before, cut));
        }
      }
    }
    if (cut.seq() == before.seq()) {
      return false;
    }
    String note = key.sign(CutRow.checkpoint(head, cut.seq(), cut.chainHash()));
    boolean isCut = database.inTransaction(tx -> {
      if (AuditMapper.of(tx).noteCut(cut.seq(), cut.chainHash(), note) == 0) {
        return false;
      }
      AuditLog.add(tx, Event.of(EventKind.LOG_CUT, AuditMapper.of(tx).now())
          .with(Field.DETAIL, "up_to=" + cut.seq() + " kept_seconds=" + kept.toSeconds()));
      return true;
    });
    if (isCut) {
      remove(cut.seq());
    }
    return isCut;
  }

  /** The next cut signs for this one too, and who owns the database can write any. */
  private void checkSigned(CutRow cut, HeadRow head) {
    if (cut.seq() != 0 && !cut.isVouchedFor(head, Stream.concat(Stream.of(key), otherKeys.stream()).toList())) {
      throw new IllegalStateException("--audit-key did not sign the checkpoint of the truncated events 1 to " + cut.seq()
          + ". If you replaced that key, specify the old public key with --audit-other-key; otherwise the log has been tampered with");
    }
  }

  private Instant now() {
    return Instant.ofEpochMilli(database.read(tx -> AuditMapper.of(tx).now()));
  }

  private void remove(long upToSeq) {
    while (database.inTransaction(tx -> AuditMapper.of(tx).removeCut(upToSeq, EVENTS_AT_ONCE)) > 0) {
      turn.keep();
    }
  }
}
