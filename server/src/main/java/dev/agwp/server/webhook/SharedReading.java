package dev.agwp.server.webhook;

import dev.agwp.server.audit.AuditMapper;
import dev.agwp.server.event.EventWindow;
import dev.agwp.server.storage.Transaction;
import java.util.List;

/**
 * One reading of the log's end for many webhooks. Where each team has its own, most want nothing of what has just happened.
 *
 * @param unconcerned those that want no event up to {@code lastSeq}
 */
record SharedReading(List<WebhookRow> unconcerned, long lastSeq) {
  static final SharedReading NONE = new SharedReading(List.of(), 0);
  /** Who is further behind reads for itself, and holds up nobody. */
  private static final int BEHIND_MAX = 10_000;

  static SharedReading of(Transaction tx, List<WebhookRow> webhooks) {
    long head = AuditMapper.of(tx).head().seq();
    // At 0 or before the cut a webhook has to learn of that.
    long earliest = Math.max(head - BEHIND_MAX, Math.max(1, AuditMapper.of(tx).cut().seq()));
    List<WebhookRow> unconcerned = webhooks.stream().filter(webhook -> webhook.failures() == 0 && webhook.afterSeq() >= earliest).toList();
    long seq = unconcerned.stream().mapToLong(WebhookRow::afterSeq).min().orElse(head);
    while (seq < head && !unconcerned.isEmpty()) {
      EventWindow window = EventWindow.read(tx, seq);
      if (window.lastSeq() == seq) {
        return NONE;
      }
      unconcerned = unconcerned.stream().filter(webhook -> !window.hasWanted(webhook.filter(), webhook.afterSeq())).toList();
      seq = window.lastSeq();
    }
    return new SharedReading(unconcerned, seq);
  }

  String[] names() {
    return unconcerned.stream().map(WebhookRow::name).toArray(String[]::new);
  }
}
