package dev.agwp.server.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.storage.Migrations;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import java.util.stream.Stream;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
final class OutcomeCountsTest {

  @EveryDatabase
  void queue_and_metric_count_each_completion_once_by_outcome(TestDatabase database) {
    Api api = database.serve();
    complete(api, api.aClaimedJob("w"), "passed");
    String failed = api.aClaimedJob("w");
    complete(api, failed, "failed");
    complete(api, failed, "failed");
    complete(api, api.aClaimedJob("w"), "failed");
    api.call("fail", api.aClaimedJob("w"), "w", "\"terminal\": true").ok();

    assertThat(outcomes(api, "q")).isEqualTo("1 passed, 2 failed");
    awaitSummed(database);
    assertThat(outcomes(api, "q")).isEqualTo("1 passed, 2 failed");
    assertThat(api.get("/metrics").text().lines())
        .contains("agwp_job_outcomes_total{outcome=\"passed\",queue=\"q\"} 1.0", "agwp_job_outcomes_total{outcome=\"failed\",queue=\"q\"} 2.0");
  }

  @EveryDatabase
  void changes_by_older_replicas_retention_and_operators_are_counted(TestDatabase database) {
    Api api = database.serve();
    api.post("/v1/jobs", "{\"queue\": \"other\"}").ok();
    String deleted = api.aClaimedJob("w");
    String moved = api.aClaimedJob("w");
    String requeued = api.aClaimedJob("w");

    database.change("update job set state = 'succeeded', outcome = 'failed', finished_at = 1, recheck_at = null where queue = 'q'");
    assertThat(outcomes(api, "q")).isEqualTo("0 passed, 3 failed");
    database.change("insert into job (job_id, queue, state, outcome, claimable, priority, run_at, max_attempts, created_at, updated_at, payload) "
        + "values ('inserted', 'q', 'succeeded', 'failed', false, 0, 1, 1, 1, 1, '{}')");
    assertThat(outcomes(api, "q")).isEqualTo("0 passed, 4 failed");
    database.deleteJobs("job_id = '" + deleted + "'");
    database.change("update job set queue = 'other' where job_id = '" + moved + "'");
    database.change("update job set state = 'queued', outcome = null, finished_at = null where job_id = '" + requeued + "'");

    assertThat(outcomes(api, "q")).isEqualTo("0 passed, 1 failed");
    assertThat(outcomes(api, "other")).isEqualTo("0 passed, 1 failed");
  }

  @EveryDatabase
  void upgrade_counts_earlier_and_concurrent_failures_once(TestDatabase database) {
    Api api = database.serve();
    complete(api, api.aClaimedJob("w"), "passed");
    complete(api, api.aClaimedJob("w"), "failed");
    awaitSummed(database);
    // This is the state after the first of the two migrations.
    database.change("delete from job_ended where state = 'failed'");
    complete(api, api.aClaimedJob("w"), "failed");

    String script = database.rows("select script from schema_history where script like '%outcomes_fill.sql'").get(0);
    Stream.of(Migrations.text((database.isPostgresql() ? "postgresql/" : "sqlite/") + script).split(";\\s*")).forEach(database::change);

    assertThat(outcomes(api, "q")).isEqualTo("1 passed, 2 failed");
  }

  private static void complete(Api api, String jobId, String outcome) {
    api.post("/v1/jobs/" + jobId + "/complete", "{\"worker\": \"w\", \"fencing_token\": 1, \"outcome\": \"" + outcome + "\"}").ok();
  }

  private static String outcomes(Api api, String queue) {
    JsonNode depth = api.get("/v1/queues/" + queue).ok().get("depth");
    return depth.get("passed") + " passed, " + depth.get("failed") + " failed";
  }

  private static void awaitSummed(TestDatabase database) {
    await().until(() -> database.number("select count(*) from job_ended_change") == 0);
  }
}
