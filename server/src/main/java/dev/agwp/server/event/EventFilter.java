package dev.agwp.server.event;

import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.job.SearchJobs;
import dev.agwp.server.message.AuditEvent;
import dev.agwp.spec.audit.EventKind;
import java.util.List;
import java.util.stream.Stream;

/**
 * Which events somebody wants, and may see; null asks for nothing.
 *
 * @param kinds none for all but heartbeats
 */
public record EventFilter(NamePatterns visible, String queue, String jobId, List<String> kinds) {
  private static final List<String> KINDS = Stream.of(EventKind.values()).map(EventKind::word).toList();
  private static final String HEARTBEAT = EventKind.JOB_HEARTBEAT.word();

  /** @param kinds separated by commas; null or empty for none */
  public static List<String> kinds(String kinds) {
    return kinds == null || kinds.isEmpty() ? List.of() : List.of(kinds.split(",", -1));
  }

  /** @throws ApiException {@code invalid_argument} for a kind that there is not, of which one would wait to hear for ever */
  public static void checkKinds(String kinds) {
    kinds(kinds).forEach(kind -> SearchJobs.checkKnown("kinds", KINDS, kind));
  }

  boolean wants(AuditEvent event) {
    return event.getKind() != null
        && (kinds.isEmpty() ? !event.getKind().equals(HEARTBEAT) : kinds.contains(event.getKind()))
        && (jobId == null || jobId.equals(event.getJobId()))
        && (queue == null || queue.equals(event.getQueue()))
        && (visible.areAll() || event.getQueue() != null && visible.allow(event.getQueue()));
  }
}
