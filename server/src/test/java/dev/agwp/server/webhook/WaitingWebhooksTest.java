package dev.agwp.server.webhook;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.message.AuditEvent;
import dev.agwp.server.message.UpdateWebhookRequest;
import dev.agwp.server.storage.Database;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.Webhooks;
import dev.agwp.testing.Thorough;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Webhooks whose receivers have failed, or that are behind. */
@Execution(ExecutionMode.CONCURRENT)
@Thorough
final class WaitingWebhooksTest {
  private static final String THOUSAND_JOBS = "{\"jobs\": [" + String.join(",", Collections.nCopies(999, "{\"queue\": \"q\"}"))
      + ", {\"queue\": \"rare\"}]}";

  @EveryDatabase
  void one_that_went_on_with_what_was_left_loses_nothing_unseen_to_the_next_cut(TestDatabase database) {
    Api api = database.serve(Webhooks.LOOPBACK);
    api.patch("/v1/webhooks/ci", Webhooks.PAUSED).ok();
    Stream.generate(api::aQueuedJob).limit(4).toList();
    AuditRows.awaitSealed(database);
    database.change("insert into audit_cut select 1, seq, chain_hash, 'none' from audit_event where seq = 2");
    api.patch("/v1/webhooks/ci", "{\"after\": 0, \"paused\": false}").ok();
    await().until(() -> api.get("/v1/webhooks/ci").text().contains("event 3 was not delivered"));

    database.change("update audit_cut set seq = 4");

    await().until(() -> api.get("/v1/webhooks/ci").text().contains("events 3 to 4 are no longer kept"));
  }

  @Test
  void many_that_are_behind_leave_connections_for_calls_and_all_catch_up() throws SQLException {
    int webhooks = 15;
    try (TestDatabase database = TestDatabase.postgresql()) {
      Api api = database.serve(Webhooks.LOOPBACK);
      IntStream.range(0, webhooks).forEach(i -> api.patch("/v1/webhooks/w" + i, Webhooks.PAUSED).ok());
      AuditRows.awaitSealed(database);

      try (Connection other = database.connect(); Statement statement = other.createStatement()) {
        statement.execute("begin; lock table audit_cut");
        database.change("update webhook set paused = false, after_seq = 1, kinds = 'job_failed'");
        Callable<Long> reading = () -> database.number("select count(*) from pg_stat_activity "
            + "where datname = current_database() and wait_event_type = 'Lock' and query like '%audit_cut%'");
        await().until(() -> database.number("select count(*) from webhook where turn is not null") == webhooks);

        assertThat(await().until(reading, sessions -> sessions > 0)).isLessThanOrEqualTo(2);
      }

      await().until(() -> database.number("select count(*) from webhook where after_seq = (select seq from audit_head)") == webhooks);
    }
  }

  @EveryDatabase
  void many_that_want_nothing_go_on_as_one_and_none_passes_what_it_wants(TestDatabase database) {
    Api api = database.serve(Webhooks.LOOPBACK);
    List<String> names = List.of("cut", "early", "had-it", "idle", "late", "other");
    names.forEach(name -> api.patch("/v1/webhooks/" + name, Webhooks.PAUSED).ok());
    api.post("/v1/jobs", "{\"queue\": \"early\"}").ok();
    api.post("/v1/jobs", "{\"queue\": \"had-it\"}").ok();
    api.post("/v1/jobs/batch", THOUSAND_JOBS).ok();
    api.post("/v1/jobs", "{\"queue\": \"late\"}").ok();
    AuditRows.awaitSealed(database);
    database.change("insert into audit_cut select 1, seq, chain_hash, 'none' from audit_event where seq = 2");

    database.change("update webhook set paused = 1 = 0, queue = name, after_seq = case name when 'cut' then 1 when 'had-it' then 8 else 2 end");

    await().untilAsserted(() -> assertThat(database.rows("select name, coalesce(last_error, cast(after_seq as text)) from webhook order by name"))
        .zipSatisfy(List.of("cut|events 2 to 2 are no longer kept", "early|event 7 was not", "had-it|1009", "idle|1009", "late|event 1009 was not",
            "other|1009"), (row, expected) -> assertThat(row).startsWith(expected)));
    if (database.isPostgresql()) {
      assertThat(database.number("select count(distinct cast(xmin as text)) from webhook where failures = 0")).as("transactions").isOne();
    }
  }

  @EveryDatabase
  void the_log_is_read_where_most_stand_however_far_behind_and_for_ten_thousand_events(TestDatabase database) {
    Api api = database.serve();
    IntStream.range(0, 18).forEach(i -> api.post("/v1/jobs/batch", THOUSAND_JOBS).ok());
    AuditRows.awaitSealed(database);

    try (Database opened = AgwpDatabase.open(database.url())) {
      assertThat(read(opened, at(999, "x"), at(1_000, "x"), at(6_000, "x"), at(6_000, "q"), at(11_000, "x")))
          .containsOnly(entry("x1000", "[] to 11000"), entry("x6000", "[] to 11000"), entry("q6000", "[6001, 6002, 6003] to 6003"));
      assertThat(read(opened, at(1, "q"), at(2, "q"), at(17_000, "x"))).as("what lies between is not read")
          .containsOnly(entry("q1", "[2, 3, 4] to 4"), entry("q2", "[3, 4, 5] to 5"), entry("x17000", "[] to 18000"));
      assertThat(read(opened, at(15_999, "rare"), at(16_000, "rare")))
          .containsOnly(entry("rare15999", "[16000, 17000, 18000] to 18000"), entry("rare16000", "[17000, 18000] to 18000"));
    }
  }

  private static Map<String, String> read(Database database, WebhookRow... webhooks) {
    return database.read(tx -> SharedReading.of(tx, List.of(webhooks), 3)).wanted().entrySet().stream().collect(toMap(each -> each.getKey().name(),
        each -> each.getValue().events().stream().map(AuditEvent::getSeq).toList() + " to " + each.getValue().lastSeq()));
  }

  private static WebhookRow at(long afterSeq, String queue) {
    return new WebhookRow(queue + afterSeq, "u", "s", null, queue, "", false, afterSeq, 0, null, 0, "turn");
  }

  @EveryDatabase
  void one_that_was_changed_while_the_log_was_read_for_it_is_not_passed_over(TestDatabase database) {
    Api api = database.serve();
    String[] names = {"changed", "same", "taken-over"};
    Stream.of(names).forEach(name -> database.change("insert into webhook (name, url, secret, after_seq) values ('" + name + "', 'u', 's', 0)"));
    api.aQueuedJob();
    AuditRows.awaitSealed(database);

    try (Database opened = AgwpDatabase.open(database.url())) {
      opened.inTransaction(tx -> WebhookMapper.of(tx).takeTurns("mine", 30_000, names.length));
      opened.inTransaction(tx -> WebhookMapper.of(tx).change("changed", new UpdateWebhookRequest().queue("q"), 0, 30_000));
      database.change("update webhook set turn = 'theirs' where name = 'taken-over'");
      opened.inTransaction(tx -> WebhookMapper.of(tx).passOver(names, "mine", 1, 60_000));

      assertThat(database.rows("select name, after_seq, coalesce(turn, 'free') from webhook order by name"))
          .containsExactly("changed|0|free", "same|1|free", "taken-over|0|theirs");
      List<WebhookRow> dueAtOnce = opened.inTransaction(tx -> WebhookMapper.of(tx).takeTurns("next", 30_000, names.length));
      assertThat(dueAtOnce).isEmpty();
    }
  }

  @EveryDatabase
  void one_that_has_failed_comes_after_the_others_but_not_for_ever(TestDatabase database) {
    Api api = database.serve(Webhooks.LOOPBACK);
    Stream.of("failed-now", "failed-long-ago", "well").forEach(name -> api.patch("/v1/webhooks/" + name, Webhooks.PAUSED).ok());
    AuditRows.awaitSealed(database);
    api.server().close();
    database.change("update webhook set paused = 1 = 0, after_seq = 0, failures = case name when 'well' then 0 else 50 end, "
        + "next_at = case name when 'failed-long-ago' then 1000 when 'failed-now' then 61000 else 62000 end");

    try (Database opened = AgwpDatabase.open(database.url())) {
      assertThat(Stream.generate(() -> opened.inTransaction(tx -> WebhookMapper.of(tx).takeTurns("turn", 30_000, 1)).get(0).name()).limit(3))
          .containsExactly("failed-long-ago", "well", "failed-now");
    }
  }
}
