package dev.agwp.server.job;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;

/** A call that is too large to be written with those of others takes a way of its own, and leaves the same. */
final class LoneCallsTest {
  private static final String LARGE = "\"result\": {\"log\": \"" + "x".repeat(100_000) + "\"}";

  @EveryDatabase
  void a_large_completion_leaves_its_event_and_is_counted_where_it_has_no_token(TestDatabase database) {
    Api api = database.serve();

    JsonNode job = api.call("complete", api.aClaimedJob("w"), "w", LARGE).ok();

    assertThat(job.get("state").asText()).isEqualTo("succeeded");
    assertThat(AuditRows.kinds(database)).endsWith("job_claimed", "job_completed");
    assertThat(api.get("/v1/queues/q").ok().get("unfenced_calls")).singleElement()
        .satisfies(calls -> assertThat(calls.get("worker").asText()).isEqualTo("w"));
  }

  @EveryDatabase
  void a_large_completion_gives_its_worker_the_next_job(TestDatabase database) {
    Api api = database.serve();
    String first = api.aClaimedJob("w");
    String second = api.aQueuedJob();

    JsonNode job = api.call("complete", first, "w", LARGE, "\"claim_next\": {\"queues\": [\"q\"]}").ok();

    assertThat(job.at("/next_job/job_id").asText()).isEqualTo(second);
  }
}
