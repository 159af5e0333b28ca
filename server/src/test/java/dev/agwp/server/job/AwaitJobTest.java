package dev.agwp.server.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.storage.Database;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.TestRequests;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A producer can wait for its job to end: getJob with {@code wait_seconds}. */
@Execution(ExecutionMode.CONCURRENT)
final class AwaitJobTest {

  @EveryDatabase
  void who_waits_for_a_job_hears_at_once_that_it_ended(TestDatabase database) {
    Api api = database.serve();
    List<Consumer<String>> ends = List.of(
        jobId -> api.call("complete", jobId, "w").ok(),
        jobId -> api.call("fail", jobId, "w", "\"terminal\": true").ok(),
        jobId -> api.cancel(jobId).ok());

    assertThat(ends.stream().map(end -> {
      String jobId = api.aClaimedJob("w");
      CompletableFuture<ObjectNode> waits = waitFor(api, jobId, 60);
      await().until(() -> waiting(api) == 1);
      end.accept(jobId);
      return waits.join().get("state").asText();
    })).containsExactly("succeeded", "dead", "cancelled");
    // The last one is answered a moment before it is no longer counted.
    await().until(() -> waiting(api) == 0);
  }

  @EveryDatabase
  void who_waits_for_a_job_hears_it_from_another_server_too(TestDatabase database) {
    Api api = database.serve();
    String jobId = api.aClaimedJob("w");
    CompletableFuture<ObjectNode> waits = waitFor(api, jobId, 60);
    await().until(() -> waiting(api) == 1);

    if (database.isPostgresql()) {
      database.serve().call("complete", jobId, "w").ok();
    } else {
      api.call("complete", jobId, "w").ok();
    }

    assertThat(waits.join().get("state").asText()).isEqualTo("succeeded");
  }

  @EveryDatabase
  void a_job_that_does_not_end_in_time_is_answered_as_it_stands(TestDatabase database) {
    Api api = database.serve();
    String jobId = api.aClaimedJob("w");

    assertThat(waitFor(api, jobId, 1).join().get("state").asText()).isEqualTo("claimed");
    assertThat(waitFor(api, jobId, 0).join().get("state").asText()).isEqualTo("claimed");
    api.get("/v1/jobs/unknown?wait_seconds=60").refused(404, "not_found");
    api.get("/v1/jobs/" + jobId + "?wait_seconds=61").refused(400, "invalid_argument");
  }

  @EveryDatabase
  void the_end_of_a_job_that_nobody_told_is_found_all_the_same(TestDatabase database) {
    Api api = database.serve();
    CompletableFuture<ObjectNode> waits = waitFor(api, api.aQueuedJob(), 60);
    await().until(() -> waiting(api) == 1);

    database.change("update job set state = 'cancelled', claimable = false, finished_at = updated_at");

    assertThat(waits.orTimeout(10, TimeUnit.SECONDS).join().get("state").asText()).isEqualTo("cancelled");
  }

  @Test
  void ten_thousand_may_wait_until_their_callers_are_gone_or_the_server_stops() {
    try (TestDatabase file = TestDatabase.sqlite(); Database database = AgwpDatabase.open(file.url())) {
      JobWaiters waiters = new JobWaiters(database);
      AtomicBoolean isGone = new AtomicBoolean();
      try (waiters) {
        IntStream.range(0, 10_000).forEach(i -> waiters.untilEnded(TestRequests.abandonedWhen(() -> i > 0 && isGone.get()), "j", 60));
        assertThatThrownBy(() -> waiters.untilEnded(TestRequests.context(), "j", 60))
            .hasMessageContaining("10000 calls are already waiting for jobs");

        isGone.set(true);
        await().until(() -> waiters.waiting() == 1);
      }
      assertThat(waiters.waiting()).isZero();
      assertThat(waiters.untilEnded(TestRequests.context(), "j", 60)).isCompletedWithValue(false);
    }
  }

  private static CompletableFuture<ObjectNode> waitFor(Api api, String jobId, int seconds) {
    return CompletableFuture.supplyAsync(() -> api.get("/v1/jobs/" + jobId + "?wait_seconds=" + seconds).ok());
  }

  private static int waiting(Api api) {
    return api.get("/metrics").text().lines().filter(line -> line.startsWith("agwp_jobs_waited "))
        .mapToInt(line -> (int) Double.parseDouble(line.substring(line.indexOf(' ')))).sum();
  }
}
