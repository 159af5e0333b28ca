package dev.agwp.server.queue;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.http.CallLimits;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.LogLines;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.Timed;
import dev.agwp.server.testing.faults.DatabaseLine;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** ADR-0073: on PostgreSQL a claim may have read a queue's settings before they were changed, and commit after that. */
@Timed
@Thorough
final class ClaimsUnderWayTest {
  private static final String PAUSED = "\"paused\": true";
  private static final String HOLD = "begin; update job set priority = 1";
  private static final Duration WAIT = ofSeconds(3);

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
      await().until(() -> database.number("select count(*) from queue where paused or limited") == 1);

      await().during(ofMillis(300)).until(() -> !changed.isDone());
      typed.execute("rollback");
      assertThat(claim.join().ok().get("jobs")).hasSize(1);
      assertThat(changed).succeedsWithin(ofSeconds(2)).satisfies(queue -> assertThat(queue.at("/depth/claimed").asInt()).isOne());
    }
  }

  @Test
  void a_transaction_that_stays_open_delays_the_first_pause_alone_and_is_told_of_in_the_log() throws SQLException {
    try (LogLines log = LogLines.of(ClaimsUnderWay.class); TestDatabase database = TestDatabase.postgresql(); Connection prompt = database.connect();
        Statement typed = prompt.createStatement()) {
      Api api = database.serve(CallLimits.ofTime(ofSeconds(60)));
      api.aQueuedJob();
      typed.execute(HOLD);

      assertThat(timeToChange(api, "\"paused\": false, \"max_attempts\": 2")).isLessThan(WAIT);
      assertThat(timeToChange(api, PAUSED)).isBetween(WAIT, WAIT.multipliedBy(3));
      assertThat(timeToChange(api, PAUSED)).isLessThan(WAIT);
      assertThat(log.lines()).singleElement().asString().contains("before queue q was changed is still open");
    }
  }

  @Test
  void a_call_with_little_time_waits_for_half_of_it() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection prompt = database.connect(); Statement typed = prompt.createStatement()) {
      database.serve().aQueuedJob();
      Api api = database.serve(CallLimits.ofTime(WAIT));
      typed.execute(HOLD);

      assertThat(timeToChange(api, PAUSED)).isBetween(WAIT.dividedBy(2), WAIT);
    }
  }

  @Test
  void a_pause_that_is_stored_is_told_so_though_the_database_does_not_say_what_is_under_way() throws IOException {
    try (LogLines log = LogLines.of(UpdateQueue.class); TestDatabase database = TestDatabase.postgresql();
        DatabaseLine line = new DatabaseLine(database)) {
      database.serve().aQueuedJob();
      Api api = line.serve(CallLimits.DEFAULT);
      database.change("revoke select on pg_locks from public, postgres");

      assertThat(changeLater(api, PAUSED).join().get("paused").asBoolean()).isTrue();
      assertThat(log.lines()).singleElement().asString().contains("waiting for claims in progress failed", "pg_locks");
    }
  }

  private static Duration timeToChange(Api api, String settings) {
    long beganNanos = System.nanoTime();
    changeLater(api, settings).join();
    return Duration.ofNanos(System.nanoTime() - beganNanos);
  }

  private static CompletableFuture<JsonNode> changeLater(Api api, String settings) {
    return CompletableFuture.supplyAsync(() -> api.patch("/v1/queues/q", "{" + settings + "}").ok(), call -> new Thread(call).start());
  }
}
