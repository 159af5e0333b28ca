package dev.agwp.server.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.caller.Scope;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.Signer;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.Timed;
import dev.agwp.testing.Thorough;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** ADR-0067: somebody's prompt holds the rows of a job and its queue, and their callers come again and again. */
@Timed
@Thorough
final class HeldRowTest {
  private static final int MORE_THAN_CONNECTIONS = 15;
  private static final String OF_SAME_KEY = "{\"queue\": \"held\", \"unique_key\": \"k\"}";

  /** An enqueue waits in the transaction that all calls share, a cancel in one of its own, and one with {@code after} in its turn. */
  @ParameterizedTest
  @ValueSource(strings = {"enqueue", "first with a key", "cancel", "after"})
  void calls_that_need_a_held_row_leave_the_others_their_turn_and_go_on_when_it_is_free(String call) throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection prompt = database.connect(); Statement typed = prompt.createStatement()) {
      Api api = database.serve();
      String running = api.aClaimedJob("w");
      String held = api.post("/v1/jobs", OF_SAME_KEY).ok().get("job_id").asText();
      typed.execute("begin; update job set priority = 1 where queue = 'held'; update queue set paused = false where name = 'held'");
      api.cancel(held).refused(503, "unavailable");

      List<CompletableFuture<Api.Answer>> waiting = IntStream.range(0, MORE_THAN_CONNECTIONS)
          .mapToObj(i -> switch (call) {
            case "enqueue" -> api.postLater("/v1/jobs", OF_SAME_KEY);
            case "first with a key" -> api.postLater("/v1/jobs", "{\"queue\": \"held\", \"concurrency_key\": \"k\"}");
            case "cancel" -> api.postLater("/v1/jobs/" + held + "/cancel", "{}");
            default -> api.postLater("/v1/jobs", "{\"queue\": \"held\", \"after\": [\"" + held + "\"]}");
          }).toList();

      assertOthersPass(database, api, running, waiting);
      typed.execute("rollback");
      waiting.forEach(answer -> answer.join().ok());
    }
  }

  /** As while VACUUM FULL writes the table anew. */
  @ParameterizedTest
  @CsvSource({"/v1/integrations/none, 404", "/v1/integrations?repo=r, 200"})
  void reads_of_a_held_table_leave_the_others_their_turn_and_go_on_when_it_is_free(String path, int status) throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection prompt = database.connect(); Statement typed = prompt.createStatement()) {
      Api api = database.serve();
      String running = api.aClaimedJob("w");
      typed.execute("begin; lock table integration");
      api.get(path).refused(503, "unavailable");

      List<CompletableFuture<Api.Answer>> waiting = IntStream.range(0, MORE_THAN_CONNECTIONS).mapToObj(i -> api.getLater(path)).toList();

      assertOthersPass(database, api, running, waiting);
      typed.execute("rollback");
      assertThat(waiting).extracting(answer -> answer.join().status()).containsOnly(status);
    }
  }

  private static void assertOthersPass(TestDatabase database, Api api, String running, List<CompletableFuture<Api.Answer>> waiting) {
    await().pollInterval(Duration.ofMillis(10)).until(() -> database.waitingForLocks() > 0);
    for (int i = 0; i < 3; i++) {
      api.call("heartbeat", running, "w").ok();
      api.get("/v1/jobs?queue=q").ok();
    }
    assertThat(waiting).noneMatch(CompletableFuture::isDone);
  }

  @Test
  void heartbeats_for_many_wait_for_a_held_table_outside_the_database() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection prompt = database.connect(); Statement typed = prompt.createStatement()) {
      Api api = database.serve();
      String one = "{\"job_id\": \"%s\", \"heartbeat\": {\"worker\": \"w\"}}";
      String both = "{\"heartbeats\": [" + one.formatted(api.aClaimedJob("w")) + ", " + one.formatted(api.aClaimedJob("w")) + "]}";
      typed.execute("begin; lock table job");
      api.cancel("any").refused(503, "unavailable");

      CompletableFuture<Api.Answer> waiting = api.postLater("/v1/jobs/heartbeat", both);

      awaitSecondTry(database, "asked_seq");
      typed.execute("rollback");
      assertThat(waiting.join().ok().findValues("job")).hasSize(2);
    }
  }

  @Test
  void a_call_that_meets_a_held_audit_log_at_its_end_waits_too() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection prompt = database.connect(); Statement typed = prompt.createStatement()) {
      Api api = database.serve();
      typed.execute("begin; lock table integration");
      api.get("/v1/integrations/none").refused(503, "unavailable");
      typed.execute("lock table audit_segment");

      CompletableFuture<Api.Answer> waiting = api.postLater("/v1/jobs", "{\"queue\": \"q\"}");

      awaitSecondTry(database, "insert into audit_segment");
      typed.execute("rollback");
      waiting.join().ok();
      AuditRows.awaitSealed(database);
      assertThat(database.rows("select (select count(*) from job), (select seq from audit_head)")).containsExactly("1|1");
    }
  }

  /** One after the other, the third would run into its time limit. */
  @ParameterizedTest
  @ValueSource(strings = {"access_token", "attestation_key"})
  void calls_that_need_a_token_or_key_from_a_held_table_are_refused_together_and_served_when_it_is_free(String table) throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection prompt = database.connect(); Statement typed = prompt.createStatement()) {
      String used = database.aToken("ci", Scope.values());
      Api api = database.serve().as(database.aToken("ci", Scope.values()));
      String jobId = api.as(used).aClaimedJob("w");
      String signed = Signer.enveloped(Signer.ed25519().addedFor("ci", database).signed(Signer.statement("ab".repeat(32), jobId, 1)));
      String path = "/v1/jobs/" + jobId + "/complete";
      String completion = "{\"worker\": \"w\", \"outcome\": \"passed\", " + signed + "}";
      typed.execute("begin; lock table " + table);

      List<CompletableFuture<Api.Answer>> waiting = IntStream.range(0, 3).mapToObj(i -> api.postLater(path, completion)).toList();

      waiting.forEach(answer -> answer.join().refused(503, "unavailable"));
      assertThat(waiting).extracting(answer -> answer.join().text()).noneMatch(text -> text.contains("may have been applied"));
      typed.execute("rollback");
      api.post(path, completion).ok();
    }
  }

  private static void awaitSecondTry(TestDatabase database, String partOfStatement) {
    Set<String> tries = new HashSet<>();
    await().pollInterval(Duration.ofMillis(10)).until(() -> {
      tries.addAll(database.rows("select xact_start from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'"
          + " and query like '%" + partOfStatement + "%'"));
      return tries.size() > 1;
    });
  }
}
