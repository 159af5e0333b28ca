package dev.agwp.cli.audit;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.cli.client.Server;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The audit log as the contract answers it: by numbers, a page at a time. */
public final class AuditLog {
  static final int LOOKED_AT_MAX = 100_000;
  private static final int PAGE = 1_000;

  private final Server server;

  AuditLog(Server server) {
    this.server = server;
  }

  long last() {
    return server.get("/v1/audit/head").path("seq").asLong();
  }

  List<JsonNode> after(long seq) {
    return Server.items(server.get("/v1/audit/events?limit=" + PAGE + "&after=" + seq), "events").toList();
  }

  /** Returns the events up to the current end of the log, oldest first. Pages are read on demand. */
  Stream<JsonNode> all() {
    long last = last();
    return Stream.iterate(after(0), page -> !page.isEmpty(), page -> after(page.get(page.size() - 1).path("seq").asLong()))
        .flatMap(List::stream).takeWhile(event -> event.path("seq").asLong() <= last);
  }

  /** The latest that are wanted, among the last {@link #LOOKED_AT_MAX}; in their order. */
  List<JsonNode> latest(int most, Predicate<JsonNode> isWanted) {
    Deque<JsonNode> found = new ArrayDeque<>();
    long last = last();
    for (long upTo = last; upTo > Math.max(0, last - LOOKED_AT_MAX) && found.size() < most; upTo -= PAGE) {
      long end = upTo;
      // Where old events were removed, the page begins later and goes on further.
      List<JsonNode> page = after(Math.max(0, upTo - PAGE)).stream().filter(event -> event.path("seq").asLong() <= end).toList();
      for (int i = page.size() - 1; i >= 0 && found.size() < most; i--) {
        if (isWanted.test(page.get(i))) {
          found.addFirst(page.get(i));
        }
      }
    }
    return List.copyOf(found);
  }

  /** What a person reads of an event: when, what, who, where, and what else is known. */
  public static String[] cells(JsonNode event) {
    // One that is damaged, or of a later release, has nothing but its number and its bytes.
    String at = event.has("at") ? Instant.parse(event.path("at").asText()).truncatedTo(ChronoUnit.SECONDS).toString() : "";
    return new String[] {at, event.path("kind").asText("event " + event.path("seq") + " cannot be read"), caller(event),
        text(event, " ", "queue", "job_id", "subject"), text(event, " ", "outcome", "reason", "detail")};
  }

  /** As {@code claimed_by} has it; empty when nobody called. */
  public static String caller(JsonNode message) {
    return text(message, "|", "principal", "worker");
  }

  private static String text(JsonNode message, String between, String... fields) {
    return Stream.of(fields).filter(message::has).map(field -> message.path(field).asText()).collect(Collectors.joining(between));
  }
}
