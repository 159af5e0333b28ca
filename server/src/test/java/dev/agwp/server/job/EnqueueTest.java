package dev.agwp.server.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
final class EnqueueTest {

  @Test
  void a_batch_with_unique_keys_that_lost_a_deadlock_waits_for_the_others_before_it_begins_again() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection other = database.connect(); Statement batch = other.createStatement()) {
      Api api = database.serve();
      api.aQueuedJob();
      String store = "with stored as (insert into job (job_id, queue, state, claimable, priority, run_at, max_attempts, created_at, updated_at, "
          + "unique_key) values ('%1$s', 'q', 'queued', true, 0, 1, 5, 1, 1, '%1$s') returning seq, job_id) "
          + "insert into job_definition (seq, job_id, payload) select seq, job_id, '{}' from stored";
      String waiting = "select count(*) from pg_stat_activity where datname = current_database() and wait_event = ";
      // As the batch of another server, and not the one that is broken off.
      batch.execute("set deadlock_timeout = '1min'; begin; select pg_advisory_xact_lock_shared(7018709869002062195); " + store.formatted("c"));
      batch.execute("savepoint b; " + store.formatted("b"));
      CompletableFuture<Api.Answer> call = api.postLater("/v1/jobs/batch", Stream.of("a", "b", "c")
          .map(key -> "{\"queue\": \"q\", \"unique_key\": \"" + key + "\"}").collect(Collectors.joining(", ", "{\"jobs\": [", "]}")));
      await().until(() -> database.number(waiting + "'transactionid'") == 1);

      // The call goes on to wait for c, and looks for a deadlock anew.
      batch.execute("rollback to b; " + store.formatted("a"));

      await().until(() -> database.number(waiting + "'advisory'") == 1);
      batch.execute(store.formatted("b") + "; commit");
      assertThat(call.join().ok().findValuesAsText("job_id")).containsExactly("a", "b", "c");
    }
  }

  /** The trigger ends it between the insert and the look-up, as the transaction of another could. */
  @Test
  void a_job_is_stored_whose_unique_key_comes_free_just_after_it_was_found_taken() {
    try (TestDatabase database = TestDatabase.postgresql()) {
      Api api = database.serve();
      String before = api.aQueuedJob("\"unique_key\": \"k\"");
      database.change("create function end_it() returns trigger language plpgsql as $$ begin "
          + "update job set state = 'cancelled', claimable = false, finished_at = 1 where job_id = '" + before + "'; return null; end $$");
      database.change("create trigger end_it after insert on job for each statement execute function end_it()");

      JsonNode job = api.post("/v1/jobs/batch", "{\"jobs\": [{\"queue\": \"q\", \"unique_key\": \"k\"}]}").ok().at("/jobs/0");

      assertThat(database.rows("select job_id from job where state = 'queued'")).containsExactly(job.get("job_id").asText()).doesNotContain(before);
      assertThat(AuditRows.kinds(database)).containsExactly("job_enqueued", "job_enqueued");
    }
  }

  @EveryDatabase
  void a_payload_and_a_result_come_back_with_their_nulls(TestDatabase database) {
    Api api = database.serve();
    String object = "{\"a\":null,\"b\":{\"c\":null,\"d\":[null]}}";
    String jobId = api.aClaimedJob("w", "\"payload\": " + object);

    api.call("complete", jobId, "w", "\"result\": " + object).ok();

    assertThat(api.job(jobId).get("payload").toString()).isEqualTo(object);
    assertThat(api.job(jobId).get("result").toString()).isEqualTo(object);
    assertThat(api.job(jobId).has("summary")).as("a field without a value is left out").isFalse();
  }

  @EveryDatabase
  void a_time_may_have_any_offset_of_rfc_3339(TestDatabase database) {
    try (database) {
      Api api = database.serve();

      for (String time : List.of("2026-12-02T11:59:00+23:59", "2026-11-30T17:59:00-18:01", "2026-12-02T06:00:00+18:00")) {
        assertThat(api.job(api.aQueuedJob("\"run_at\": \"" + time + "\"")).get("run_at").asText()).as(time).isEqualTo("2026-12-01T12:00:00.000Z");
      }
      api.post("/v1/jobs", "{\"queue\": \"q\", \"run_at\": \"2026-12-02T12:00:00+24:00\"}").refused(400, "invalid_argument");
    }
  }

  @EveryDatabase
  void a_stored_job_is_answered_with_201_and_its_defaults(TestDatabase database) {
    Api api = database.serve();

    Api.Answer answer = api.post("/v1/jobs", "{\"queue\": \"q\"}");

    assertThat(answer.status()).isEqualTo(201);
    JsonNode job = answer.json();
    assertThat(job.get("state").asText()).isEqualTo("queued");
    assertThat(job.get("payload").toString()).isEqualTo("{}");
    assertThat(job.get("priority").asInt()).isZero();
    assertThat(job.get("attempts").asInt()).isZero();
    assertThat(job.get("max_attempts").asInt()).isEqualTo(5);
    assertThat(job.get("run_at")).isEqualTo(job.get("created_at"));
    assertThat(job.has("claimed_by")).as("what has no value is left out").isFalse();
    assertThat(api.job(job.get("job_id").asText())).isEqualTo(job);
  }

  @EveryDatabase
  void a_unique_key_answers_the_live_job_with_200_until_that_has_ended(TestDatabase database) {
    Api api = database.serve();
    String request = "{\"queue\": \"q\", \"unique_key\": \"k\", \"priority\": %d}";
    JsonNode first = api.post("/v1/jobs", request.formatted(1)).ok();

    Api.Answer whileQueued = api.post("/v1/jobs", request.formatted(2));
    assertThat(whileQueued.status()).isEqualTo(200);
    assertThat(whileQueued.json()).isEqualTo(first);
    assertThat(api.claim("w1")).hasSize(1);
    assertThat(api.post("/v1/jobs", request.formatted(2)).ok().get("state").asText()).isEqualTo("claimed");
    assertThat(api.post("/v1/jobs", "{\"queue\": \"other\", \"unique_key\": \"k\"}").status())
        .as("another queue's keys are its own").isEqualTo(201);

    api.call("complete", first.get("job_id").asText(), "w1").ok();
    assertThat(api.post("/v1/jobs", request.formatted(2)).status()).isEqualTo(201);
  }

  @EveryDatabase
  void a_unique_key_sent_many_times_at_once_stores_one_job(TestDatabase database) {
    Api api = database.serve();

    List<CompletableFuture<Api.Answer>> calls = IntStream.range(0, 16)
        .mapToObj(i -> api.postLater("/v1/jobs", "{\"queue\": \"q\", \"unique_key\": \"k\"}"))
        .toList();

    List<Api.Answer> answers = calls.stream().map(CompletableFuture::join).toList();
    assertThat(answers.stream().filter(answer -> answer.status() == 201)).hasSize(1);
    assertThat(answers.stream().map(answer -> answer.ok().get("job_id").asText()).distinct()).hasSize(1);
    assertThat(database.number("select count(*) from job")).isEqualTo(1);
  }

  @EveryDatabase
  void a_batch_is_stored_whole_in_its_order(TestDatabase database) {
    Api api = database.serve();
    String jobs = IntStream.range(0, 1000)
        .mapToObj(i -> "{\"queue\": \"q\", \"payload\": {\"n\": " + i + "}}")
        .collect(Collectors.joining(","));

    Api.Answer answer = api.post("/v1/jobs/batch", "{\"jobs\": [" + jobs + "]}");

    assertThat(answer.status()).isEqualTo(201);
    List<Integer> numbers = new ArrayList<>();
    answer.json().get("jobs").forEach(job -> numbers.add(job.get("payload").get("n").asInt()));
    assertThat(numbers).isEqualTo(IntStream.range(0, 1000).boxed().toList());
    assertThat(database.number("select count(*) from job")).isEqualTo(1000);
  }

  @EveryDatabase
  void a_batch_with_one_bad_job_stores_none(TestDatabase database) {
    Api api = database.serve();

    Api.Answer answer = api.post("/v1/jobs/batch", "{\"jobs\": [{\"queue\": \"q\"}, {\"queue\": \"not a name\"}]}");

    answer.refused(400, "invalid_argument");
    assertThat(answer.json().get("errors").get(0).get("field").asText()).isEqualTo("jobs[1].queue");
    assertThat(database.everything()).isEmpty();
  }

  @EveryDatabase
  void a_unique_key_holds_between_the_jobs_of_one_batch(TestDatabase database) {
    Api api = database.serve();
    String job = "{\"queue\": \"q\", \"unique_key\": \"k\"}";

    JsonNode jobs = api.post("/v1/jobs/batch", "{\"jobs\": [" + job + ", " + job + "]}").ok().get("jobs");

    assertThat(jobs.get(0)).isEqualTo(jobs.get(1));
    assertThat(database.number("select count(*) from job")).isEqualTo(1);
  }

  @EveryDatabase
  void batches_that_share_unique_keys_in_opposite_orders_do_not_fail(TestDatabase database) {
    Api api = database.serve();
    List<String> keys = IntStream.range(0, 200).mapToObj(i -> "{\"queue\": \"q\", \"unique_key\": \"k" + i + "\"}").toList();
    List<String> backwards = new ArrayList<>(keys);
    java.util.Collections.reverse(backwards);

    List<CompletableFuture<Api.Answer>> calls = IntStream.range(0, 6)
        .mapToObj(i -> api.postLater("/v1/jobs/batch", "{\"jobs\": " + (i % 2 == 0 ? keys : backwards) + "}"))
        .toList();

    calls.forEach(call -> call.join().ok());
    assertThat(database.number("select count(*) from job")).isEqualTo(200);
  }
}
