package dev.agwp.server.job.step;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
final class SleepTest {
  private static final String HOUR = "\"duration_milliseconds\": 3600000";

  @EveryDatabase
  void sleep_releases_the_claim_without_using_an_attempt(TestDatabase database) {
    Api api = database.serve();
    StepCalls job = StepCalls.ofClaimedJob(api, "\"max_attempts\": 1");

    JsonNode response = job.waitIn("nap", HOUR).ok();

    JsonNode step = response.get("step");
    assertThat(response.get("waiting").asBoolean()).isTrue();
    assertThat(Duration.between(Instant.parse(step.get("saved_at").asText()), Instant.parse(step.get("wake_at").asText()))).hasHours(1);
    JsonNode stored = api.job(job.jobId());
    assertThat(List.of("state", "attempts_used", "waiting_for", "waiting_step", "run_at")).extracting(field -> stored.path(field).asText())
        .containsExactly("queued", "0", "sleep", "nap", step.get("wake_at").asText());
    assertThat(api.claim("w")).isEmpty();
    assertThat(job.waitIn("nap", HOUR).ok()).as("resent").isEqualTo(response);
  }

  @EveryDatabase
  void job_wakes_and_its_replay_continues(TestDatabase database) {
    StepCalls job = StepCalls.ofClaimedJob(database.serve());
    JsonNode step = job.waitIn("nap", "\"duration_milliseconds\": 300").ok().get("step");

    JsonNode replay = job.resume().waitIn("nap", HOUR).ok();

    assertThat(replay.get("waiting").asBoolean()).isFalse();
    assertThat(replay.get("step")).isEqualTo(step);
  }

  @EveryDatabase
  void job_that_is_claimed_early_sleeps_again_until_the_saved_time(TestDatabase database) {
    Api api = database.serve();
    StepCalls job = StepCalls.ofClaimedJob(api);
    String wakeAt = job.waitIn("nap", HOUR).ok().at("/step/wake_at").asText();
    api.cancel(job.jobId()).ok();
    api.retry(job.jobId()).ok();

    assertThat(job.resume().waitIn("nap", "\"duration_milliseconds\": 0").ok().get("waiting").asBoolean()).isTrue();

    assertThat(api.job(job.jobId()).get("run_at").asText()).isEqualTo(wakeAt);
  }

  @EveryDatabase
  void stale_worker_changes_nothing(TestDatabase database) {
    Api api = database.serve();
    StepCalls stale = StepCalls.ofClaimedJob(api);
    api.call("release", stale.jobId(), "w").ok();
    stale.resume();
    List<String> before = database.everything();

    stale.waitIn("nap", HOUR).refused(404, "not_found");

    assertThat(database.everything()).isEqualTo(before);
  }

  @EveryDatabase
  void invalid_waits_are_rejected(TestDatabase database) {
    StepCalls job = StepCalls.ofClaimedJob(database.serve());
    job.save("ordinary").ok();
    assertThat(job.waitIn("past", "\"until\": \"2020-01-01T00:00:00Z\"").ok().get("waiting").asBoolean()).isFalse();
    List<String> before = database.everything();

    List.of(job.waitIn("nap"), job.waitIn("nap", HOUR, "\"until\": \"2020-01-01T00:00:00Z\""),
        job.waitIn("nap", "\"until\": \"2999-01-01T00:00:00Z\""), job.waitIn("ordinary", HOUR), job.waitIn("past", HOUR, "\"signal\": true"),
        job.save("past", "\"revision\": 1"))
        .forEach(response -> response.refused(400, "invalid_argument"));

    assertThat(database.everything()).isEqualTo(before);
  }

  @EveryDatabase
  void debounce_does_not_replace_a_sleeping_job(TestDatabase database) {
    Api api = database.serve();
    String debounced = "\"sequence_key\": \"k\", \"sequence_mode\": \"replace\"";
    StepCalls job = StepCalls.ofClaimedJob(api, debounced);
    job.waitIn("nap", HOUR).ok();

    String next = api.aQueuedJob(debounced);

    assertThat(List.of(job.jobId(), next)).extracting(id -> api.job(id).path("waiting_for").asText()).containsExactly("sleep", "sequence");
  }

  @EveryDatabase
  void scheduled_time_survives_a_retry_and_a_rerun(TestDatabase database) {
    Api api = database.serve();
    api.patch("/v1/schedules/s", "{\"cron\": \"@yearly\", \"job\": {\"queue\": \"q\"}}").ok();
    long due = System.currentTimeMillis() - 5_000;
    database.change("update schedule set next_at = " + due);
    String jobId = api.claim("w", Api.SOON).get(0).get("job_id").asText();

    JsonNode retried = api.call("fail", jobId, "w", "\"retry_delay_seconds\": 60").ok();
    api.cancel(jobId).ok();

    assertThat(List.of(retried, api.rerun(jobId).ok())).extracting(job -> Instant.parse(job.get("scheduled_for").asText()).toEpochMilli())
        .containsOnly(due);
    assertThat(api.job(api.aQueuedJob()).has("scheduled_for")).isFalse();
  }
}
