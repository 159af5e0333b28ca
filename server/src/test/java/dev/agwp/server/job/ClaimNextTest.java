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
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** claim_next of completeJob and failJob. */
@Execution(ExecutionMode.CONCURRENT)
final class ClaimNextTest {
  private static final String NEXT = "\"claim_next\": {\"queues\": [\"q\"], \"lease_seconds\": 600, \"request_id\": \"r1\"}";
  private static final String LARGE = "x".repeat(70_000);

  @EveryDatabase
  void a_completion_gives_its_worker_the_next_job_in_one_call(TestDatabase database) {
    Api api = database.serve();
    String first = api.aClaimedJob("w");
    String second = api.aQueuedJob();

    JsonNode answer = api.call("complete", first, "w", "\"fencing_token\": 1", NEXT).ok();

    assertThat(answer.get("state").asText()).isEqualTo("succeeded");
    assertThat(answer.at("/next_job/job_id").asText()).isEqualTo(second);
    assertThat(answer.at("/next_job/claimed_by").asText()).isEqualTo("local|w");
    assertThat(answer.at("/next_job/attempts").asInt()).isOne();
    assertThat(api.call("complete", second, "w", "\"fencing_token\": 1", NEXT).ok().has("next_job")).as("nothing is left").isFalse();
    assertThat(api.job(first).has("next_job")).isFalse();
  }

  @EveryDatabase
  void a_failure_gives_its_worker_the_next_job_too(TestDatabase database) {
    Api api = database.serve();
    String first = api.aClaimedJob("w");
    String second = api.aQueuedJob();

    JsonNode answer = api.call("fail", first, "w", "\"fencing_token\": 1", "\"retry_delay_seconds\": 3600", NEXT).ok();

    assertThat(answer.get("state").asText()).isEqualTo("queued");
    assertThat(answer.at("/next_job/job_id").asText()).isEqualTo(second);
  }

  @EveryDatabase
  void a_call_that_is_refused_claims_nothing(TestDatabase database) {
    Api api = database.serve();
    String first = api.aClaimedJob("other");
    api.aQueuedJob();
    List<String> before = database.everything();

    api.call("complete", first, "w", "\"fencing_token\": 1", NEXT).refused(409, "failed_precondition");
    api.call("fail", first, "w", "\"fencing_token\": 1", NEXT).refused(404, "not_found");

    assertThat(database.everything()).isEqualTo(before);
  }

  @EveryDatabase
  void a_stale_call_without_a_token_does_not_end_the_claim_that_its_own_batch_has_made(TestDatabase database) {
    Api api = database.serve();
    for (String result : List.of("", LARGE)) {
      String held = api.aClaimedJob("w");
      String released = api.aClaimedJob("w");
      api.call("release", released, "w").ok();

      JsonNode results = completeBoth(api, held, result, released, "");

      assertThat(results.at("/0/job/next_job/job_id").asText()).isEqualTo(released);
      assertThat(results.at("/1/error/reason").asText()).isEqualTo("not_holder");
      api.call("complete", released, "w", "\"fencing_token\": 2").ok();
    }
    assertThat(AuditRows.kinds(database)).filteredOn("completion_refused"::equals).hasSize(2);
  }

  @EveryDatabase
  void nor_does_one_that_stands_first_and_with_a_token_it_is_told_that_that_is_stale(TestDatabase database) {
    Api api = database.serve();
    Map.of(0, "not_holder", 1, "stale_fencing_token").forEach((token, reason) -> {
      String held = api.aClaimedJob("w");
      String released = api.aClaimedJob("w");
      api.call("release", released, "w").ok();

      JsonNode results = api.post("/v1/jobs/complete", """
          {"completions": [
            {"job_id": "%s", "completion": {"worker": "w", "outcome": "passed", "fencing_token": %d, "claim_next": {"queues": ["q"]}}},
            {"job_id": "%s", "completion": {"worker": "w", "outcome": "passed", "claim_next": {"queues": ["q"]}}}]}"""
          .formatted(released, token, held)).ok().get("results");

      assertThat(results.at("/0/error/reason").asText()).isEqualTo(reason);
      api.call("complete", released, "w", "\"fencing_token\": 2").ok();
    });
  }

  /** Two calls about one job are never written together: behind the heartbeat, the second completion would come a transaction after the first. */
  @Test
  void nor_does_one_whose_job_another_call_waits_for() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql()) {
      Api api = database.serve();
      String held = api.aClaimedJob("w");
      String released = api.aClaimedJob("w");
      api.call("release", released, "w").ok();

      try (Connection inTheWay = CoalescedCallsTest.heldUp(database)) {
        api.postLater("/v1/jobs", "{\"queue\": \"first\"}");
        await().until(() -> CoalescedCallsTest.metric(api, "agwp_calls_in_work") == 1);
        api.postLater("/v1/jobs/" + released + "/heartbeat", "{\"worker\": \"w\"}");
        await().until(() -> CoalescedCallsTest.metric(api, "agwp_calls_waiting") == 1);
        long before = database.waitingForLocks();
        CompletableFuture<JsonNode> results = bothGoingOn(api, held, released, "");
        await().until(() -> CoalescedCallsTest.metric(api, "agwp_calls_waiting") == 3 || database.waitingForLocks() > before);
        inTheWay.rollback();

        assertThat(results.join().at("/0/job/next_job/job_id").asText()).isEqualTo(released);
        assertThat(results.join().at("/1/error/reason").asText()).isEqualTo("not_holder");
      }
    }
  }

  @Test
  void nor_one_that_is_applied_alone_after_a_call_whose_row_somebody_held() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection other = database.connect(); Statement statement = other.createStatement()) {
      Api api = database.serve();
      String held = api.aClaimedJob("w");
      String released = api.aClaimedJob("w");
      api.call("release", released, "w").ok();
      other.setAutoCommit(false);
      statement.execute("select * from job where job_id = '" + held + "' for update");

      CompletableFuture<JsonNode> results = bothGoingOn(api, held, released, "");
      await().until(() -> database.waitingForLocks() > 0);
      other.rollback();

      assertThat(results.join().at("/0/job/next_job/job_id").asText()).isEqualTo(released);
      assertThat(results.join().at("/1/error/reason").asText()).isEqualTo("not_holder");
    }
  }

  /** Completions without tokens, of which each claims the next. */
  private static CompletableFuture<JsonNode> bothGoingOn(Api api, String first, String second, String ofSecond) {
    String completion = """
        {"job_id": "%s", "completion": {"worker": "w", "outcome": "passed", "result": {"a": "%s"}, "claim_next": {"queues": ["q"]}}}""";
    List<String> both = List.of(completion.formatted(first, ""), completion.formatted(second, ofSecond));
    return api.postLater("/v1/jobs/complete", "{\"completions\": " + both + "}").thenApply(answer -> answer.ok().get("results"));
  }

  @EveryDatabase
  void one_whose_lease_has_only_run_out_is_taken_as_ever(TestDatabase database) {
    Api api = database.serve();
    String held = api.aClaimedJob("w");
    String late = api.aClaimedJob("w");
    database.expireLease(late);

    JsonNode results = completeBoth(api, held, "", late, LARGE);

    assertThat(results.at("/1/job/state").asText()).isEqualTo("succeeded");
    assertThat(results.at("/0/job").has("next_job")).as("nor is it given as the next job").isFalse();
  }

  @EveryDatabase
  void so_it_is_where_each_call_claims_the_next(TestDatabase database) {
    Api api = database.serve();
    String held = api.aClaimedJob("w");
    String late = api.aClaimedJob("w");
    database.expireLease(late);

    JsonNode results = bothGoingOn(api, held, late, LARGE).join();

    assertThat(results.findValuesAsText("state")).containsExactly("succeeded", "succeeded");
  }

  /** Without tokens; the first claims the next. */
  private static JsonNode completeBoth(Api api, String first, String ofFirst, String second, String ofSecond) {
    return api.post("/v1/jobs/complete", """
        {"completions": [
          {"job_id": "%s", "completion": {"worker": "w", "outcome": "passed", "result": {"a": "%s"}, "claim_next": {"queues": ["q"]}}},
          {"job_id": "%s", "completion": {"worker": "w", "outcome": "passed", "result": {"a": "%s"}}}]}"""
        .formatted(first, ofFirst, second, ofSecond)).ok().get("results");
  }

  @EveryDatabase
  void a_completion_that_is_repeated_is_answered_with_the_job_it_claimed_before(TestDatabase database) {
    Api api = database.serve();
    String first = api.aClaimedJob("w");
    String second = api.aQueuedJob();
    api.aQueuedJob();
    String[] call = {"\"fencing_token\": 1", NEXT};

    assertThat(api.call("complete", first, "w", call).ok().at("/next_job/job_id").asText()).isEqualTo(second);
    List<String> after = database.everything();
    assertThat(api.call("complete", first, "w", call).ok().at("/next_job/job_id").asText()).isEqualTo(second);

    assertThat(database.everything()).isEqualTo(after);
  }

  @EveryDatabase
  void a_completion_that_is_repeated_claims_nothing_more(TestDatabase database) {
    Api api = database.serve();
    String first = api.aClaimedJob("w");
    String second = api.aQueuedJob();
    String third = api.aQueuedJob();
    String unnamed = "\"claim_next\": {\"queues\": [\"q\"]}";

    assertThat(api.call("complete", first, "w", "\"fencing_token\": 1", unnamed).ok().at("/next_job/job_id").asText()).isEqualTo(second);
    assertThat(api.call("complete", first, "w", "\"fencing_token\": 1", unnamed).ok().has("next_job")).isFalse();
    assertThat(api.call("complete", first, "w", "\"fencing_token\": 1", NEXT).ok().has("next_job")).isFalse();

    assertThat(api.job(third).get("state").asText()).isEqualTo("queued");
  }

  @EveryDatabase
  void the_next_job_of_a_failure_whose_answer_was_lost_is_found_by_claim_job(TestDatabase database) {
    Api api = database.serve();
    String first = api.aClaimedJob("w");
    String second = api.aQueuedJob();
    api.call("fail", first, "w", "\"fencing_token\": 1", "\"retry_delay_seconds\": 3600", NEXT).ok();

    assertThat(api.claim("w", "\"request_id\": \"r1\"")).singleElement()
        .satisfies(job -> assertThat(job.get("job_id").asText()).isEqualTo(second));
  }

  @EveryDatabase
  void jobs_that_one_worker_ends_at_once_each_give_it_another(TestDatabase database) {
    Api api = database.serve();
    List<String> held = IntStream.range(0, 20).mapToObj(i -> api.aClaimedJob("w")).toList();
    Set<String> waiting = new HashSet<>(IntStream.range(0, 20).mapToObj(i -> api.aQueuedJob()).toList());

    List<CompletableFuture<Api.Answer>> calls = held.stream().map(jobId -> api.postLater("/v1/jobs/" + jobId + "/complete",
        "{\"worker\": \"w\", \"fencing_token\": 1, \"outcome\": \"passed\", \"claim_next\": {\"queues\": [\"q\"]}}")).toList();

    assertThat(calls.stream().map(call -> call.join().ok().at("/next_job/job_id").asText())).containsExactlyInAnyOrderElementsOf(waiting);
  }
}
