package dev.agwp.server.job;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import java.time.Instant;

final class PostponeTest {
  @EveryDatabase
  void release_with_a_delay_postpones_the_job_without_using_an_attempt(TestDatabase database) {
    Api api = database.serve();
    String jobId = api.aClaimedJob("w", "\"max_attempts\": 1");

    JsonNode released = api.call("release", jobId, "w", "\"delay_seconds\": 2592000").ok();

    assertThat(Instant.parse(released.get("run_at").asText())).isEqualTo(Instant.parse(released.get("updated_at").asText()).plusSeconds(2_592_000));
    assertThat(released.get("attempts_used").asInt()).isZero();
    assertThat(api.claim("w")).isEmpty();
    database.makeDue(jobId);
    JsonNode claimed = api.claim("w").get(0);
    assertThat(claimed.get("attempts").asInt()).isEqualTo(2);
    assertThat(claimed.get("attempts_used").asInt()).isOne();
  }

  @EveryDatabase
  void release_without_a_delay_keeps_the_place_in_the_queue(TestDatabase database) {
    Api api = database.serve();
    String first = api.aClaimedJob("w");
    api.aQueuedJob();

    api.call("release", first, "w", "\"delay_seconds\": 0").ok();

    assertThat(api.claim("w").at("/0/job_id").asText()).isEqualTo(first);
  }
}
