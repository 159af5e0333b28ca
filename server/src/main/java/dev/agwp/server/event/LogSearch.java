package dev.agwp.server.event;

import dev.agwp.server.audit.AuditMapper;
import dev.agwp.server.audit.EventRow;
import dev.agwp.spec.audit.Event;
import java.util.Optional;

/** Finds a time in the audit log, which has no index by time and is only roughly in that order: an event gets its place when it is committed. */
final class LogSearch {
  /** As long as a call may take, as a rule. */
  private static final long DISORDER_MS = 10_000;
  /** Fewer than so many in a row may be later than that, as where a commit has hung: the largest batch leaves half as many. */
  private static final int LATE_EVENTS = 2_000;

  private final AuditMapper log;
  private final long cut;

  LogSearch(AuditMapper log) {
    this.log = log;
    this.cut = log.cut().seq();
  }

  /** A place before all events of this time and later ones. */
  long before(long timeMs) {
    long upTo = log.head().seq();
    while (true) {
      long place = byHalves(timeMs - DISORDER_MS, upTo);
      Optional<EventRow> passedOver = firstSince(timeMs, Math.max(cut, place - LATE_EVENTS), place);
      if (passedOver.isEmpty()) {
        return place;
      }
      upTo = passedOver.get().seq() - 1;
    }
  }

  private long byHalves(long timeMs, long upTo) {
    long low = cut;
    long high = upTo;
    while (low < high) {
      long middle = low + (high - low) / 2;
      if (log.events(middle, 1).stream().anyMatch(row -> isBefore(row, timeMs))) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private Optional<EventRow> firstSince(long timeMs, long after, long upTo) {
    return log.events(after, (int) (upTo - after)).stream().filter(row -> row.seq() <= upTo && !isBefore(row, timeMs)).findFirst();
  }

  private static boolean isBefore(EventRow row, long timeMs) {
    return Event.read(row.preimage()).filter(event -> event.atMs() < timeMs).isPresent();
  }
}
