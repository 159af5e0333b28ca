package dev.agwp.server.retention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.job.step.StepCalls;
import dev.agwp.server.retention.archive.ArchiveTest;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import jakarta.annotation.Nullable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** One run deletes a job with all its descendants. A second run would start only after a minute. */
@Execution(ExecutionMode.CONCURRENT)
final class JobTreesTest {
  @EveryDatabase
  void one_run_deletes_a_tree(TestDatabase database) {
    createOldTree(database);

    deleteAll(database, null);
  }

  @EveryDatabase
  void one_run_archives_each_job_of_a_tree_once(TestDatabase database, @TempDir Path archive) throws IOException {
    List<String> jobIds = createOldTree(database);

    deleteAll(database, archive);

    assertThat(ArchiveTest.lines(archive, "jobs-v1-")).extracting(job -> job.get("job_id").asText()).containsExactlyInAnyOrderElementsOf(jobIds);
  }

  /** Each generation has a cancelled parent of the next one, a succeeded job and a dead job. Returns the IDs of all jobs. */
  private static List<String> createOldTree(TestDatabase database) {
    Api api = database.serve();
    String root = api.aClaimedJob("w");
    List<String> jobIds = new ArrayList<>(List.of(root));
    String parent = root;
    for (String queue : List.of("q", "q", "a", "z", "a", "q")) {
      new StepCalls(api, parent, 1).save("split", "\"wait\": true", "\"jobs\": [%1$s, %1$s, %1$s]".formatted("{\"queue\": \"" + queue + "\"}")).ok();
      List<String> children = api.post("/v1/jobs/claim", "{\"queues\": [\"" + queue + "\"], \"worker\": \"w\", \"max_jobs\": 3}").ok()
          .findValuesAsText("job_id");
      api.call("complete", children.get(0), "w").ok();
      api.call("fail", children.get(1), "w", "\"terminal\": true").ok();
      parent = children.get(2);
      jobIds.addAll(children);
    }
    api.cancel(root).ok();
    await().until(() -> database.number("select count(*) from job where finished_at is null") == 0);
    api.server().close();
    database.change("update job set created_at = 1, finished_at = 1");
    return jobIds;
  }

  private static void deleteAll(TestDatabase database, @Nullable Path archive) {
    Duration day = Duration.ofDays(1);
    database.serve(new Retention(day, day, day, null, null, null, null, archive));
    await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> assertThat(database.number("select count(*) from job")).isZero());
  }
}
