package dev.agwp.server.webhook;

import dev.agwp.server.audit.AuditMapper;
import dev.agwp.server.event.EventWindow;
import dev.agwp.server.storage.Transaction;
import java.util.Comparator;
import java.util.List;

/**
 * One reading of the log for many webhooks, where most of them stand. Where each team has its own, most want nothing of what happens.
 *
 * @param unconcerned those that want no event up to {@code lastSeq}
 * @param isAtEnd whether the log ended there
 */
record SharedReading(List<WebhookRow> unconcerned, long lastSeq, boolean isAtEnd) {
  /** The others of a batch are not sent to meanwhile. */
  private static final int WINDOWS_MAX = 10;
  /** Who is further behind the middle one reads for itself. */
  private static final int BEHIND_MAX = WINDOWS_MAX / 2 * EventWindow.EVENTS_MAX;

  static SharedReading of(Transaction tx, List<WebhookRow> webhooks) {
    long head = AuditMapper.of(tx).head().seq();
    List<WebhookRow> left = together(webhooks, AuditMapper.of(tx).cut().seq());
    long seq = 0;
    for (int read = 0; read < WINDOWS_MAX && seq < head && !left.isEmpty(); read++) {
      EventWindow window = EventWindow.read(tx, Math.max(seq, left.get(0).afterSeq()));
      left = left.stream().filter(webhook -> !window.hasWanted(webhook.filter(), webhook.afterSeq())).toList();
      seq = window.lastSeq();
    }
    long lastSeq = seq;
    return new SharedReading(left.stream().filter(webhook -> webhook.afterSeq() < lastSeq).toList(), lastSeq, lastSeq >= head);
  }

  /** By their places. Not one that is at 0 or before the cut, which has to learn of that, nor one that waits at an event that failed. */
  private static List<WebhookRow> together(List<WebhookRow> webhooks, long cutSeq) {
    List<WebhookRow> all = webhooks.stream().filter(webhook -> webhook.failures() == 0 && webhook.afterSeq() >= Math.max(1, cutSeq))
        .sorted(Comparator.comparingLong(WebhookRow::afterSeq)).toList();
    return all.stream().filter(webhook -> webhook.afterSeq() >= all.get(all.size() / 2).afterSeq() - BEHIND_MAX).toList();
  }

  String[] names() {
    return unconcerned.stream().map(WebhookRow::name).toArray(String[]::new);
  }
}
