package dev.agwp.server.event;

import static dev.agwp.server.problem.ErrorCode.INVALID_ARGUMENT;
import static dev.agwp.server.problem.ErrorCode.NOT_FOUND;

import dev.agwp.server.audit.AuditMapper;
import dev.agwp.server.audit.EventRow;
import dev.agwp.server.message.AuditEvent;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.Reason;
import dev.agwp.server.storage.Transaction;
import java.util.List;
import java.util.stream.Stream;

/**
 * The next sealed events behind a place in the audit log, which is all that who follows it has to keep (ADR-0051).
 *
 * @param lastSeq from where to go on
 */
public record EventWindow(List<AuditEvent> events, long lastSeq) {
  public static final int EVENTS_MAX = 1_000;

  /**
   * @param after 0 for the oldest that are kept
   * @throws ApiException {@code not_found} when the next event is no longer kept
   */
  public static EventWindow read(Transaction tx, long after) {
    List<EventRow> rows = AuditMapper.of(tx).eventsBehindCut(after, EVENTS_MAX);
    if (rows.isEmpty()) {
      return new EventWindow(List.of(), after);
    }
    if (after > 0 && rows.get(0).seq() > after + 1) {
      throw new ApiException(NOT_FOUND, "events " + (after + 1) + " to " + (rows.get(0).seq() - 1)
          + " are no longer kept; set after to 0 to continue from the oldest retained event").because(Reason.REMOVED);
    }
    return new EventWindow(rows.stream().map(EventRow::toMessage).toList(), rows.get(rows.size() - 1).seq());
  }

  /**
   * The place that a caller names; the end of the log for null.
   *
   * @throws ApiException {@code invalid_argument} when it is beyond that
   */
  public static long start(Transaction tx, Long after) {
    long last = AuditMapper.of(tx).head().seq();
    if (after != null && after > last) {
      throw new ApiException(INVALID_ARGUMENT, "after must be at most " + last + ", the last event of this database, got " + after).at("after");
    }
    return after == null ? last : after;
  }

  public List<AuditEvent> wanted(EventFilter filter) {
    return events.stream().filter(filter::wants).toList();
  }

  /** These, and the wanted ones behind them in the next, but no more than so many in all: it ends sooner than the next then. */
  public EventWindow andWanted(EventWindow next, EventFilter filter, int eventsMax) {
    List<AuditEvent> all = Stream.concat(events.stream(), next.events.stream().filter(event -> event.getSeq() > lastSeq && filter.wants(event)))
        .limit(eventsMax).toList();
    return new EventWindow(all, all.size() == eventsMax ? all.get(eventsMax - 1).getSeq() : next.lastSeq);
  }

  /** Whether there may be more behind it. */
  boolean isFull() {
    return events.size() == EVENTS_MAX;
  }
}
