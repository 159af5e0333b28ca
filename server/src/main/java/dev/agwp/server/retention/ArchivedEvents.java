package dev.agwp.server.retention;

import dev.agwp.server.archive.ArchiveFile;
import dev.agwp.server.audit.AuditMapper;
import dev.agwp.server.audit.CutRow;
import dev.agwp.server.audit.EventRow;
import dev.agwp.server.audit.HeadRow;
import dev.agwp.server.storage.Database;
import dev.agwp.spec.audit.Chain;
import dev.agwp.spec.audit.Event;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.UUID;

/** Events of the audit log as lines of an archive: what listAuditEvents answers. */
final class ArchivedEvents {
  private static final int EVENTS_AT_ONCE = 5_000;
  private static final int EVENTS_A_FILE = 500_000;
  private static final Duration AHEAD_MIN = Duration.ofMinutes(10);

  private ArchivedEvents() {}

  /** One that no other file has: a database that was restored may have other events at the same places. */
  static String fileName(HeadRow head, CutRow from, CutRow to) {
    return String.format(Locale.ROOT, "%s%019d-%019d-%s", head.archivePrefix(), from.seq() + 1, to.seq(),
        UUID.randomUUID().toString().substring(0, 8));
  }

  /**
   * Writes the events behind a place, as long as they are old, and as many as go into a file.
   *
   * @param now an event that says it was long after this was written while the clock was ahead, and is as old as the one before it
   * @param until when an event must have been at the latest
   * @param file null to go through them alone
   * @param page is told of each page before it is read
   * @return the last of them, or where it began
   * @throws IllegalStateException when they are not as they were sealed, or a server has cut them off meanwhile
   */
  static CutRow write(Database database, CutRow from, Instant now, Instant until, ArchiveFile file, Runnable page) throws IOException {
    CutRow last = from;
    while (last.seq() - from.seq() < EVENTS_A_FILE) {
      page.run();
      long after = last.seq();
      List<EventRow> events = database.read(tx -> AuditMapper.of(tx).events(after, EVENTS_AT_ONCE));
      for (EventRow event : events) {
        Long atMs = Event.read(event.preimage()).map(Event::atMs).orElse(null);
        if (atMs != null && atMs > until.toEpochMilli() && (atMs <= now.plus(AHEAD_MIN).toEpochMilli() || last.seq() == 0)) {
          return last;
        }
        if (event.seq() != last.seq() + 1
            || !Arrays.equals(Chain.next(last.chainHash(), event.seq(), Chain.leaf(event.preimage())), event.chainHash())) {
          throw brokenBehind(database, last.seq());
        }
        if (file != null) {
          file.add(event.toMessage());
        }
        last = new CutRow(event.seq(), event.chainHash(), null);
      }
      if (events.size() < EVENTS_AT_ONCE) {
        return last;
      }
    }
    return last;
  }

  private static IllegalStateException brokenBehind(Database database, long seq) {
    return new IllegalStateException(database.read(tx -> AuditMapper.of(tx).cut()).seq() > seq
        ? "a server truncated the audit log after event " + seq + " while it was being read; try again"
        : "the audit log was altered after event " + seq + "; run agwp-server audit verify for details");
  }
}
