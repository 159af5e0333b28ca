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

  @EveryDatabase
  void job_waits_for_ten_thousand_dependencies(TestDatabase database) {
    Api api = database.serve();
    database.change("with recursive numbers (n) as (select 1 union all select n + 1 from numbers where n < " + JOBS + ") "
        + "insert into job (job_id, queue, state, claimable, priority, run_at, max_attempts, created_at, updated_at, payload) "
        + "select '019aeb3c-5a40-7c3e-9f0b-0000000' || (10000 + n), 'shards', 'queued', true, 0, 1, 5, 1, 1, '{}' from numbers");
    List<String> shards = IntStream.rangeClosed(1, JOBS).mapToObj(n -> "019aeb3c-5a40-7c3e-9f0b-0000000" + (10_000 + n)).toList();
    String after = shards.stream().collect(Collectors.joining("\", \"", "\"after\": [\"", "\""));
    api.post("/v1/jobs", "{\"queue\": \"q\", " + after + ", \"one-more\"]}").refused(400, "invalid_argument");

    String report = api.aQueuedJob(after + "]", "\"on_dependency_failure\": \"run\"");

    assertThat(api.job(report).get("after").valueStream().map(JsonNode::asText).toList()).isEqualTo(shards);
    String last = shards.get(JOBS - 1);
    database.change("update job set state = 'succeeded', outcome = case when seq % 2 = 0 then 'passed' else 'failed' end, claimable = false, "
        + "finished_at = 2 where queue = 'shards' and job_id <> '" + last + "'");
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

  private static void awaitSettled(TestDatabase database) {
    await().atMost(Duration.ofMinutes(1)).until(() -> database.number("select count(*) from job_dependency where unsettled") == 0);
  }
}
