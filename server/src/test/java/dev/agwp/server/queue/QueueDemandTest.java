package dev.agwp.server.queue;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
final class QueueDemandTest {
  private static final String LONG_AGO = "\"run_at\": \"2020-01-01T00:00:00Z\"";
  private static final long YEAR_SECONDS = 31_536_000;

  @EveryDatabase
  void demand_counts_claimed_and_claimable_jobs_within_the_limits(TestDatabase database) {
    Api api = database.serve();
    api.aClaimedJob("w");
    api.aClaimedJob("w");
    api.aQueuedJob("\"delay_seconds\": 3600");
    assertThat(queue(api).get("demand").asInt()).isEqualTo(2);
    api.aQueuedJob();
    assertThat(queue(api).get("demand").asInt()).isEqualTo(3);
    api.post("/v1/jobs/batch", "{\"jobs\": [" + String.join(", ", Collections.nCopies(1000, "{\"queue\": \"q\"}")) + "]}").ok();

    assertThat(api.get("/metrics").text()).contains("agwp_queue_demand{queue=\"q\"} 1002.0");
    assertThat(List.of("\"concurrency_limit\": 5000", "\"fair\": true", "\"concurrency_limit\": 7", "\"concurrency_limit\": 1",
        "\"concurrency_limit\": 0, \"paused\": true"))
        .extracting(setting -> api.patch("/v1/queues/q", "{" + setting + "}").ok().get("demand").asInt())
        .containsExactly(1002, 1002, 7, 2, 2);
  }

  @EveryDatabase
  void jobs_that_wait_for_their_key_are_neither_demand_nor_ready(TestDatabase database) {
    Api api = database.serve();
    String running = api.aClaimedJob("w", "\"concurrency_key\": \"a\"", LONG_AGO);
    api.aQueuedJob("\"concurrency_key\": \"a\"", LONG_AGO);
    List<Boolean> modes = List.of(false, true);

    assertThat(modes).allSatisfy(fair -> {
      JsonNode queue = setFair(api, fair);
      assertThat(queue.get("demand").asInt()).isOne();
      assertThat(queue.has("oldest_ready_age_seconds")).isFalse();
      assertThat(queue.get("oldest_claimable_age_seconds").asLong()).isGreaterThan(YEAR_SECONDS);
      assertThat(api.get("/metrics").text()).contains("agwp_queue_oldest_ready_age_seconds{queue=\"q\"} 0.0");
    });
    api.aQueuedJob("\"concurrency_key\": \"b\"");
    api.aQueuedJob("\"concurrency_key\": \"b\"");
    assertThat(modes).allSatisfy(fair -> {
      JsonNode queue = setFair(api, fair);
      assertThat(queue.get("demand").asInt()).isEqualTo(2);
      assertThat(queue.get("oldest_ready_age_seconds").asLong()).isLessThan(YEAR_SECONDS);
    });
    api.call("complete", running, "w").ok();
    assertThat(modes).allSatisfy(fair -> assertThat(setFair(api, fair).get("oldest_ready_age_seconds").asLong()).isGreaterThan(YEAR_SECONDS));
  }

  private static JsonNode setFair(Api api, boolean fair) {
    return api.patch("/v1/queues/q", "{\"fair\": " + fair + "}").ok();
  }

  private static JsonNode queue(Api api) {
    return api.get("/v1/queues/q").ok();
  }
}
