package dev.agwp.server.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import java.time.Duration;
import java.time.Instant;

final class TimeoutTest {
  private static final String HOUR = "\"timeout_seconds\": 3600";

  @EveryDatabase
  void neither_a_claim_nor_a_heartbeat_extends_the_lease_past_the_deadline(TestDatabase database) {
    Api api = database.serve();
    String jobId = api.aQueuedJob(HOUR);

    JsonNode claimed = api.claim("w", "\"lease_seconds\": 7200").get(0);
    assertThat(between(claimed, "claimed_at", "lease_expires_at")).hasHours(1);
    assertThat(between(api.call("heartbeat", jobId, "w", "\"lease_seconds\": 60").ok(), "updated_at", "lease_expires_at")).hasSeconds(60);
    assertThat(between(api.call("heartbeat", jobId, "w", "\"lease_seconds\": 7200").ok(), "claimed_at", "lease_expires_at")).hasHours(1);
  }

  @EveryDatabase
  void attempt_that_keeps_heartbeating_times_out_and_is_retried_until_the_job_is_dead(TestDatabase database) {
    Api api = database.serve();
    api.patch("/v1/queues/q", "{\"dead_letter_queue\": \"letters\"}").ok();
    String jobId = api.aClaimedJob("w", "\"timeout_seconds\": 1", "\"max_attempts\": 2");

    await().until(() -> api.call("heartbeat", jobId, "w", "\"fencing_token\": 1").status() == 404);
    assertThat(api.job(jobId).at("/last_error/reason").asText()).isEqualTo("timeout");
    api.call("complete", jobId, "w", "\"fencing_token\": 1").refused(409, "failed_precondition");
    assertThat(api.claim("w", Api.SOON).at("/0/attempts").asInt()).isEqualTo(2);
    exceedDeadline(database, jobId);

    assertThat(awaitEnd(api, jobId).get("state").asText()).isEqualTo("dead");
    assertThat(api.get("/v1/jobs?queue=letters").ok().at("/jobs/0/dead_letter_of").asText()).isEqualTo(jobId);
    await().untilAsserted(() -> assertThat(api.get("/v1/events?after=0&kinds=job_lease_expired").ok().get("events"))
        .map(event -> event.get("reason").asText() + " " + event.get("outcome").asText()).containsExactly("timeout queued", "timeout dead"));
  }

  @EveryDatabase
  void timeout_follows_the_retry_delay_and_the_non_retryable_reasons(TestDatabase database) {
    Api api = database.serve();
    String delayed = api.aClaimedJob("w", HOUR, "\"retry_delay_seconds\": 600", "\"retry_jitter_percent\": 0");
    String fatal = api.aClaimedJob("w", HOUR, "\"non_retryable_reasons\": \"timeout\"");

    exceedDeadline(database, delayed);
    exceedDeadline(database, fatal);

    assertThat(between(awaitEnd(api, delayed), "updated_at", "run_at")).hasSeconds(600);
    assertThat(awaitEnd(api, fatal).get("state").asText()).isEqualTo("dead");
  }

  @EveryDatabase
  void claim_whose_lease_expired_earlier_still_times_out(TestDatabase database) {
    Api api = database.serve();
    String jobId = api.aClaimedJob("w", "\"timeout_seconds\": 3");

    database.expireLease(jobId);

    assertThat(awaitEnd(api, jobId).at("/last_error/reason").asText()).isEqualTo("timeout");
  }

  @EveryDatabase
  void queue_default_applies_to_new_jobs_without_their_own_timeout(TestDatabase database) {
    Api api = database.serve();
    String before = api.aQueuedJob();
    assertThat(api.patch("/v1/queues/q", "{\"timeout_seconds\": 30}").ok().get("timeout_seconds").asInt()).isEqualTo(30);
    String inherits = api.aQueuedJob();
    String overrides = api.aQueuedJob(HOUR);
    assertThat(api.patch("/v1/queues/q", "{\"timeout_seconds\": 0}").ok().has("timeout_seconds")).isFalse();

    assertThat(api.job(before).has("timeout_seconds")).isFalse();
    assertThat(api.job(inherits).get("timeout_seconds").asInt()).isEqualTo(30);
    assertThat(api.job(overrides).get("timeout_seconds").asInt()).isEqualTo(3600);
    assertThat(api.job(api.aQueuedJob()).has("timeout_seconds")).isFalse();
  }

  /** Also leaves the lease in the future, as a heartbeat through a server before 1.9.0 does. */
  private static void exceedDeadline(TestDatabase database, String jobId) {
    database.change("update job set claimed_at = claimed_at - 3600000, recheck_at = 1 where job_id = '" + jobId + "'");
  }

  private static JsonNode awaitEnd(Api api, String jobId) {
    return await().until(() -> api.job(jobId), job -> !job.get("state").asText().equals("claimed"));
  }

  private static Duration between(JsonNode job, String from, String to) {
    return Duration.between(Instant.parse(job.get(from).asText()), Instant.parse(job.get(to).asText()));
  }
}
