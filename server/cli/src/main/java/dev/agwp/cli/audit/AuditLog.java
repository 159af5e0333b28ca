package dev.agwp.cli.audit;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.Queries.ListAuditEventsQuery;
import dev.agwp.sdk.model.AuditEvent;
import dev.agwp.sdk.nullness.Nullable;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads and formats audit events. */
public final class AuditLog {
  static final int MAX_SEARCHED = 100_000;
  private static final int PAGE = 1_000;

  private AuditLog() {}

  /** Returns the events up to the current end of the log, oldest first. Pages are read on demand. */
  static Stream<AuditEvent> all(AgwpClient api) {
    long last = api.getAuditHead().getSeq();
    return api.listAuditEventsAll(new ListAuditEventsQuery().after(0L).limit(PAGE)).stream().takeWhile(event -> event.getSeq() <= last);
  }

  /** Returns the latest matches among the last {@link #MAX_SEARCHED} events, oldest first. */
  static List<AuditEvent> latest(AgwpClient api, int limit, Predicate<AuditEvent> filter) {
    List<AuditEvent> found = new ArrayList<>();
    long last = api.getAuditHead().getSeq();
    for (long upTo = last; upTo > Math.max(0, last - MAX_SEARCHED) && found.size() < limit; upTo -= PAGE) {
      long end = upTo;
      // If old events were deleted, the page starts later and extends past the end.
      List<AuditEvent> page = api.listAuditEvents(new ListAuditEventsQuery().after(Math.max(0, end - PAGE)).limit(PAGE)).getEvents();
      found.addAll(0, page.stream().filter(event -> event.getSeq() <= end).filter(filter).toList());
    }
    return found.stream().skip(Math.max(0, found.size() - limit)).toList();
  }

  /** Returns the time, kind, caller, target and details. An event that is corrupt or from a later release has only its number. */
  public static String[] cells(AuditEvent event) {
    return new String[] {event.getAt() == null ? "" : event.getAt().toInstant().truncatedTo(ChronoUnit.SECONDS).toString(),
        Objects.requireNonNullElse(event.getKind(), "event " + event.getSeq() + " cannot be read"), caller(event.getPrincipal(), event.getWorker()),
        join(" ", event.getQueue(), event.getJobId(), event.getSubject()), join(" ", event.getOutcome(), event.getReason(), event.getDetail())};
  }

  /** Formats a caller like {@code claimed_by}. */
  public static String caller(@Nullable String principal, @Nullable String worker) {
    return join("|", principal, worker);
  }

  private static String join(String separator, @Nullable String... parts) {
    return Stream.of(parts).filter(Objects::nonNull).collect(Collectors.joining(separator));
  }
}
