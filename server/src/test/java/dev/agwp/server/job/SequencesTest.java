package dev.agwp.server.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
final class SequencesTest {
  private static final String KEY = "\"sequence_key\": \"k\"";
  private static final String REPLACE = "\"sequence_mode\": \"replace\"";
  private static final String CANCEL = "\"sequence_mode\": \"cancel\"";

  @EveryDatabase
  void job_waits_for_the_retries_of_its_predecessor_but_not_for_other_keys(TestDatabase database) {
    Api api = database.serve();
    String first = api.aQueuedJob(KEY, "\"max_attempts\": 2", "\"halt_on_failure\": false");
    String second = api.aQueuedJob(KEY, "\"priority\": 9");
    String other = api.aQueuedJob("\"sequence_key\": \"other\"");

    assertThat(claim(api)).containsExactly(first, other);
    api.call("fail", first, "w").ok();
    assertThat(api.job(second).get("waiting_for").asText()).isEqualTo("sequence");
    assertThat(api.job(second).has("on_dependency_failure")).isFalse();
    assertThat(api.get("/v1/jobs/" + first + "/dependents").ok().get("jobs")).isEmpty();
    database.makeDue(first);
    assertThat(claim(api)).containsExactly(first);
    assertThat(api.call("fail", first, "w").ok().get("state").asText()).isEqualTo("dead");

    assertThat(claim(api)).containsExactly(second);
  }

  @EveryDatabase
  void cancelling_a_waiting_job_does_not_let_its_successor_overtake(TestDatabase database) {
    Api api = database.serve();
    String first = api.aClaimedJob("w", KEY);
    String second = api.aQueuedJob(KEY);
    String third = api.aQueuedJob(KEY);

    api.cancel(second).ok();

    assertStillWaits(database, api, third);
    complete(api, first);
    assertThat(claim(api)).containsExactly(third);
  }

  @EveryDatabase
  void only_the_last_job_can_be_retried_and_it_waits_again(TestDatabase database) {
    Api api = database.serve();
    String first = api.aClaimedJob("w", KEY);
    String second = api.aQueuedJob(KEY);
    String third = api.aQueuedJob(KEY);
    api.cancel(third).ok();
    api.cancel(second).ok();

    assertSuperseded(api.retry(second));
    api.retry(third).ok();

    assertStillWaits(database, api, third);
    api.cancel(third).ok();
    api.cancel(first).ok();
    awaitSettled(database);
    api.retry(third).ok();
    assertThat(claim(api)).containsExactly(third);
  }

  @Test
  void a_locked_sequence_delays_no_other_key() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection other = database.connect(); Statement locks = other.createStatement()) {
      Api api = database.serve();
      String locked = api.aClaimedJob("w", KEY);
      String free = api.aClaimedJob("w", "\"sequence_key\": \"other\"");
      String afterLocked = api.aQueuedJob(KEY);
      String afterFree = api.aQueuedJob("\"sequence_key\": \"other\"");
      locks.execute("begin; select from job_sequence where sequence_key = 'k' for update");

      complete(api, locked);
      complete(api, free);

      assertThat(claim(api)).containsExactly(afterFree);
      locks.execute("rollback");
      assertThat(claim(api)).containsExactly(afterLocked);
    }
  }

  @EveryDatabase
  void rerun_joins_at_the_end(TestDatabase database) {
    Api api = database.serve();
    String first = api.aQueuedJob(KEY);
    String second = api.aQueuedJob(KEY);
    api.cancel(first).ok();

    String copy = api.rerun(first).ok().get("job_id").asText();

    assertThat(claim(api)).containsExactly(second);
    complete(api, second);
    assertThat(claim(api)).containsExactly(copy);
  }

  @EveryDatabase
  void replace_cancels_queued_jobs_and_waits_for_the_claimed_job(TestDatabase database) {
    Api api = database.serve();
    String running = api.aClaimedJob("w", KEY, REPLACE);
    String replaced = api.aQueuedJob(KEY, REPLACE);

    String latest = api.aQueuedJob(KEY, REPLACE);

    ObjectNode job = api.job(replaced);
    assertThat(Stream.of("/state", "/last_error/reason", "/superseded_by").map(field -> job.at(field).asText()))
        .containsExactly("cancelled", "superseded", latest);
    assertStillWaits(database, api, latest);
    complete(api, running);
    assertThat(claim(api)).containsExactly(latest);
  }

  @EveryDatabase
  void max_delay_counts_from_the_first_replaced_job_and_restarts_after_a_claim(TestDatabase database) {
    Api api = database.serve();
    String debounce = KEY + ", " + REPLACE + ", \"delay_seconds\": 600, \"max_delay_seconds\": 900";
    Instant start = time(api.job(api.aQueuedJob(debounce)), "created_at");
    database.change("update sequence_member set burst_started_at = burst_started_at - 800000");

    api.aQueuedJob(debounce);
    String capped = api.aQueuedJob(debounce);

    assertThat(time(api.job(capped), "run_at")).isEqualTo(start.plusSeconds(100));
    database.makeDue(capped);
    assertThat(claim(api)).containsExactly(capped);
    ObjectNode next = api.job(api.aQueuedJob(debounce));
    assertThat(time(next, "run_at")).isEqualTo(time(next, "created_at").plusSeconds(600));
  }

  @EveryDatabase
  void cancel_rejects_the_result_of_the_superseded_worker(TestDatabase database) {
    Api api = database.serve();
    String outdated = api.aClaimedJob("w", KEY, CANCEL);

    String latest = api.aQueuedJob(KEY, CANCEL);

    assertThat(api.call("complete", outdated, "w").json().get("reason").asText()).isEqualTo("job_cancelled");
    assertThat(claim(api)).containsExactly(latest);
    assertThat(AuditRows.kinds(database)).contains("job_cancelled");
  }

  @EveryDatabase
  void outdated_version_and_matching_unique_key_cancel_nothing(TestDatabase database) {
    Api api = database.serve();
    String old = api.aQueuedJob(KEY, CANCEL, "\"sequence_version\": 1");
    String latest = api.aQueuedJob(KEY, CANCEL, "\"sequence_version\": 3", "\"unique_key\": \"u\"");
    awaitSettled(database);
    List<String> before = database.everything();

    assertSuperseded(api.post("/v1/jobs", job(KEY, CANCEL, "\"sequence_version\": 2")));
    assertSuperseded(api.rerun(old));
    assertThat(api.post("/v1/jobs", job(KEY, CANCEL, "\"unique_key\": \"u\"")).ok().get("job_id").asText()).isEqualTo(latest);
    api.post("/v1/jobs", job("\"sequence_key\": \"new\"", "\"unique_key\": \"u\"")).ok();

    assertThat(database.everything()).isEqualTo(before);
  }

  @EveryDatabase
  void batch_joins_in_request_order_even_if_a_dependency_is_stored_first(TestDatabase database) {
    Api api = database.serve();

    List<String> ids = api.post("/v1/jobs/batch", batch(Stream.of(job("\"after\": [\"b\"]"), job(KEY), job(KEY, "\"name\": \"b\"")))).ok()
        .findValuesAsText("job_id");

    for (int place : List.of(1, 2, 0)) {
      assertThat(claim(api)).containsExactly(ids.get(place));
      complete(api, ids.get(place));
    }
  }

  @EveryDatabase
  void job_cancels_at_most_100_others(TestDatabase database) {
    Api api = database.serve();
    List<String> ids = api.post("/v1/jobs/batch", batch(Stream.generate(() -> job(KEY)).limit(101))).ok().findValuesAsText("job_id");

    api.post("/v1/jobs", job(KEY, REPLACE)).refused(409, "failed_precondition");
    api.cancel(ids.get(50)).ok();

    assertThat(api.post("/v1/jobs", job(KEY, REPLACE)).status()).isEqualTo(201);
    assertThat(database.number("select count(*) from job where state = 'queued'")).isOne();
  }

  @EveryDatabase
  void schedule_runs_join_their_sequence(TestDatabase database) {
    Api api = database.serve();
    api.patch("/v1/schedules/s", "{\"cron\": \"0 0 1 1 *\", \"job\": " + job(KEY, REPLACE) + "}").ok();
    String first = api.post("/v1/schedules/s/run", "").ok().get("job_id").asText();

    String second = api.post("/v1/schedules/s/run", "").ok().get("job_id").asText();

    assertThat(api.job(first).get("superseded_by").asText()).isEqualTo(second);
  }

  @EveryDatabase
  void sequence_is_deleted_with_its_last_job(TestDatabase database) {
    Api api = database.serve();
    api.aQueuedJob(KEY, CANCEL);
    api.cancel(api.aQueuedJob(KEY, CANCEL)).ok();

    database.deleteJobs("error_reason = 'superseded'");
    assertThat(database.number("select count(*) from job_sequence")).isOne();
    database.deleteJobs("true");
    awaitSettled(database);

    assertThat(database.number("select (select count(*) from job_sequence) + (select count(*) from sequence_member)")).isZero();
  }

  @EveryDatabase
  void fields_that_contradict_each_other_are_rejected(TestDatabase database) {
    Api api = database.serve();
    String after = "\"after\": [\"" + api.aQueuedJob() + "\"]";

    assertThat(Stream.of(job(REPLACE), job("\"sequence_version\": 1"), job(KEY, "\"max_delay_seconds\": 5"), job(KEY, after))
        .map(job -> api.post("/v1/jobs", job).json().at("/errors/0/field").asText()))
        .containsExactly("sequence_mode", "sequence_version", "max_delay_seconds", "after");
    assertThat(api.post("/v1/jobs", job(KEY, CANCEL, after)).status()).isEqualTo(201);
  }

  private static String job(String... fields) {
    return "{\"queue\": \"q\", " + String.join(", ", fields) + "}";
  }

  private static String batch(Stream<String> jobs) {
    return "{\"jobs\": [" + String.join(", ", jobs.toList()) + "]}";
  }

  private static List<String> claim(Api api) {
    return api.post("/v1/jobs/claim", "{\"queues\": [\"q\"], \"worker\": \"w\", \"max_jobs\": 10, " + Api.SOON + "}").ok().findValuesAsText("job_id");
  }

  private static void complete(Api api, String jobId) {
    api.call("complete", jobId, "w").ok();
  }

  private static Instant time(JsonNode job, String field) {
    return Instant.parse(job.get(field).asText());
  }

  private static void assertStillWaits(TestDatabase database, Api api, String jobId) {
    awaitSettled(database);
    assertThat(api.job(jobId).path("waiting_for").asText()).isEqualTo("sequence");
  }

  private static void awaitSettled(TestDatabase database) {
    await().until(() -> database.number("select count(*) from sequence_member where status = 'finished'") == 0);
  }

  private static void assertSuperseded(Api.Answer response) {
    response.refused(409, "failed_precondition");
    assertThat(response.json().get("reason").asText()).isEqualTo("superseded");
  }
}
