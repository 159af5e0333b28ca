package dev.agwp.server.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import java.net.http.HttpRequest.BodyPublishers;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What is known of a job over time: its trace, since when it is held, and what a lease is chosen by. */
@Execution(ExecutionMode.CONCURRENT)
final class JobTimesTest {
  private static final String TRACE = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";
  private static final String OTHER_TRACE = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-00";
  private static final String DIED = "agwp_jobs_died_total{queue=\"q\"} ";

  @EveryDatabase
  void a_job_carries_the_trace_of_its_producer_to_the_worker(TestDatabase database) {
    Api api = database.serve();

    enqueueWith(api, TRACE, "");
    assertThat(api.claim("w").get(0).path("traceparent").asText()).isEqualTo(TRACE);
    enqueueWith(api, TRACE, ", \"traceparent\": \"" + OTHER_TRACE + "\"");
    assertThat(api.claim("w").get(0).path("traceparent").asText()).as("what the job says goes before the call").isEqualTo(OTHER_TRACE);
    enqueueWith(api, "broken", "");
    assertThat(api.claim("w").get(0).has("traceparent")).isFalse();
    api.post("/v1/jobs", "{\"queue\": \"q\", \"traceparent\": \"broken\"}").refused(400, "invalid_argument");
  }

  private static void enqueueWith(Api api, String header, String more) {
    api.send(api.request("/v1/jobs").header("Content-Type", "application/json").header("traceparent", header)
        .POST(BodyPublishers.ofString("{\"queue\": \"q\"" + more + "}")).build()).ok();
  }

  @EveryDatabase
  void since_when_a_job_is_held_is_told_unless_a_server_gave_the_claim_that_does_not_note_it(TestDatabase database) {
    Api api = database.serve();
    String jobId = api.aQueuedJob();
    assertThat(api.job(jobId).has("claimed_at")).isFalse();

    JsonNode claimed = api.claim("w").get(0);
    assertThat(claimed.get("claimed_at")).isEqualTo(claimed.get("updated_at"));
    api.call("heartbeat", jobId, "w").ok();
    assertThat(api.job(jobId).get("claimed_at")).isEqualTo(claimed.get("claimed_at"));

    database.change("update job set attempts = attempts + 1");
    assertThat(api.job(jobId).has("claimed_at")).isFalse();
  }

  @EveryDatabase
  void how_long_jobs_wait_and_are_held_and_what_leases_have_left_is_measured(TestDatabase database) {
    Api api = database.serve();
    String jobId = api.aQueuedJob();

    database.change("update job set run_at = run_at - 40000, updated_at = updated_at - 40000");
    api.claim("w", "\"lease_seconds\": 25");
    api.call("heartbeat", jobId, "w").ok();
    database.change("update job set claimed_at = claimed_at - 100000");
    api.call("complete", jobId, "w").ok();

    String metrics = api.get("/metrics").text();
    isBetween(metrics, "agwp_job_waited_seconds", "30.0", "60.0");
    isBetween(metrics, "agwp_lease_left_seconds", "15.0", "30.0");
    isBetween(metrics, "agwp_job_held_seconds", "60.0", "120.0");
  }

  @EveryDatabase
  void each_death_is_counted_however_it_came_and_though_the_job_is_retried(TestDatabase database) {
    Api api = database.serve();
    api.call("complete", api.aClaimedJob("w"), "w").ok();
    api.cancel(api.aQueuedJob()).ok();
    assertThat(api.get("/metrics").text()).as("so that the first is an increase").contains(DIED + "0.0");

    String jobId = api.aClaimedJob("w", "\"max_attempts\": 1");
    api.call("fail", jobId, "w").ok();
    api.retry(jobId).ok();
    api.claim("w");
    database.expireLease(jobId);

    await().untilAsserted(() -> assertThat(api.get("/metrics").text()).contains(DIED + "2.0"));
  }

  private static void isBetween(String metrics, String histogram, String more, String atMost) {
    String bucket = histogram + "_bucket{queue=\"q\",le=\"%s\"} %d";
    assertThat(metrics).contains(bucket.formatted(more, 0), bucket.formatted(atMost, 1));
  }
}
