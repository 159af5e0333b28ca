package dev.agwp.server.relay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.testing.AgwpCommand;
import dev.agwp.server.testing.AgwpCommand.Ran;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.faults.Gateway;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RelayTest {
  private static final String JOB = "{\"queue\": \"q\"}";

  @EveryDatabase
  void rows_become_jobs_in_order_with_their_payloads_unchanged(TestDatabase database) throws Exception {
    Api api = database.serve();
    String payload = "{\"z\":9007199254740993,\"a\":1.10,\"text\":\"größer\"}";
    try (TestDatabase application = Outboxes.ofSameKindAs(database)) {
      Outboxes.insert(application, JOB, "{\"queue\": \"q\", \"name\": \"n\"}", "{\"queue\": \"q\", \"name\": \"n\", \"payload\": " + payload + "}",
          JOB);
      List<String> ids = application.rows("select id from agwp_outbox order by position");

      Ran relay = relay(application, api);

      assertThat(relay.status()).as(relay.output()).isZero();
      assertThat(database.rows("select options->'submission'->>'request_id' from job order by seq")).isEqualTo(ids);
      assertThat(database.rows("select payload from job order by seq")).containsExactly("{}", "{}", payload, "{}");
      assertThat(application.number("select count(*) from agwp_outbox")).isZero();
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
      database.change("delete from job");

      assertThat(relay(application, api).status()).isZero();

      assertThat(database.number("select count(*) from job")).isZero();
      assertThat(application.number("select count(*) from agwp_outbox")).isZero();
    }
  }

  private static Ran relay(TestDatabase application, Api api, String... options) {
    return AgwpCommand.here(Stream.concat(Stream.of("relay", "--once", "--source", application.url(), "--server", api.base().toString()),
        Stream.of(options)).toArray(String[]::new));
  }
}
