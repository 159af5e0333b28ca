package dev.agwp.server.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.app.AgwpCommand;
import dev.agwp.app.AgwpCommand.Running;
import dev.agwp.server.retention.Retention;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** How many jobs have ended is not counted when it is asked for (ADR-0034), and yet what counting would tell. */
@Execution(ExecutionMode.CONCURRENT)
final class EndedCountsTest {
  private static final int CALLERS = 8;
  private static final int STEPS = 60;
  private static final Duration SOON = Duration.ofMinutes(1);
  private static final Duration DAY = Duration.ofDays(1);
  /** To remove them takes seconds. */
  private static final int LONG_DEAD_JOBS = 10_000;
  private static final String LONG_DEAD = "with recursive numbers (n) as (select 1 union all select n + 1 from numbers where n < " + LONG_DEAD_JOBS
      + ") insert into job (job_id, queue, state, claimable, priority, run_at, max_attempts, created_at, updated_at, finished_at) "
      + "select 'j' || n, 'old', 'dead', 1 = 0, 0, 1, 5, 1, 1, 1 from numbers";
  private static final String COUNTED = "select queue, count(*), count(*) filter (where state = 'succeeded'), "
      + "count(*) filter (where outcome = 'failed'), count(*) filter (where state = 'dead'), count(*) filter (where state = 'cancelled') "
      + "from job group by queue";
  private static final String STORED = "select queue, sum(jobs), sum(succeeded), sum(failed), sum(dead), sum(cancelled) "
      + "from (select * from job_count union all select * from job_count_change) as counts group by queue";
  /** One statement, so that both sides see the same snapshot. */
  private static final String DIFFERENCES = "select count(*) from (" + COUNTED + " except " + STORED + ") as missing";

  @TempDir
  private Path folder;

  @EveryDatabase
  @Thorough
  void at_every_moment_as_many_jobs_have_ended_as_counting_tells(TestDatabase database) throws InterruptedException, ExecutionException {
    List<Api> servers = database.isPostgresql() ? List.of(database.serve(), database.serve()) : List.of(database.serve());
    ExecutorService threads = Executors.newFixedThreadPool(CALLERS);
    try {
      List<Future<?>> callers = IntStream.range(0, CALLERS)
          .<Future<?>>mapToObj(i -> threads.submit(() -> work(database, servers.get(i % servers.size()), "w" + i, new Random(i)))).toList();
      while (callers.stream().anyMatch(caller -> !caller.isDone())) {
        assertThat(database.number(DIFFERENCES)).isZero();
      }
      for (Future<?> caller : callers) {
        caller.get();
      }
    } finally {
      threads.shutdown();
      assertThat(threads.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
    }

    await().atMost(SOON).untilAsserted(() -> assertDepthsAreCounts(database, servers.get(0)));
    assertThat(database.rows("select distinct error_reason from job")).contains("superseded", "dependency_failed", "not_started", "lease_expired");
    servers.forEach(api -> api.server().close());

    // Retention deletes every other finished job.
    long before = database.number("select count(*) from job");
    database.change("update job set created_at = 1, finished_at = 1 where finished_at is not null and seq % 2 = 0");
    Api deleting = database.serve(new Retention(DAY, DAY, DAY, null, null, null, null, null));
    await().atMost(SOON).until(() -> database.number("select count(*) from job") < before * 0.9);
    assertThat(database.number(DIFFERENCES)).isZero();
    await().atMost(SOON).untilAsserted(() -> assertDepthsAreCounts(database, deleting));
  }

  @EveryDatabase
  @Thorough
  void a_server_that_is_killed_while_jobs_end_and_are_removed_leaves_the_counts_exact(TestDatabase database) throws IOException {
    database.change("insert into queue (name, created_at) values ('old', 1)");
    database.insertJobs(LONG_DEAD);
    List<CompletableFuture<Void>> callers;
    try (Running server = new AgwpCommand(folder).start("serve", "--port", "0", "--db", database.url(), "--retain-dead", "1d")) {
      Api api = Api.at(server.address());
      callers = IntStream.range(0, CALLERS).mapToObj(i -> CompletableFuture.runAsync(() -> {
        for (Random random = new Random(i);;) {
          work(database, api, "w" + i, random);
        }
      }, caller -> new Thread(caller).start())).toList();
      await().atMost(SOON).until(() -> database.number("select count(*) from job where state = 'succeeded'") > 0);
      await().atMost(SOON).until(() -> database.number("select count(*) from job where finished_at = 1") < LONG_DEAD_JOBS);
      server.process().destroyForcibly().onExit().join();
    }
    for (CompletableFuture<Void> caller : callers) {
      assertThat(caller).failsWithin(Duration.ofMinutes(1)).withThrowableThat().withCauseInstanceOf(UncheckedIOException.class);
    }

    assertThat(database.number(DIFFERENCES)).isZero();
    Api restarted = database.serve();
    await().atMost(SOON).untilAsserted(() -> assertDepthsAreCounts(database, restarted));
  }

  private static void assertDepthsAreCounts(TestDatabase database, Api api) {
    for (JsonNode queue : api.get("/v1/queues").ok().get("queues")) {
      String count = "select count(*) from job where queue = '" + queue.get("queue").asText() + "' and ";
      queue.get("depth").properties().forEach(state -> assertThat(state.getValue().asLong()).as(queue + " " + state.getKey())
          .isEqualTo(database.number(count + "'" + state.getKey() + "' in (state, outcome)")));
    }
  }

  /** Enqueues jobs, finishes them in every way, and retries them. A call may be rejected because another caller has changed the job. */
  private static void work(TestDatabase database, Api api, String worker, Random random) {
    for (int step = 0; step < STEPS; step++) {
      String queue = "\"queue\": \"q" + random.nextInt(2) + "\"";
      String jobId = enqueue(api, queue);
      String sequence = "\"sequence_key\": \"k" + random.nextInt(3) + "\", \"sequence_mode\": " + oneOf(random, "wait", "replace", "cancel");
      switch (random.nextInt(12)) {
        case 0 -> {
          enqueue(api, queue, "\"after\": [\"" + jobId + "\"]");
          api.cancel(jobId);
        }
        case 1 -> {
          enqueue(api, queue, "\"after\": [\"" + jobId + "\"]");
          api.cancel(jobId);
          retryOrRerun(api, jobId, random);
        }
        case 2, 3 -> enqueue(api, queue, sequence);
        case 4 -> enqueue(api, queue, "\"start_by\": \"2020-01-01T00:00:00Z\"");
        case 5 -> api.post("/v1/job-changes",
            "{" + queue + ", \"labels\": [\"bulk\"], \"change\": " + oneOf(random, "cancel", "retry", "release") + "}");
        case 6 -> enqueue(api, queue, "\"labels\": [\"bulk\"]", "\"priority\": 1");
        case 7 -> expire(database, api, worker);
        default -> api.post("/v1/jobs/claim", "{\"queues\": [\"q" + random.nextInt(2) + "\"], \"worker\": \"" + worker + "\", \"max_jobs\": 3}").ok()
            .get("jobs").forEach(job -> finish(api, job.get("job_id").asText(), worker, random));
      }
    }
  }

  private static String enqueue(Api api, String... fields) {
    return api.post("/v1/jobs", "{" + String.join(", ", fields) + "}").ok().get("job_id").asText();
  }

  private static String oneOf(Random random, String... values) {
    return "\"" + values[random.nextInt(values.length)] + "\"";
  }

  /** Lets the lease of a job's last attempt expire. */
  private static void expire(TestDatabase database, Api api, String worker) {
    String jobId = enqueue(api, "\"queue\": \"" + worker + "\"", "\"max_attempts\": 1");
    api.post("/v1/jobs/claim", "{\"queues\": [\"" + worker + "\"], \"worker\": \"" + worker + "\"}").ok();
    database.change("update job set lease_expires_at = 1, recheck_at = 1 where state = 'claimed' and job_id = '" + jobId + "'");
  }

  private static void finish(Api api, String jobId, String worker, Random random) {
    if (random.nextInt(3) == 0) {
      api.call("fail", jobId, worker, "\"terminal\": true");
    } else {
      api.post("/v1/jobs/" + jobId + "/complete", "{\"worker\": \"" + worker + "\", \"outcome\": " + oneOf(random, "passed", "failed") + "}");
    }
    if (random.nextInt(3) == 0) {
      retryOrRerun(api, jobId, random);
    }
  }

  private static void retryOrRerun(Api api, String jobId, Random random) {
    if (random.nextBoolean()) {
      api.retry(jobId);
    } else {
      api.rerun(jobId);
    }
  }

  @EveryDatabase
  void what_has_ended_is_added_up_and_what_a_queue_tells_stays(TestDatabase database) {
    Api api = database.serve();
    for (int i = 0; i < 3; i++) {
      api.call("complete", api.aClaimedJob("w"), "w").ok();
    }
    api.cancel(api.aQueuedJob()).ok();

    await().until(() -> database.number("select count(*) from job_count_change") == 0);

    assertThat(database.rows("select jobs, succeeded, cancelled from job_count")).containsExactly("4|3|1");
    assertThat(api.get("/v1/queues/q").ok().at("/depth/succeeded").asLong()).isEqualTo(3);
  }

  @EveryDatabase
  void a_queue_of_any_name_is_a_series_that_prometheus_can_read(TestDatabase database) {
    Api api = database.serve();

    database.change("insert into queue (name, created_at) values ('a\"b\\c\nd', 1)");

    assertThat(api.get("/metrics").text().lines()).contains("agwp_queue_depth{queue=\"a\\\"b\\\\c\\nd\",state=\"queued\"} 0.0");
  }
}
