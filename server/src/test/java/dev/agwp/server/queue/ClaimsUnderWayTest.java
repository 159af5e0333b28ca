package dev.agwp.server.queue;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.http.entrance.CallLimits;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.Timed;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** ADR-0073: on PostgreSQL a claim may have read a queue's settings before they were changed, and commit after that. */
@Timed
final class ClaimsUnderWayTest {
  private static final String PAUSED = "\"paused\": true";
  private static final String HOLD = "begin; update job set priority = 1";

  @ParameterizedTest
  @ValueSource(strings = {PAUSED, "\"concurrency_limit\": 1", "\"rate_limit\": 1"})
  void the_answer_to_a_pause_or_a_limit_counts_what_a_claim_from_before_is_given(String setting) throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection prompt = database.connect(); Statement typed = prompt.createStatement()) {
      Api api = database.serve();
      api.aQueuedJob();
      database.change("create function slow() returns trigger language plpgsql as $$ begin perform pg_advisory_xact_lock(1); return new; end $$");
      database.change("create trigger slow before update on job for each row when (new.state = 'claimed') execute function slow()");
      typed.execute("begin; select pg_advisory_xact_lock(1)");
      CompletableFuture<Api.Answer> claim = database.serve().postLater("/v1/jobs/claim", "{\"queues\": [\"q\"], \"worker\": \"w\"}");
      await().until(() -> database.waitingForLocks() == 1);

      CompletableFuture<JsonNode> changed = changeLater(api, setting);
      awaitStored(database);

      await().during(ofMillis(300)).until(() -> !changed.isDone());
      typed.execute("rollback");
      assertThat(claim.join().ok().get("jobs")).hasSize(1);
      assertThat(changed).succeedsWithin(ofSeconds(2)).satisfies(queue -> assertThat(queue.at("/depth/claimed").asInt()).isOne());
    }
  }

  @Test
  void a_transaction_that_stays_open_delays_a_pause_by_seconds_and_nothing_else() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection prompt = database.connect(); Statement typed = prompt.createStatement()) {
      Api api = database.serve(CallLimits.ofTime(ofSeconds(60)));
      api.aQueuedJob();
      typed.execute(HOLD);

      assertThat(changeLater(api, PAUSED)).succeedsWithin(ofSeconds(8));
      assertThat(changeLater(api, "\"paused\": false, \"max_attempts\": 2")).succeedsWithin(ofMillis(2_500));
    }
  }

  @Test
  void a_pause_that_is_stored_is_told_so_though_the_database_goes_away_before_the_answer() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection prompt = database.connect(); Statement typed = prompt.createStatement()) {
      Api api = database.serve();
      api.aQueuedJob();
      typed.execute(HOLD);
      CompletableFuture<JsonNode> changed = changeLater(api, PAUSED);
      awaitStored(database);

      database.goAway();

      assertThat(changed.join().get("paused").asBoolean()).isTrue();
      database.comeBack();
    }
  }

  private static CompletableFuture<JsonNode> changeLater(Api api, String settings) {
    return CompletableFuture.supplyAsync(() -> api.patch("/v1/queues/q", "{" + settings + "}").ok(), call -> new Thread(call).start());
  }

  private static void awaitStored(TestDatabase database) {
    await().until(() -> database.number("select count(*) from queue where paused or limited") == 1);
  }
}
