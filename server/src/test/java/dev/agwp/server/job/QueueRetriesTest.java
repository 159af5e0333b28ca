package dev.agwp.server.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A queue says how its jobs are tried again. */
@Execution(ExecutionMode.CONCURRENT)
final class QueueRetriesTest {

  @EveryDatabase
  void delays_double_up_to_the_most_that_the_queue_says(TestDatabase database) {
    Api api = database.serve();
    api.patch("/v1/queues/q", "{\"retry_delay_seconds\": 100, \"retry_delay_max_seconds\": 300}").ok();
    String jobId = api.aQueuedJob("\"max_attempts\": 40");

    for (int mostSeconds : new int[] {100, 200, 300, 300}) {
      assertThat(delayOfAFailure(database, api, jobId)).isBetween(Duration.ofSeconds(mostSeconds / 2), Duration.ofSeconds(mostSeconds));
    }
    database.change("update job set attempts_used = 35");
    assertThat(delayOfAFailure(database, api, jobId)).isBetween(Duration.ofSeconds(150), Duration.ofSeconds(300));

    api.patch("/v1/queues/q", "{\"retry_delay_seconds\": 0}").ok();
    database.change("update job set attempts_used = 0");
    assertThat(delayOfAFailure(database, api, jobId)).isLessThanOrEqualTo(Duration.ofSeconds(1));
  }

  @EveryDatabase
  void what_a_job_says_of_its_retries_goes_before_what_its_queue_says(TestDatabase database) {
    Api api = database.serve();
    api.patch("/v1/queues/q", "{\"retry_delay_seconds\": 5, \"retry_delay_max_seconds\": 9, \"max_attempts\": 7, \"non_retryable_reasons\": \"a\"}")
        .ok();
    String jobId = api.aQueuedJob("\"retry_delay_seconds\": 1000", "\"retry_delay_max_seconds\": 1000", "\"non_retryable_reasons\": \"b\"");

    for (int attempt = 0; attempt < 3; attempt++) {
      assertThat(delayOfAFailure(database, api, jobId)).isBetween(Duration.ofSeconds(500), Duration.ofSeconds(1000));
    }
    for (List<String> reasonAndState : List.of(List.of("a", "queued"), List.of("b", "dead"))) {
      database.makeDue(jobId);
      api.claim("w", Api.SOON);
      JsonNode failed = api.call("fail", jobId, "w", "\"reason\": \"" + reasonAndState.get(0) + "\"").ok();
      assertThat(failed.get("state").asText()).isEqualTo(reasonAndState.get(1));
    }
    assertThat(api.job(jobId).toString()).contains("\"max_attempts\":7", "\"retry_delay_seconds\":1000", "\"non_retryable_reasons\":\"b\"");
    assertThat(api.job(api.aQueuedJob("\"max_attempts\": 2")).get("max_attempts").asInt()).isEqualTo(2);
    api.post("/v1/jobs", "{\"queue\": \"q\", \"retry_delay_max_seconds\": 5}").refused(400, "invalid_argument");
  }

  @EveryDatabase
  void jitter_is_as_the_job_or_else_its_queue_says(TestDatabase database) {
    Api api = database.serve();
    api.patch("/v1/queues/q", "{\"retry_delay_seconds\": 1000, \"retry_delay_max_seconds\": 1000, \"retry_jitter_percent\": 0}").ok();
    assertThat(delayOfAFailure(database, api, api.aQueuedJob())).hasSeconds(1000);

    String jobId = api.aQueuedJob("\"retry_jitter_percent\": 10", "\"max_attempts\": 9");
    assertThat(Stream.generate(() -> delayOfAFailure(database, api, jobId)).limit(6).distinct()).hasSizeGreaterThan(1)
        .allSatisfy(delay -> assertThat(delay).isBetween(Duration.ofSeconds(900), Duration.ofSeconds(1000)));
  }

  @EveryDatabase
  void each_job_that_dies_leaves_one_dead_letter_that_names_it(TestDatabase database) {
    Api api = database.serve();
    api.patch("/v1/queues/q", "{\"dead_letter_queue\": \"q\"}").refused(400, "invalid_argument");
    api.patch("/v1/queues/q", "{\"dead_letter_queue\": \"triage\", \"max_attempts\": 1}").ok();
    api.patch("/v1/queues/triage", "{\"dead_letter_queue\": \"q\"}").ok();
    String failed = api.aClaimedJob("w", "\"payload\": {\"n\": 1}");
    String abandoned = api.aClaimedJob("w");

    api.call("fail", failed, "w").ok();
    database.expireLease(abandoned);

    await().until(() -> api.job(abandoned).get("state").asText().equals("dead"));
    JsonNode letters = api.post("/v1/jobs/claim", "{\"queues\": [\"triage\"], \"worker\": \"w\", \"max_jobs\": 9}").ok().get("jobs");
    assertThat(letters.findValuesAsText("dead_letter_of")).containsExactly(failed, abandoned);
    assertThat(letters.at("/0/payload/n").asInt()).isEqualTo(1);
    api.call("fail", letters.at("/0/job_id").asText(), "w", "\"terminal\": true").ok();
    assertThat(api.claim("w")).as("of a dead letter that died").isEmpty();
    api.as(database.aToken("ci", new NamePatterns(List.of("q")), Scope.OPERATE, Scope.ENQUEUE))
        .patch("/v1/queues/q", "{\"dead_letter_queue\": \"of-others\"}").refused(403, "permission_denied");
  }

  private static Duration delayOfAFailure(TestDatabase database, Api api, String jobId) {
    database.makeDue(jobId);
    assertThat(api.claim("w", Api.SOON)).hasSize(1);
    JsonNode job = api.call("fail", jobId, "w").ok();
    return Duration.between(Instant.parse(job.get("updated_at").asText()), Instant.parse(job.get("run_at").asText()));
  }

  @EveryDatabase
  void a_job_whose_worker_went_away_comes_back_after_the_delay_of_its_queue(TestDatabase database) {
    Api api = database.serve();
    api.patch("/v1/queues/q", "{\"retry_delay_seconds\": 3600, \"concurrency_limit\": 1}").ok();
    String jobId = api.aClaimedJob("w");
    String behind = api.aQueuedJob();

    database.change("update job set lease_expires_at = updated_at, recheck_at = 1 where state = 'claimed'");

    assertThat(api.claim("other", Api.SOON).findValuesAsText("job_id")).as("in its place").containsExactly(behind);
    api.call("complete", behind, "other").ok();
    assertThat(api.claim("other")).isEmpty();
    assertThat(api.get("/v1/queues/q").ok().has("oldest_claimable_age_seconds")).isFalse();
    assertThat(api.job(jobId).toString()).contains("\"reason\":\"lease_expired\"", "\"waiting_for\":\"run_at\"");
    assertThat(database.number("select run_at - error_at from job where state = 'queued'")).isEqualTo(Duration.ofHours(1).toMillis());
    database.makeDue(jobId);
    assertThat(api.claim("other", Api.SOON).get(0).get("job_id").asText()).isEqualTo(jobId);
  }

  @EveryDatabase
  void the_last_attempt_of_a_worker_that_went_away_is_over_with_its_lease(TestDatabase database) {
    Api api = database.serve();
    api.patch("/v1/queues/q", "{\"retry_delay_seconds\": 3600}").ok();
    String jobId = api.aClaimedJob("w", "\"max_attempts\": 1");

    database.change("update job set lease_expires_at = updated_at, recheck_at = 1");

    await().until(() -> api.job(jobId).get("state").asText().equals("dead"));
  }

  @EveryDatabase
  void what_fails_for_a_reason_that_the_queue_names_is_not_tried_again(TestDatabase database) {
    Api api = database.serve();
    api.patch("/v1/queues/q", "{\"non_retryable_reasons\": \"out_of_memory,no_such_path\"}").ok();

    assertThat(stateAfter(api, "no_such_path")).isEqualTo("dead");
    assertThat(stateAfter(api, "path")).isEqualTo("queued");
    assertThat(stateAfter(api, "%")).isEqualTo("queued");

    assertThat(api.patch("/v1/queues/q", "{\"non_retryable_reasons\": \"\"}").ok().has("non_retryable_reasons")).isFalse();
    assertThat(stateAfter(api, "no_such_path")).isEqualTo("queued");
    api.patch("/v1/queues/q", "{\"non_retryable_reasons\": \"a, b\"}").refused(400, "invalid_argument");
  }

  @EveryDatabase
  void a_job_that_ends_in_another_way_leaves_no_dead_letter(TestDatabase database) {
    Api api = database.serve();
    api.patch("/v1/queues/q", "{\"dead_letter_queue\": \"triage\"}").ok();

    api.call("complete", api.aClaimedJob("w"), "w").ok();
    api.cancel(api.aQueuedJob()).ok();

    assertThat(database.rows("select queue from job")).containsOnly("q");
  }

  private static String stateAfter(Api api, String reason) {
    return api.call("fail", api.aClaimedJob("w"), "w", "\"retry_delay_seconds\": 3600", "\"reason\": \"" + reason + "\"").ok().get("state").asText();
  }
}
