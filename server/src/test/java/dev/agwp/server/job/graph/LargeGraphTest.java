package dev.agwp.server.job.graph;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

@CiTier
final class LargeGraphTest {
  private static final int JOBS = 10_000;
  private static final int BATCH_SIZE = 1_000;

  @EveryDatabase
  void job_waits_for_ten_thousand_dependencies(TestDatabase database) {
    Api api = database.serve();
    database.insertJobs("with recursive numbers (n) as (select 1 union all select n + 1 from numbers where n < " + JOBS + ") "
        + "insert into job (job_id, queue, state, claimable, priority, run_at, max_attempts, created_at, updated_at) "
        + "select '019aeb3c-5a40-7c3e-9f0b-0000000' || (10000 + n), 'shards', 'queued', true, 0, 1, 5, 1, 1 from numbers");
    List<String> shards = IntStream.rangeClosed(1, JOBS).mapToObj(n -> "019aeb3c-5a40-7c3e-9f0b-0000000" + (10_000 + n)).toList();
    String after = shards.stream().collect(Collectors.joining("\", \"", "\"after\": [\"", "\""));
    api.post("/v1/jobs", "{\"queue\": \"q\", " + after + ", \"one-more\"]}").refused(400, "invalid_argument");

    String report = api.aQueuedJob(after + "]", "\"on_dependency_failure\": \"run\"");

    assertThat(api.job(report).get("after").valueStream().map(JsonNode::asText).toList()).isEqualTo(shards);
    String last = shards.get(JOBS - 1);
    for (int left = JOBS - 1; left > 0; left -= BATCH_SIZE) {
      String claim = "{\"queues\": [\"shards\"], \"worker\": \"w\", \"max_jobs\": " + Math.min(left, BATCH_SIZE) + "}";
      api.post("/v1/jobs/complete", api.post("/v1/jobs/claim", claim).ok().findValuesAsText("job_id").stream().map(LargeGraphTest::completion)
          .collect(Collectors.joining(", ", "{\"completions\": [", "]}"))).ok();
    }
    awaitSettled(database);
    assertThat(api.claim("w")).isEmpty();
    api.cancel(last).ok();
    assertThat(api.claim("w", Api.SOON).findValuesAsText("job_id")).containsExactly(report);
    api.call("complete", report, "w").ok();
    assertThat(api.rerun(report).ok().get("after").size()).isEqualTo(JOBS);
  }

  @EveryDatabase
  void rerun_requeues_a_thousand_dependents(TestDatabase database) {
    Api api = database.serve();
    String build = api.aQueuedJob();
    String dependents = String.join(", ", Collections.nCopies(1_000, "{\"queue\": \"tests\", \"after\": [\"" + build + "\"]}"));
    api.post("/v1/jobs/batch", "{\"jobs\": [" + dependents + "]}").ok();
    api.cancel(build).ok();
    awaitSettled(database);
    assertThat(api.get("/v1/queues/tests").ok().at("/depth/cancelled").asInt()).isEqualTo(1_000);

    api.rerun(build).ok();

    assertThat(api.get("/v1/queues/tests").ok().at("/depth/queued").asInt()).isEqualTo(1_000);
  }

  /** Every tenth job fails. */
  private static String completion(String jobId) {
    return "{\"job_id\": \"" + jobId + "\", \"completion\": {\"worker\": \"w\", \"fencing_token\": 1, \"outcome\": \""
        + (jobId.endsWith("0") ? "failed" : "passed") + "\"}}";
  }

  private static void awaitSettled(TestDatabase database) {
    await().atMost(Duration.ofMinutes(1)).until(() -> database.number("select count(*) from job_dependency where unsettled") == 0);
  }
}
