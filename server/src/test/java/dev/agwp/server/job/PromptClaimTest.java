package dev.agwp.server.job;

import static dev.agwp.server.job.LongPollTest.WAIT;
import static dev.agwp.server.job.LongPollTest.awaitWaiting;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.job.claim.ClaimWaiters;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.Thorough;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.postgresql.PGConnection;

/** A waiting claim gets its job at once, and not when the server next looks for itself. */
@Isolated("half a second is for the server, not for tests beside it")
@Thorough
final class PromptClaimTest {
  @EveryDatabase
  void a_waiting_claim_gets_a_job_the_moment_it_is_enqueued(TestDatabase database) {
    Api api = database.serve();
    CompletableFuture<Api.Answer> claim = api.postLater("/v1/jobs/claim", WAIT.formatted("w1", 30));
    awaitWaiting(api, 1);

    long enqueued = System.nanoTime();
    String jobId = api.aQueuedJob();

    assertThat(ClaimTest.ids(claim.orTimeout(10, TimeUnit.SECONDS).join().ok().get("jobs"))).containsExactly(jobId);
    assertThat(Duration.ofNanos(System.nanoTime() - enqueued)).isLessThan(Duration.ofMillis(500));
  }

  @EveryDatabase
  void a_waiting_claim_gets_a_job_the_moment_it_comes_back(TestDatabase database) {
    Api api = database.serve();
    String jobId = api.aClaimedJob("w", "\"max_attempts\": 100");

    assertWakes(api, "q", () -> api.call("release", jobId, "w").ok());
    assertWakes(api, "q", () -> api.call("fail", jobId, "w", "\"retry_delay_seconds\": 0").ok());
    String failure = "{\"job_id\": \"%s\", \"failure\": {\"worker\": \"w\", \"retry_delay_seconds\": 0}}";
    String besideARefusedOne = "{\"failures\": " + List.of(failure.formatted(new UUID(0, 0)), failure.formatted(jobId)) + "}";
    assertWakes(api, "q", () -> api.post("/v1/jobs/fail", besideARefusedOne).ok());
    assertWakes(api, "q", () -> {
      api.cancel(jobId).ok();
      api.retry(jobId).ok();
    });
  }

  @EveryDatabase
  void a_waiting_claim_gets_a_dead_letter_the_moment_its_job_dies(TestDatabase database) {
    Api api = database.serve();
    api.patch("/v1/queues/q", "{\"dead_letter_queue\": \"triage\"}").ok();

    assertWakes(api, "triage", () -> api.call("fail", api.aClaimedJob("w"), "w", "\"terminal\": true").ok());
  }

  /** A claim that only the look of each second finds is answered at that look: so the next ones would each wait nearly a second. */
  private static void assertWakes(Api api, String queue, Runnable giveJob) {
    List<Duration> waited = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      CompletableFuture<Api.Answer> claim =
          api.postLater("/v1/jobs/claim", "{\"queues\": [\"" + queue + "\"], \"worker\": \"w\", \"wait_seconds\": 10}");
      awaitWaiting(api, 1);
      long begun = System.nanoTime();
      giveJob.run();
      assertThat(claim.join().ok().get("jobs")).hasSize(1);
      waited.add(Duration.ofNanos(System.nanoTime() - begun));
    }
    assertThat(Collections.min(waited.subList(1, waited.size()))).isLessThan(Duration.ofMillis(500));
  }

  @Test
  void an_enqueue_on_one_replica_wakes_a_waiting_claim_on_another_within_500_ms() {
    try (TestDatabase database = TestDatabase.postgresql()) {
      Api here = database.serve();
      Api there = database.serve();
      awaitListening(database);
      // Once a replica looks for itself each second: a single enqueue could be found by luck, ten in a row cannot.
      for (int i = 0; i < 10; i++) {
        CompletableFuture<Api.Answer> claim = there.postLater("/v1/jobs/claim", WAIT.formatted("w1", 30));
        awaitWaiting(there, 1);

        long enqueued = System.nanoTime();
        String jobId = here.aQueuedJob();

        assertThat(ClaimTest.ids(claim.orTimeout(10, TimeUnit.SECONDS).join().ok().get("jobs"))).containsExactly(jobId);
        assertThat(Duration.ofNanos(System.nanoTime() - enqueued)).isLessThan(Duration.ofMillis(500));
      }
    }
  }

  @EveryDatabase
  void a_waiting_claim_gets_a_job_the_moment_it_is_there_however_it_came(TestDatabase database) {
    Api api = database.serve();

    assertWakes(api, "q", api::aQueuedJob);
    assertWakes(api, "q", () -> api.post("/v1/jobs/batch", "{\"jobs\": [{\"queue\": \"q\"}]}").ok());
    assertWakes(api, "q", () -> api.aQueuedJob("\"run_at\": \"" + Instant.now().plusMillis(150) + "\""));
  }

  @EveryDatabase
  void a_waiting_claim_gets_a_job_the_moment_its_queue_has_room(TestDatabase database) {
    Api api = database.serve();
    api.patch("/v1/queues/q", "{\"concurrency_limit\": 1}").ok();
    api.aClaimedJob("w");
    IntStream.range(0, 4).forEach(i -> api.aQueuedJob());

    assertWakes(api, "q", () -> api.call("complete", database.rows("select job_id from job where state = 'claimed'").get(0), "w").ok());
  }

  @EveryDatabase
  void a_waiting_claim_gets_a_job_the_moment_its_queue_goes_on(TestDatabase database) {
    Api api = database.serve();
    IntStream.range(0, 4).forEach(i -> api.aQueuedJob());
    api.patch("/v1/queues/q", "{\"paused\": true}").ok();

    assertWakes(api, "q", () -> {
      api.patch("/v1/queues/q", "{\"paused\": false}").ok();
      awaitWaiting(api, 0);
      api.patch("/v1/queues/q", "{\"paused\": true}").ok();
    });
  }

  @EveryDatabase
  void who_waits_for_a_job_is_answered_the_moment_it_ends(TestDatabase database) {
    Api api = database.serve();

    List<Duration> waited = IntStream.range(0, 4).mapToObj(i -> {
      String jobId = api.aQueuedJob();
      CompletableFuture<Api.Answer> waits = api.getLater("/v1/jobs/" + jobId + "?wait_seconds=10");
      await().until(() -> api.get("/metrics").text().contains("agwp_jobs_waited 1.0"));
      long begun = System.nanoTime();
      api.cancel(jobId).ok();
      waits.join().ok();
      return Duration.ofNanos(System.nanoTime() - begun);
    }).toList();

    assertThat(Collections.min(waited.subList(1, waited.size()))).isLessThan(Duration.ofMillis(500));
  }

  @Test
  void a_repeat_without_a_wait_ends_the_wait_of_its_request_at_another_replica() {
    try (TestDatabase database = TestDatabase.postgresql()) {
      Api one = database.serve();
      Api other = database.serve();
      awaitListening(database);
      CompletableFuture<Api.Answer> claim = one.postLater("/v1/jobs/claim", LongPollTest.named("w", 60, "r"));
      awaitWaiting(one, 1);

      other.post("/v1/jobs/claim", LongPollTest.named("w", 0, "r")).ok();

      assertThat(claim.orTimeout(20, TimeUnit.SECONDS).join().ok().get("jobs")).isEmpty();
    }
  }

  @Test
  void a_repeat_that_is_given_a_job_tells_the_other_replicas_only_where_the_queue_is_limited() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection replica = database.connect();
        Statement listens = replica.createStatement()) {
      Api api = database.serve();
      api.post("/v1/jobs", "{\"queue\": \"free\"}").ok();
      api.patch("/v1/queues/q", "{\"rate_limit\": 1, \"rate_limit_period_seconds\": 60}").ok();
      api.aQueuedJob();
      listens.execute("listen " + ClaimWaiters.CHANNEL);

      assertThat(api.post("/v1/jobs/claim", LongPollTest.named("w", 0, "free").replace("\"q\"", "\"free\"")).ok().get("jobs")).hasSize(1);
      assertThat(api.post("/v1/jobs/claim", LongPollTest.named("w", 0, "limited")).ok().get("jobs")).hasSize(1);

      assertThat(replica.unwrap(PGConnection.class).getNotifications(10_000)).singleElement()
          .satisfies(told -> assertThat(told.getParameter()).contains("limited local|w"));
    }
  }

  @Test
  void a_repeat_that_waits_is_told_what_the_first_was_given_at_another_replica_though_500_wait_before_it() {
    try (TestDatabase database = TestDatabase.postgresql()) {
      Api one = database.serve();
      Api other = database.serve();
      IntStream.range(0, 500).forEach(i -> other.postLater("/v1/jobs/claim", LongPollTest.named("idle", 60, "r" + i)));
      awaitWaiting(other, 500);
      CompletableFuture<Api.Answer> repeat = other.postLater("/v1/jobs/claim", LongPollTest.named("w", 60, "r"));
      awaitWaiting(other, 501);

      // Of another queue, so that the first gets it for certain.
      one.post("/v1/jobs", "{\"queue\": \"p\"}").ok();
      JsonNode given = one.post("/v1/jobs/claim", LongPollTest.named("w", 60, "r").replace("\"q\"", "\"p\"")).ok().get("jobs");

      assertThat(repeat.orTimeout(20, TimeUnit.SECONDS).join().ok().get("jobs")).hasSize(1).isEqualTo(given);
    }
  }

  private static void awaitListening(TestDatabase database) {
    await().until(() -> database.number("select count(*) from pg_stat_activity "
        + "where datname = current_database() and query like '%listen agwp_claimable%'") >= 2);
  }
}
