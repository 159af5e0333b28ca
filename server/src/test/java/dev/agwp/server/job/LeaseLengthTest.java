package dev.agwp.server.job;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A heartbeat or renewal that specifies no length keeps the length of its lease. */
@Execution(ExecutionMode.CONCURRENT)
final class LeaseLengthTest {
  @EveryDatabase
  void heartbeat_keeps_the_length_that_was_last_specified(TestDatabase database) {
    Api api = database.serve();
    String jobId = claim(api, 3_600);

    assertThat(leaseSeconds(api.call("heartbeat", jobId, "w").ok())).isEqualTo(3_600);
    assertThat(leaseSeconds(api.call("heartbeat", jobId, "w", "\"lease_seconds\": 7200").ok())).isEqualTo(7_200);
    assertThat(leaseSeconds(api.call("heartbeat", jobId, "w", "\"progress\": 50").ok())).isEqualTo(7_200);

    api.call("release", jobId, "w").ok();
    assertThat(api.claim("next")).hasSize(1);
    assertThat(leaseSeconds(api.call("heartbeat", jobId, "next").ok())).as("the next claim has its own length").isEqualTo(60);
  }

  @EveryDatabase
  void batch_keeps_the_length_of_each_claim(TestDatabase database) {
    Api api = database.serve();
    String entry = "{\"job_id\": \"%s\", \"heartbeat\": {\"worker\": \"w\"}}";
    String batch = "{\"heartbeats\": [" + entry.formatted(claim(api, 3_600)) + ", " + entry.formatted(claim(api, 45)) + "]}";

    JsonNode results = api.post("/v1/jobs/heartbeat", batch).ok().get("results");

    assertThat(results).extracting(result -> leaseSeconds(result.get("job"))).containsExactly(3_600L, 45L);
  }

  @EveryDatabase
  void file_lease_renewal_keeps_the_length_that_was_last_specified(TestDatabase database) {
    Api api = database.serve();
    JsonNode lease = api.post("/v1/leases", "{\"repo\": \"r\", \"paths\": [\"a\"], \"holder\": \"h\", \"ttl_seconds\": 3600}").ok();
    String path = "/v1/leases/" + lease.get("lease_id").asText() + "/renew";
    String renewal = "{\"holder\": \"h\", \"fencing_token\": " + lease.get("fencing_token") + "%s}";

    assertThat(seconds(api.post(path, renewal.formatted("")).ok(), "acquired_at", "expires_at")).isBetween(3_600L, 3_900L);
    api.post(path, renewal.formatted(", \"ttl_seconds\": 7200")).ok();
    assertThat(seconds(api.post(path, renewal.formatted("")).ok(), "acquired_at", "expires_at")).isBetween(7_200L, 7_500L);
  }

  private static String claim(Api api, int leaseSeconds) {
    api.aQueuedJob();
    return api.post("/v1/jobs/claim", "{\"queues\": [\"q\"], \"worker\": \"w\", \"lease_seconds\": " + leaseSeconds + "}").ok()
        .at("/jobs/0/job_id").asText();
  }

  private static long leaseSeconds(JsonNode job) {
    return seconds(job, "updated_at", "lease_expires_at");
  }

  private static long seconds(JsonNode message, String from, String to) {
    return Duration.between(Instant.parse(message.get(from).asText()), Instant.parse(message.get(to).asText())).toSeconds();
  }
}
