package dev.agwp.server.webhook;

import dev.agwp.server.message.UpdateWebhookRequest;
import dev.agwp.server.storage.Transaction;
import java.util.List;
import org.apache.ibatis.annotations.Param;

/** The statements of WebhookMapper.xml. A null row means that there is none. */
public interface WebhookMapper {
  static WebhookMapper of(Transaction tx) {
    return tx.mapper(WebhookMapper.class);
  }

  int ensure(@Param("name") String name, @Param("to") UpdateWebhookRequest settings, @Param("afterSeq") long afterSeq);

  /**
   * @param overlapMs for how long a secret that is replaced signs too
   * @param turnMs how long a turn lasts at most
   */
  WebhookRow change(@Param("name") String name, @Param("to") UpdateWebhookRequest settings, @Param("overlapMs") long overlapMs,
      @Param("turnMs") long turnMs);

  WebhookRow find(@Param("name") String name);

  WebhookRow lock(@Param("name") String name);

  /** @param patterns of queues; null for all */
  List<WebhookRow> list(@Param("patterns") List<String> patterns, @Param("afterName") String afterName, @Param("rowsMax") int rowsMax);

  WebhookRow remove(@Param("name") String name);

  List<WebhookRow> takeTurns(@Param("turn") String turn, @Param("turnMs") long turnMs, @Param("rowsMax") int rowsMax);

  /** The database's clock in milliseconds; null where the turn is lost, or the webhook was changed. */
  Long nowInTurn(@Param("webhook") WebhookRow webhook);

  // Of who has taken a turn: 0 when it has lost that.

  int moveOn(@Param("webhook") WebhookRow webhook, @Param("afterSeq") long afterSeq);

  int endTurn(@Param("webhook") WebhookRow webhook);

  int passOver(@Param("names") String[] names, @Param("turn") String turn, @Param("afterSeq") long afterSeq, @Param("restMs") long restMs);

  int fail(@Param("webhook") WebhookRow webhook, @Param("why") String why, @Param("gone") boolean gone, @Param("waitMs") int waitMs);
}
