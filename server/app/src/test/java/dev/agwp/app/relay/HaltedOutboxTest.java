package dev.agwp.app.relay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.app.AgwpCommand;
import dev.agwp.app.AgwpCommand.Ran;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class HaltedOutboxTest {
  private static final String REJECTED = "\"max_attempts\": 0";
  private static final String UNKNOWN_FIELD = "\"paylod\": {}";
  private static final String REPLACE = "\"sequence_mode\": \"replace\"";

  @EveryDatabase
  void invalid_row_halts_its_key_until_it_is_corrected_or_deleted(TestDatabase database) throws Exception {
    Api api = database.serve();
    try (TestDatabase application = Outboxes.ofSameKindAs(database)) {
      Outboxes.insert(application, row("a1"), row("b1"), row("a2", REJECTED), row("b2", UNKNOWN_FIELD), row("a3"), row("b3"), row("c1"));

      assertThat(relay(application, api).err()).contains("halts the sequence a of the queue q", "Halted sequences: 2.");
      Outboxes.insert(application, row("a4"), row("c2"), row("a5").replace("\"q\"", "\"other\""));
      assertThat(relay(application, api).status()).isOne();

      assertThat(jobs(api)).containsExactly("a1", "b1", "c1", "c2", "a5");
      assertThat(states(application)).containsExactly("halting", "halting", "waiting", "waiting", "waiting");

      application.change("update agwp_outbox set error = null, request = '" + row("a2") + "' where request like '%a2%'");
      relay(application, api);
      assertThat(jobs(api)).endsWith("a5", "a2", "a3", "a4");

      application.change("delete from agwp_outbox where request like '%b2%'");
      assertThat(relay(application, api).status()).isZero();
      assertThat(jobs(api)).endsWith("a4", "b3");
    }
  }

  @EveryDatabase
  void new_row_does_not_overtake_the_rows_of_a_halt_that_just_ended(TestDatabase database) throws Exception {
    try (TestDatabase application = Outboxes.ofSameKindAs(database); Outbox outbox = new Outbox(application.url())) {
      Outboxes.insert(application, row("a1", REJECTED), row("a2"));
      relay(application, database.serve());
      Outboxes.insert(application, row("a3"));
      List<OutboxRow> batch = outbox.take();
      application.change("delete from agwp_outbox where error like 'halting %'");

      assertThat(new Halts(outbox).check(Collections.singleton(new RowSequence("q", "a", false, true).id()))).isEmpty();

      assertThat(outbox.startsWith(batch)).isFalse();
      assertThat(outbox.take()).hasSize(2);
    }
  }

  @EveryDatabase
  void superseding_row_ends_the_halt_and_the_waiting_rows_are_never_sent(TestDatabase database) throws Exception {
    Api api = database.serve();
    try (TestDatabase application = Outboxes.ofSameKindAs(database)) {
      Outboxes.insert(application, row("a1", REJECTED), row("a2"), row("a3", REPLACE, REJECTED), row("a4"));
      relay(application, api);
      assertThat(jobs(api)).isEmpty();

      Outboxes.insert(application, row("a5"), row("a6", REPLACE), row("a7"), row("a8", REJECTED), row("a9"), row("b1", REJECTED), row("b2"),
          row("b3", "\"sequence_mode\": \"cancel\""), row("b4"));
      relay(application, api);

      assertThat(jobs(api)).containsExactly("a6", "a7", "b3", "b4");
      assertThat(states(application)).containsExactly("superseded", "superseded", "max_attempts", "superseded", "superseded", "halting",
          "waiting", "superseded", "superseded");
    }
  }

  @Test
  void rows_that_leave_no_gap_or_opt_out_or_were_set_aside_earlier_halt_nothing() throws Exception {
    try (TestDatabase database = TestDatabase.sqlite(); TestDatabase application = Outboxes.ofSameKindAs(database)) {
      Api api = database.serve();
      application.change("insert into agwp_outbox (request, error) values ('" + row("a1", REJECTED) + "', 'max_attempts must be at least 1')");
      Outboxes.insert(application, row("a2"), row("b1", REJECTED, "\"halt_on_failure\": false"), row("b2"), row("c1", "\"sequence_version\": 2"),
          row("c2", "\"sequence_version\": 1"), row("c3", "\"sequence_version\": 3"));

      relay(application, api);

      assertThat(jobs(api)).containsExactly("a2", "b2", "c1", "c3");
    }
  }

  @EveryDatabase
  void unreadable_rows_halt_their_key_in_a_table_without_the_indexes(TestDatabase database) throws Exception {
    Api api = database.serve();
    try (TestDatabase application = Outboxes.ofSameKindAs(database)) {
      application.change("drop index agwp_outbox_halts");
      application.change("drop index agwp_outbox_unsent");
      Outboxes.insert(application, row("a1", "\"payload\": {\"v\": \"" + "é".repeat(OutboxRow.MAX_REQUEST_BYTES / 2) + "\"}"),
          row("b1", "\"payload\": " + "[".repeat(5_000) + "]".repeat(5_000)), row("c1").replace("}", ", oops"), row("a2"), row("b2"), row("c2"),
          row("d1"));

      relay(application, api);

      assertThat(jobs(api)).containsExactly("d1");
    }
  }

  @EveryDatabase
  void concurrent_relays_agree_on_a_halt(TestDatabase database) throws Exception {
    Api api = database.serve();
    try (TestDatabase application = Outboxes.ofSameKindAs(database)) {
      Outboxes.insert(application, row("a1"), row("a2", REJECTED));
      insertCopies(application, row("a3"), 1_000);
      Outboxes.insert(application, row("b1"));

      Stream.generate(() -> CompletableFuture.supplyAsync(() -> relay(application, api), task -> new Thread(task).start())).limit(3).toList()
          .forEach(CompletableFuture::join);

      assertThat(jobs(api)).containsExactly("a1", "b1");
      assertThat(states(application)).hasSize(1_001).containsOnlyOnce("halting").containsOnly("halting", "waiting");
    }
  }

  @EveryDatabase
  void statements_of_a_batch_do_not_scan_the_waiting_rows(TestDatabase database) throws Exception {
    Properties statements = new Properties();
    try (TestDatabase application = Outboxes.ofSameKindAs(database);
        InputStream in = Outbox.class.getResourceAsStream(database.isPostgresql() ? "postgresql.properties" : "sqlite.properties")) {
      statements.load(in);
      insertCopies(application, row("a1"), 5_000);
      application.change("update agwp_outbox set error = 'waiting ' || (1000000000000000 + position % 300) || ': an earlier row'");
      application.change("analyze agwp_outbox");
      String tags = IntStream.range(0, 250).mapToObj(n -> "\"halting " + n + "\"").collect(Collectors.joining(",", "'[", "]'"));

      for (String name : List.of("findTags", "clearErrors")) {
        String explain = database.isPostgresql() ? "explain " : "explain query plan ";
        assertThat(String.join("\n", application.rows(explain + statements.getProperty(name).replace("?", tags))))
            .contains("agwp_outbox_halts").doesNotContain("Seq Scan", "SCAN agwp_outbox");
      }
    }
  }

  /** The label's first letter is the sequence key. The extra fields precede the key, as they can in an application's JSON. */
  private static String row(String label, String... fields) {
    return Stream.concat(Stream.of(fields), Stream.of("\"queue\": \"q\", \"sequence_key\": \"%.1s\", \"type\": \"%s\"".formatted(label, label)))
        .collect(Collectors.joining(", ", "{", "}"));
  }

  private static void insertCopies(TestDatabase application, String request, int copies) {
    application.change("with recursive numbers (n) as (select 1 union all select n + 1 from numbers where n < " + copies + ") "
        + "insert into agwp_outbox (request) select '" + request + "' from numbers");
  }

  /** Returns the labels of the enqueued rows, oldest first. */
  private static List<String> jobs(Api api) {
    List<String> labels = new ArrayList<>(api.get("/v1/jobs").ok().findValuesAsText("type"));
    Collections.reverse(labels);
    return labels;
  }

  /** Returns the first word of each row's error. */
  private static List<String> states(TestDatabase application) {
    return application.rows("select error from agwp_outbox order by position").stream().map(error -> error.split(" ", 2)[0]).toList();
  }

  private static Ran relay(TestDatabase application, Api api) {
    return AgwpCommand.here("relay", "--once", "--source", application.url(), "--server", api.base().toString());
  }
}
