package dev.agwp.server.webhook;

import dev.agwp.server.audit.AuditMapper;
import dev.agwp.server.event.EventWindow;
import dev.agwp.server.storage.Transaction;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * One reading of the log for many webhooks, where most of them stand. Where each team has its own, most want nothing of what happens.
 *
 * @param wanted for each that it was read for
 * @param lastSeq how far it was read
 * @param isAtEnd whether the log ended there
 */
record SharedReading(Map<WebhookRow, EventWindow> wanted, long lastSeq, boolean isAtEnd) {
  static final SharedReading NONE = new SharedReading(Map.of(), 0, false);
  /** The others of a batch are not sent to meanwhile. */
  private static final int WINDOWS_MAX = 10;
  /** Who is further behind the middle one reads for itself. */
  private static final int BEHIND_MAX = WINDOWS_MAX / 2 * EventWindow.EVENTS_MAX;

  /** @param eventsMax for one of them, for which the reading ends there */
  static SharedReading of(Transaction tx, List<WebhookRow> webhooks, int eventsMax) {
    long head = AuditMapper.of(tx).head().seq();
    List<WebhookRow> left = new ArrayList<>(together(webhooks, AuditMapper.of(tx).cut().seq()));
    Map<WebhookRow, EventWindow> wanted = new HashMap<>();
    long seq = 0;
    for (int read = 0; read < WINDOWS_MAX && seq < head && !left.isEmpty(); read++) {
      EventWindow window = EventWindow.read(tx, Math.max(seq, left.get(0).afterSeq()));
      for (WebhookRow webhook : left) {
        EventWindow before = wanted.getOrDefault(webhook, new EventWindow(List.of(), webhook.afterSeq()));
        if (before.lastSeq() < window.lastSeq()) {
          wanted.put(webhook, before.andWanted(window, webhook.filter(), eventsMax));
        }
      }
      left.removeIf(webhook -> wanted.containsKey(webhook) && wanted.get(webhook).events().size() == eventsMax);
      seq = window.lastSeq();
    }
    return new SharedReading(wanted, seq, seq >= head);
  }

  /** By their places. Not one that is at 0 or before the cut, which has to learn of that, nor one that waits at an event that failed. */
  private static List<WebhookRow> together(List<WebhookRow> webhooks, long cutSeq) {
    List<WebhookRow> all = webhooks.stream().filter(webhook -> webhook.failures() == 0 && webhook.afterSeq() >= Math.max(1, cutSeq))
        .sorted(Comparator.comparingLong(WebhookRow::afterSeq)).toList();
    return all.stream().filter(webhook -> webhook.afterSeq() >= all.get(all.size() / 2).afterSeq() - BEHIND_MAX).toList();
  }

  /** Whether it wants no event up to {@link #lastSeq}. */
  boolean passes(WebhookRow webhook) {
    return wanted.containsKey(webhook) && wanted.get(webhook).events().isEmpty();
  }
}
