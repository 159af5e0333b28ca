package dev.agwp.app.relay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.app.AgwpCommand;
import dev.agwp.app.AgwpCommand.Ran;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.PgBouncer;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.faults.Gateway;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

final class RelayTest {
  private static final String JOB = "{\"queue\": \"q\"}";

  @EveryDatabase
  void rows_become_jobs_in_order_with_their_payloads_unchanged(TestDatabase database) throws Exception {
    Api api = database.serve();
    String payload = "{\"z\":9007199254740993,\"a\":1.10,\"text\":\"größer" + "😀x".repeat(5_000) + "\"}";
    try (TestDatabase application = Outboxes.ofSameKindAs(database)) {
      Outboxes.insert(application, JOB, "{\"queue\": \"q\", \"name\": \"n\"}", "{\"queue\": \"q\", \"name\": \"n\", \"payload\": " + payload + "}",
          JOB);
      List<String> ids = application.rows("select id from agwp_outbox order by position");

      Ran relay = relay(application, api);

      assertThat(relay.status()).as(relay.output()).isZero();
      assertThat(database.rows("select options->'submission'->>'request_id' from job_definition order by seq")).isEqualTo(ids);
      assertThat(database.rows("select payload from job_definition order by seq")).containsExactly("{}", "{}", payload, "{}");
      assertThat(application.number("select count(*) from agwp_outbox")).isZero();
    }
  }

  @Test
  void named_rows_share_a_request_but_cannot_refer_to_each_other() throws Exception {
    try (TestDatabase database = TestDatabase.sqlite(); TestDatabase application = Outboxes.ofSameKindAs(database);
        Gateway gateway = new Gateway(database.serve())) {
      List<String> calls = new CopyOnWriteArrayList<>();
      gateway.answers(call -> !calls.add(call), 200, "");
      Outboxes.insert(application, Stream.of("\"name\": \"a\"", "\"name\": \"b\"", "\"name\": \"a\"", "\"name\": \"c\"", "\"after\": [\"c\"]",
          "\"name\": \"d\"", "\"after\": [\"e\"]", "\"name\": \"e\"").map(field -> "{\"queue\": \"q\", " + field + "}").toArray(String[]::new));

      AgwpCommand.here("relay", "--once", "--source", application.url(), "--server", gateway.uri().toString());

      assertThat(calls).filteredOn(call -> call.startsWith("POST /v1/jobs/batch ")).hasSize(2);
      assertThat(database.number("select count(*) from job")).isEqualTo(6);
      assertThat(application.rows("select error from agwp_outbox")).hasSize(2).allMatch(error -> error.contains("after"));
    }
  }

  @Test
  void rows_stay_in_the_outbox_if_the_server_is_too_old() throws Exception {
    try (TestDatabase database = TestDatabase.sqlite(); TestDatabase application = Outboxes.ofSameKindAs(database);
        Gateway gateway = new Gateway(database.serve())) {
      gateway.answers(call -> call.startsWith("GET / "), 200, "{\"name\": \"AGWP\", \"version\": \"1.9.0\"}");
      Outboxes.insert(application, JOB);

      Ran relay = AgwpCommand.here("relay", "--once", "--source", application.url(), "--server", gateway.uri().toString());

      assertThat(relay.status()).isOne();
      assertThat(relay.err()).contains("needs AGWP server 1.10.0 or later");
      assertThat(database.number("select count(*) from job")).isZero();
      assertThat(application.number("select count(*) from agwp_outbox where error is null")).isOne();
    }
  }

  @Test
  void rows_stay_in_the_outbox_if_a_gateway_responds_instead_of_the_server() throws Exception {
    try (TestDatabase database = TestDatabase.sqlite(); TestDatabase application = Outboxes.ofSameKindAs(database);
        Gateway gateway = new Gateway(database.serve())) {
      gateway.answers(call -> call.startsWith("POST "), 200, "{\"status\": \"ok\"}");
      for (int rows = 1; rows <= 2; rows++) {
        Outboxes.insert(application, JOB);

        Ran relay = AgwpCommand.here("relay", "--once", "--source", application.url(), "--server", gateway.uri().toString());

        assertThat(relay.status()).isEqualTo(69);
        assertThat(relay.err()).contains("not an AGWP response").doesNotContain("may still have been applied");
        assertThat(application.number("select count(*) from agwp_outbox where error is null")).isEqualTo(rows);
      }
    }
  }

  @EveryDatabase
  void invalid_rows_are_set_aside_and_the_others_are_sent(TestDatabase database, @TempDir Path directory) throws Exception {
    Path token = Files.writeString(directory.resolve("token"), database.aToken("relay", new NamePatterns(List.of("q")), Scope.ENQUEUE));
    Api api = database.serve();
    try (TestDatabase application = Outboxes.ofSameKindAs(database)) {
      Outboxes.insert(application, JOB, "[]", "{\"queue\": \"q\", \"paylod\": {}}", JOB, "{\"queue\": \"q\", \"max_attempts\": 0}",
          "{\"queue\": \"other\"}", JOB);

      Ran relay = relay(application, api, "--token-file", token.toString());

      assertThat(relay.status()).isOne();
      assertThat(database.number("select count(*) from job")).isEqualTo(3);
      assertThat(application.rows("select error from agwp_outbox order by position")).zipSatisfy(
          List.of("JSON object", "unknown field paylod", "max_attempts must be", "queue is not allowed"),
          (error, expected) -> assertThat(error).contains(expected));
    }
  }

  @EveryDatabase
  void rows_that_violate_the_contract_are_set_aside_and_the_others_are_sent(TestDatabase database) throws Exception {
    Api api = database.serve();
    api.post("/v1/queues/q/contract", """
        {"document": {"openapi": "3.1.0", "info": {"title": "Q", "version": "1"}, "paths": {"/": {"post": {
          "requestBody": {"content": {"application/json": {
            "schema": {"type": "object", "required": ["v"], "properties": {"v": {"type": "integer"}}}}}},
          "responses": {"200": {"description": "Done"}}}}}}}""").ok();
    try (TestDatabase application = Outboxes.ofSameKindAs(database)) {
      Outboxes.insert(application, withValue("1"), withValue("\"two\""), withValue("3"), JOB, "{\"queue\": \"other\", \"payload\": {\"w\": 5}}",
          "{\"queue\": \"q\", \"type\": \"refund\", \"payload\": {\"v\": 6}}", withValue("7"));

      Ran relay = relay(application, api);

      assertThat(relay.output()).contains("Rows enqueued: 4. Rows set aside: 3.");
      assertThat(database.rows("select payload from job_definition order by seq"))
          .containsExactly("{\"v\":1}", "{\"v\":3}", "{\"w\":5}", "{\"v\":7}");
      assertThat(application.rows("select error from agwp_outbox order by position")).zipSatisfy(
          List.of(": payload/v must", ": payload/v is required", ": type "),
          (error, expected) -> assertThat(error).contains("does not fit the contract", expected));
    }
  }

  @EveryDatabase
  void credential_without_the_scope_leaves_the_rows_unsent(TestDatabase database, @TempDir Path directory) throws Exception {
    Path token = Files.writeString(directory.resolve("token"), database.aToken("relay", Scope.READ));
    Api api = database.serve();
    try (TestDatabase application = Outboxes.ofSameKindAs(database)) {
      Outboxes.insert(application, JOB);

      assertThat(relay(application, api, "--token-file", token.toString()).status()).isOne();

      assertThat(application.number("select count(*) from agwp_outbox where error is null")).isOne();
    }
  }

  @EveryDatabase
  void row_whose_job_was_sent_and_deleted_is_removed_without_a_new_job(TestDatabase database) throws Exception {
    Api api = database.serve();
    try (TestDatabase application = Outboxes.ofSameKindAs(database)) {
      Outboxes.insert(application, JOB);
      String id = application.rows("select id from agwp_outbox").get(0);
      api.cancel(api.aQueuedJob("\"request_id\": \"" + id + "\"")).ok();
      database.deleteJobs("true");

      assertThat(relay(application, api).status()).isZero();

      assertThat(database.number("select count(*) from job")).isZero();
      assertThat(application.number("select count(*) from agwp_outbox")).isZero();
    }
  }

  @EveryDatabase
  void malformed_rows_are_set_aside_with_their_reasons_and_never_altered(TestDatabase database) throws Exception {
    Api api = database.serve();
    try (TestDatabase application = Outboxes.ofSameKindAs(database)) {
      Outboxes.insert(application, withValue("\"\\ud83d\""), withValue("\"\\ud83d\\ude00\""), withValue("[".repeat(998) + "]".repeat(998)),
          withValue("[".repeat(5_000) + "]".repeat(5_000)), withValue("1e99999999999"), withValue("1, \"v\": 2"), "{\"queue\": \"q\"", JOB + JOB, "",
          "{\"queue\": \"q\", \"queue\": \"r\"}", "{\"" + "k".repeat(100_000) + "\": 1}",
          "{\"priority\":7,\"request_id\":null,\"queue\":\"q\"}");

      Ran relay = relay(application, api);

      assertThat(database.rows("select payload from job_definition order by seq")).containsExactly("{\"v\":\"😀\"}", "{}");
      assertThat(database.number("select priority from job join job_definition using (seq) where payload = '{}'")).isEqualTo(7);
      assertThat(application.rows("select error from agwp_outbox order by position")).zipSatisfy(
          List.of("unpaired surrogate", "nested deeper than 64", "nested deeper than 64", "exponent", "twice", "not valid JSON", "one JSON object",
              "JSON object", "queue twice", "unknown field kkk"),
          (error, expected) -> assertThat(error).contains(expected).hasSizeLessThan(300));
      assertThat(relay.out()).contains("Rows enqueued: 2. Rows set aside: 10.");
    }
  }

  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void sqlite_rows_with_invalid_text_or_a_binary_id_are_set_aside() throws Exception {
    try (TestDatabase database = TestDatabase.sqlite(); TestDatabase application = Outboxes.ofSameKindAs(database)) {
      application.change("insert into agwp_outbox (request) values ('{\"queue\": \"q\", \"payload\": {\"v\": \"' || x'eda0bd' || '\"}}')");
      application.change("insert into agwp_outbox (id, request) values (x'ff00', '" + JOB + "')");
      Outboxes.insert(application, JOB);

      relay(application, database.serve());

      assertThat(database.rows("select payload from job_definition")).containsExactly("{}");
      assertThat(application.rows("select error from agwp_outbox order by position")).zipSatisfy(List.of("not valid UTF-8", "request_id"),
          (error, expected) -> assertThat(error).contains(expected));
    }
  }

  @CiTier
  @EveryDatabase
  void large_rows_do_not_exhaust_the_heap_or_block_later_rows(TestDatabase database) throws Exception {
    Api api = database.serve();
    try (TestDatabase application = Outboxes.ofSameKindAs(database)) {
      Outboxes.insert(application, withValue('"' + "x".repeat(21_000_000) + '"'), withValue("[" + "{},".repeat(1_300_000) + "{}]"));
      Outboxes.insert(application, Collections.nCopies(25, "{\"unknown\": \"" + "x".repeat(4_000_000) + "\"}").toArray(String[]::new));
      Outboxes.insert(application, JOB);
      ProcessBuilder command = new ProcessBuilder(Command.ofJdk("java"), "-Xmx96m", "-XX:+ExitOnOutOfMemoryError", "-cp",
          System.getProperty("java.class.path"), "dev.agwp.app.Main", "relay", "--once", "--source", application.url(), "--server",
          api.base().toString());

      assertThat(Command.run(command).output()).contains("Rows enqueued: 1. Rows set aside: 27.");

      assertThat(application.rows("select error from agwp_outbox order by position limit 2")).zipSatisfy(
          List.of("request must be at most 4194304 bytes, got 21000036", "payload must be at most"),
          (error, expected) -> assertThat(error).contains(expected));
    }
  }

  @Test
  void row_level_security_is_an_error_unless_the_role_bypasses_it() throws Exception {
    String role = "relay_" + UUID.randomUUID().toString().replace("-", "");
    try (TestDatabase database = TestDatabase.postgresql(); TestDatabase application = Outboxes.ofSameKindAs(database)) {
      Api api = database.serve();
      Outboxes.insert(application, JOB);
      application.change("create role " + role + " login; grant select, update, delete on agwp_outbox to " + role
          + "; alter table agwp_outbox enable row level security");
      String[] command = {"relay", "--once", "--source", application.url().replace("user=postgres", "user=" + role), "--server",
          api.base().toString()};

      Ran relay = AgwpCommand.here(command);

      assertThat(relay.status()).isOne();
      assertThat(relay.err()).contains("row-level security", "BYPASSRLS");

      application.change("alter role " + role + " bypassrls");
      assertThat(AgwpCommand.here(command).out()).contains("Rows enqueued: 1.");
    }
  }

  @CiTier
  @Test
  void rows_are_relayed_through_a_pooler_in_statement_mode(@TempDir Path directory) throws Exception {
    try (TestDatabase database = TestDatabase.postgresql(); TestDatabase application = Outboxes.ofSameKindAs(database);
        PgBouncer pooler = new PgBouncer(application, directory, "pool_mode = statement")) {
      Api api = database.serve();
      Outboxes.insert(application, JOB, "[]", JOB);

      Ran relay = AgwpCommand.here("relay", "--once", "--source", pooler.url().replace("&prepareThreshold=0", ""), "--server", api.base().toString());

      assertThat(relay.output()).contains("Rows enqueued: 2. Rows set aside: 1.");
      assertThat(application.rows("select request from agwp_outbox where error is not null")).containsExactly("[]");
      assertThat(application.number("select count(*) from agwp_outbox")).isOne();
    }
  }

  @EveryDatabase
  void concurrent_relays_enqueue_each_row_once_and_in_order(TestDatabase database) throws Exception {
    Api api = database.serve();
    try (TestDatabase application = Outboxes.ofSameKindAs(database)) {
      application.change("with recursive numbers (n) as (select 1 union all select n + 1 from numbers where n < 1000) "
          + "insert into agwp_outbox (request) select '" + JOB + "' from numbers");
      List<String> ids = application.rows("select id from agwp_outbox order by position");

      List<CompletableFuture<Ran>> relays = Stream.generate(
          () -> CompletableFuture.supplyAsync(() -> relay(application, api), task -> new Thread(task).start())).limit(3).toList();

      assertThat(relays.stream().map(CompletableFuture::join)).allSatisfy(relay -> assertThat(relay.status()).as(relay.output()).isZero());
      assertThat(database.rows("select options->'submission'->>'request_id' from job_definition order by seq")).isEqualTo(ids);
    }
  }

  private static String withValue(String json) {
    return "{\"queue\": \"q\", \"payload\": {\"v\": " + json + "}}";
  }

  private static Ran relay(TestDatabase application, Api api, String... options) {
    return AgwpCommand.here(Stream.concat(Stream.of("relay", "--once", "--source", application.url(), "--server", api.base().toString()),
        Stream.of(options)).toArray(String[]::new));
  }
}
