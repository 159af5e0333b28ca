package dev.agwp.server.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.retention.Retention;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import java.time.Duration;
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
  void retention_subtracts_deleted_jobs_by_outcome(TestDatabase database) {
    Api api = database.serve();
    for (String outcome : new String[] {"passed", "passed", "failed", "failed", "failed"}) {
      complete(api, api.aClaimedJob("w"), outcome);
    }
    api.server().close();
    database.change("update job set created_at = 1, finished_at = 1 where seq in (1, 3)");

    Api deleting = database.serve(new Retention(Duration.ofDays(1), null, null, null, null, null, null, null));

    await().until(() -> database.number("select count(*) from job") == 3);
    assertThat(outcomes(deleting, "q")).isEqualTo("1 passed, 2 failed");
  }

  private static void complete(Api api, String jobId, String outcome) {
    api.post("/v1/jobs/" + jobId + "/complete", "{\"worker\": \"w\", \"fencing_token\": 1, \"outcome\": \"" + outcome + "\"}").ok();
  }

  private static String outcomes(Api api, String queue) {
    JsonNode depth = api.get("/v1/queues/" + queue).ok().get("depth");
    return depth.get("passed") + " passed, " + depth.get("failed") + " failed";
  }

  private static void awaitSummed(TestDatabase database) {
    await().until(() -> database.number("select count(*) from job_count_change") == 0);
  }
}
