package dev.agwp.server.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.Deadlocks;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** ADR-0071: of a transaction that is begun again only the last try counts. */
final class BegunAgainTest {
  /** After three updates in vain the transaction that all calls share gives up, and the claim goes on alone. */
  @ParameterizedTest
  @CsvSource({"0, 0", "3, 0", "3, 20"})
  void a_claim_that_is_undone_at_its_commit_is_made_again_and_nobody_else_gets_the_job(int updatesInVain, int waitSeconds) {
    try (TestDatabase database = TestDatabase.postgresql()) {
      Api api = database.serve();
      String jobId = api.aQueuedJob();
      database.change("create sequence updates; create sequence commits");
      Deadlocks.when("nextval('updates') <= " + updatesInVain, "nextval('commits') = 1").forEach(database::change);

      JsonNode claimed = api.claim("first", "\"wait_seconds\": " + waitSeconds);

      assertThat(claimed.findValuesAsText("job_id")).containsExactly(jobId);
      assertThat(api.claim("second")).isEmpty();
      assertThat(database.number("select last_value from commits")).isEqualTo(2);
      assertThat(api.get("/metrics").text().lines()).contains("agwp_job_waited_seconds_count{queue=\"q\"} 1");
      api.call("heartbeat", jobId, "first", "\"fencing_token\": 1").ok();
    }
  }

  @Test
  void a_completion_that_is_undone_at_its_commit_counts_once() {
    try (TestDatabase database = TestDatabase.postgresql()) {
      Api api = database.serve();
      String jobId = api.aClaimedJob("w");
      database.change("create sequence commits");
      Deadlocks.when("false", "nextval('commits') = 1").forEach(database::change);

      api.call("complete", jobId, "w").ok();

      assertThat(database.number("select last_value from commits")).isEqualTo(2);
      assertThat(api.get("/metrics").text().lines()).contains("agwp_job_held_seconds_count{queue=\"q\"} 1");
    }
  }
}
