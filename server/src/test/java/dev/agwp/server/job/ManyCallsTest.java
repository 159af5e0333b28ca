package dev.agwp.server.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** heartbeatJobs, completeJobs and failJobs. */
@Execution(ExecutionMode.CONCURRENT)
final class ManyCallsTest {
  private static final String TOKEN = "\"worker\": \"w\", \"fencing_token\": 1";

  @EveryDatabase
  void each_call_of_many_is_answered_by_itself_in_its_order(TestDatabase database) {
    Api api = database.serve();
    String mine = api.aClaimedJob("w");
    String others = api.aClaimedJob("other");
    String stale = api.aClaimedJob("w");
    api.call("release", stale, "w").ok();
    assertThat(api.claim("w")).hasSize(1);
    List<String> jobs = List.of(others, mine, "no-such-job", stale);

    for (String operation : List.of("heartbeat", "complete")) {
      JsonNode results = many(api, operation, jobs, TOKEN + (operation.equals("complete") ? ", \"outcome\": \"passed\"" : ""));
      assertThat(results).extracting(result -> result.at("/error/reason").asText())
          .containsExactly("not_holder", "", "unknown_job", "stale_fencing_token");
      assertThat(results.get(1).at("/job/job_id").asText()).isEqualTo(mine);
      assertThat(results.get(1).has("error")).isFalse();
      assertThat(results.get(0).at("/error/code").asText()).isEqualTo(operation.equals("complete") ? "failed_precondition" : "not_found");
    }
    assertThat(api.job(mine).get("state").asText()).isEqualTo("succeeded");
    assertThat(api.job(others).get("state").asText()).isEqualTo("claimed");
    assertThat(api.job(stale).get("state").asText()).isEqualTo("claimed");
  }

  @EveryDatabase
  void a_hundred_jobs_are_ended_in_one_call_each_with_its_attestation(TestDatabase database) {
    Api api = database.serve();
    List<String> jobs = claimed(api, 100);

    JsonNode results = many(api, "complete", jobs,
        TOKEN + ", \"outcome\": \"failed\", \"attestation\": {\"media_type\": \"text/plain\", \"body\": \"eA==\"}");

    assertThat(results).extracting(result -> result.at("/job/job_id").asText()).containsExactlyElementsOf(jobs);
    assertThat(database.number("select count(*) from attestation")).isEqualTo(100);
    assertThat(many(api, "complete", jobs, TOKEN + ", \"outcome\": \"failed\", \"attestation\": {\"media_type\": \"text/plain\", "
        + "\"body\": \"eA==\"}")).as("repeated").allMatch(result -> result.at("/job/state").asText().equals("succeeded"));
    assertThat(database.number("select count(*) from attestation")).isEqualTo(100);
  }

  @EveryDatabase
  void one_request_claims_fails_or_completes_1000_jobs(TestDatabase database) {
    Api api = database.serve();
    String batch = "{\"jobs\": [" + "{\"queue\": \"q\"},".repeat(999) + "{\"queue\": \"q\"}]}";
    List<String> jobs = api.post("/v1/jobs/batch", batch).ok().findValuesAsText("job_id");

    assertThat(api.claim("w", "\"max_jobs\": 1000").findValuesAsText("job_id")).isEqualTo(jobs);
    assertThat(many(api, "fail", jobs, TOKEN + ", \"retry_delay_seconds\": 0").findValuesAsText("state")).hasSize(1_000).containsOnly("queued");
    assertThat(api.claim("w", "\"max_jobs\": 1000")).hasSize(1_000);
    JsonNode results = many(api, "complete", jobs, "\"worker\": \"w\", \"fencing_token\": 2, \"outcome\": \"passed\"");

    assertThat(results.findValuesAsText("job_id")).isEqualTo(jobs);
    assertThat(api.get("/v1/queues/q").ok().at("/depth/passed").asLong()).isEqualTo(1_000);
  }

  @EveryDatabase
  void omit_jobs_leaves_only_errors_and_entries_with_claim_next(TestDatabase database) {
    Api api = database.serve();
    String plain = api.aClaimedJob("w");
    String chained = api.aClaimedJob("w");
    String next = api.aQueuedJob();
    String entry = "{\"job_id\": \"%s\", \"completion\": {" + TOKEN + ", \"outcome\": \"passed\"%s}}";
    String request = "{\"omit_jobs\": true, \"completions\": [" + String.join(", ", entry.formatted(plain, ""), entry.formatted("no-such-job", ""),
        entry.formatted(chained, ", \"claim_next\": {\"queues\": [\"q\"], \"request_id\": \"r\"}")) + "]}";

    for (String delivery : List.of("first", "retried")) {
      JsonNode results = api.post("/v1/jobs/complete", request).ok().get("results");

      assertThat(results.get(0)).as(delivery).hasToString("{}");
      assertThat(results.at("/1/error/reason").asText()).isEqualTo("unknown_job");
      assertThat(results.at("/2/job/next_job/job_id").asText()).isEqualTo(next);
    }
    assertThat(api.job(plain).get("state").asText()).isEqualTo("succeeded");
  }

  @Test
  void calls_whose_jobs_were_locked_share_a_batch_once_the_locks_are_gone() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection other = database.connect(); Statement locks = other.createStatement()) {
      Api api = database.serve();
      List<String> jobs = claimed(api, 50);
      locks.execute("begin; select seq from job for update");
      CompletableFuture<JsonNode> results = CompletableFuture.supplyAsync(() -> many(api, "complete", jobs, TOKEN + ", \"outcome\": \"passed\""));
      await().pollInterval(Duration.ofMillis(10)).until(
          () -> database.number("select count(*) from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'") == 1);
      locks.execute("rollback");

      assertThat(results.join().findValuesAsText("state")).hasSize(50).containsOnly("succeeded");
      assertThat(database.number("select count(distinct cast(xmin as text)) from job")).as("transactions").isEqualTo(2);
    }
  }

  @EveryDatabase
  void attempts_given_up_together_can_be_claimed_again(TestDatabase database) {
    Api api = database.serve();
    List<String> jobs = claimed(api, 3);

    many(api, "fail", jobs, TOKEN + ", \"retry_delay_seconds\": 0");

    assertThat(api.claim("next", "\"max_jobs\": 5")).extracting(job -> job.get("attempts").asInt()).containsExactly(2, 2, 2);
  }

  @EveryDatabase
  void a_request_with_a_fault_in_one_call_applies_none(TestDatabase database) {
    Api api = database.serve();
    List<String> jobs = claimed(api, 2);
    List<String> before = database.everything();

    refused(api, "complete", "completions[1].completion.outcome", completion(jobs.get(0), "\"outcome\": \"passed\""),
        completion(jobs.get(1), ""));
    refused(api, "complete", "completions[1].completion.attestation.body", completion(jobs.get(0), "\"outcome\": \"passed\""),
        completion(jobs.get(1), "\"outcome\": \"passed\", \"attestation\": {\"media_type\": \"text/plain\", \"body\": \"\"}"));
    refused(api, "complete", "completions[1].job_id", completion(jobs.get(0), "\"outcome\": \"passed\""),
        completion(jobs.get(0), "\"outcome\": \"failed\""));
    refused(api, "complete", "completions[0].job_id", "{\"completion\": {" + TOKEN + ", \"outcome\": \"passed\"}}");
    refused(api, "complete", "completions[0]", "null");
    refused(api, "complete", "completions[0].completion.claim_next.queues[0]",
        completion(jobs.get(0), "\"outcome\": \"passed\", \"claim_next\": {\"queues\": [null]}"));
    refused(api, "complete", "completions", IntStream.range(0, 1_001)
        .mapToObj(i -> completion("job" + i, "\"outcome\": \"passed\"")).toArray(String[]::new));
    refused(api, "complete", "completions", IntStream.range(0, 101)
        .mapToObj(i -> completion("job" + i, "\"outcome\": \"passed\", \"claim_next\": {\"queues\": [\"q\"]}")).toArray(String[]::new));
    refused(api, "complete", "completions");

    assertThat(database.everything()).isEqualTo(before);
  }

  @EveryDatabase
  void faults_are_told_in_the_order_of_the_request(TestDatabase database) {
    Api.Answer answer = database.serve().post("/v1/jobs/heartbeat", "{\"heartbeats\": [" + "{},".repeat(11) + "{}]}");

    answer.refused(400, "invalid_argument");
    assertThat(answer.json().get("errors").findValuesAsText("field").stream().map(field -> field.replaceAll("\\D", "")).distinct())
        .containsExactly("0", "1", "2", "3", "4", "5", "6", "7", "8", "9", "10", "11");
  }

  /** Half a million faulty items: looked at one by one they would take minutes. */
  @EveryDatabase
  void a_list_that_is_too_long_is_refused_before_its_items_are_looked_at(TestDatabase database) {
    Api.Answer answer = database.serve().post("/v1/jobs/heartbeat", "{\"heartbeats\": [" + "{},".repeat(500_000) + "{}]}");

    answer.refused(400, "invalid_argument");
    assertThat(answer.json().get("detail").asText()).isEqualTo("heartbeats must be a list of 1..100 items");
    assertThat(answer.json().get("errors")).hasSize(1);
  }

  @EveryDatabase
  void a_heartbeat_is_answered_without_the_payload_where_it_asks_for_that_and_the_job_keeps_it(TestDatabase database) {
    Api api = database.serve();
    List<String> jobs = claimed(api, 2);
    String beat = "{\"job_id\": \"%s\", \"heartbeat\": {" + TOKEN + ", \"omit_payload\": %s}}";
    String beats = String.join(", ", beat.formatted("none", true), beat.formatted(jobs.get(0), false), beat.formatted(jobs.get(1), true));

    JsonNode results = api.post("/v1/jobs/heartbeat", "{\"heartbeats\": [" + beats + "]}").ok().get("results");

    assertThat(results).extracting(result -> result.has("job") + " " + result.path("job").has("payload"))
        .containsExactly("false false", "true true", "true false");
    assertThat(api.call("heartbeat", jobs.get(0), "w", "\"omit_payload\": true").ok().has("payload")).isFalse();
    assertThat(jobs).allMatch(jobId -> api.job(jobId).has("payload"));
  }

  private static void refused(Api api, String operation, String field, String... calls) {
    Api.Answer answer = api.post("/v1/jobs/" + operation, "{\"completions\": [" + String.join(", ", calls) + "]}");
    answer.refused(400, "invalid_argument");
    assertThat(answer.json().at("/errors/0/field").asText()).isEqualTo(field);
    assertThat(answer.json().get("detail").asText()).startsWith(field + " ");
  }

  private static String completion(String jobId, String more) {
    return "{\"job_id\": \"" + jobId + "\", \"completion\": {" + TOKEN + (more.isEmpty() ? "" : ", " + more) + "}}";
  }

  static List<String> claimed(Api api, int jobs) {
    IntStream.range(0, jobs).forEach(i -> api.aQueuedJob());
    JsonNode claimed = api.claim("w", "\"max_jobs\": " + jobs);
    assertThat(claimed).hasSize(jobs);
    return claimed.findValuesAsText("job_id");
  }

  static JsonNode many(Api api, String operation, List<String> jobs, String call) {
    String list = operation.equals("heartbeat") ? "heartbeats" : operation.equals("complete") ? "completions" : "failures";
    String member = list.substring(0, list.length() - 1);
    return api.post("/v1/jobs/" + operation, jobs.stream()
        .map(jobId -> "{\"job_id\": \"" + jobId + "\", \"" + member + "\": {" + call + "}}")
        .collect(Collectors.joining(", ", "{\"" + list + "\": [", "]}"))).ok().get("results");
  }
}
