package dev.agwp.server.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.app.AgwpCommand;
import dev.agwp.app.AgwpCommand.Running;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.Checkout;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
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
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** How many jobs have ended is not counted when it is asked for (ADR-0034), and yet what counting would tell. */
@Execution(ExecutionMode.CONCURRENT)
final class EndedCountsTest {
  private static final int CALLERS = 8;
  private static final int STEPS = 60;
  /** To remove them takes seconds. */
  private static final int LONG_DEAD_JOBS = 10_000;
  private static final String LONG_DEAD = "with recursive numbers (n) as (select 1 union all select n + 1 from numbers where n < " + LONG_DEAD_JOBS
      + ") insert into job (job_id, queue, state, claimable, priority, run_at, max_attempts, created_at, updated_at, finished_at, payload) "
      + "select 'j' || n, 'old', 'dead', 1 = 0, 0, 1, 5, 1, 1, 1, '{}' from numbers";
  private static final String COUNTED = "select queue, state, count(*) from job where state in ('succeeded', 'dead', 'cancelled') "
      + "group by queue, state union all select queue, 'all', count(*) from job group by queue";
  private static final String TOLD = "select queue, state, sum(jobs) from job_ended_now group by queue, state having sum(jobs) <> 0";
  private static final String COUNTED_BY_QUEUE = "select queue, count(*), count(*) filter (where state = 'succeeded'), "
      + "count(*) filter (where state = 'dead'), count(*) filter (where state = 'cancelled') from job group by queue";
  private static final String TOLD_BY_QUEUE = "select queue, sum(jobs), sum(succeeded), sum(dead), sum(cancelled) from job_count_now group by queue";
  /** All in one statement, which sees one moment. */
  private static final String DIFFERENCES = "select (select count(*) from (" + COUNTED + " except " + TOLD + ") as missing) "
      + "+ (select count(*) from (" + COUNTED_BY_QUEUE + " except " + TOLD_BY_QUEUE + ") as missing)";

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

    assertThat(database.rows(TOLD)).containsExactlyInAnyOrderElementsOf(database.rows(COUNTED)).hasSizeGreaterThan(3);
    assertDepthsAreCounts(database, servers.get(0));
  }

  @EveryDatabase
  @Thorough
  void a_server_that_is_killed_while_jobs_end_and_are_removed_leaves_the_counts_exact(TestDatabase database) throws IOException {
    database.change("insert into queue (name, created_at) values ('old', 1)");
    database.change(LONG_DEAD);
    List<CompletableFuture<Void>> callers;
    try (Running server = new AgwpCommand(folder).start("serve", "--port", "0", "--db", database.url(), "--retain-dead", "1d")) {
      Api api = Api.at(server.address());
      callers = IntStream.range(0, CALLERS).mapToObj(i -> CompletableFuture.runAsync(() -> {
        for (Random random = new Random(i);;) {
          work(database, api, "w" + i, random);
        }
      }, caller -> new Thread(caller).start())).toList();
      await().until(() -> database.number("select count(*) from job where state = 'succeeded'") > 0);
      await().until(() -> database.number("select count(*) from job where finished_at = 1") < LONG_DEAD_JOBS);
      server.process().destroyForcibly().onExit().join();
    }
    for (CompletableFuture<Void> caller : callers) {
      assertThat(caller).failsWithin(Duration.ofMinutes(1)).withThrowableThat().withCauseInstanceOf(UncheckedIOException.class);
    }

    assertThat(database.number(DIFFERENCES)).isZero();
    assertDepthsAreCounts(database, database.serve());
  }

  private static void assertDepthsAreCounts(TestDatabase database, Api api) {
    for (JsonNode queue : api.get("/v1/queues").ok().get("queues")) {
      String count = "select count(*) from job where queue = '" + queue.get("queue").asText() + "' and ";
      queue.get("depth").properties().forEach(state -> assertThat(state.getValue().asLong()).as(queue + " " + state.getKey())
          .isEqualTo(database.number(count + "'" + state.getKey() + "' in (state, outcome)")));
    }
  }

  /** Jobs end in every way, are retried and are removed. */
  private static void work(TestDatabase database, Api api, String worker, Random random) {
    for (int step = 0; step < STEPS; step++) {
      String queue = "q" + random.nextInt(2);
      String jobId = api.post("/v1/jobs", "{\"queue\": \"" + queue + "\"}").ok().get("job_id").asText();
      switch (random.nextInt(6)) {
        case 0 -> api.cancel(jobId);
        case 1 -> {
          api.cancel(jobId);
          api.retry(jobId);
        }
        case 2 -> database.deleteJobs("job_id = '" + jobId + "'");
        default -> api.post("/v1/jobs/claim", "{\"queues\": [\"" + queue + "\"], \"worker\": \"" + worker + "\", \"max_jobs\": 3}").ok().get("jobs")
            .forEach(job -> end(database, api, job.get("job_id").asText(), worker, random));
      }
    }
  }

  private static void end(TestDatabase database, Api api, String jobId, String worker, Random random) {
    if (random.nextInt(3) == 0) {
      api.call("fail", jobId, worker, "\"terminal\": true");
      if (random.nextBoolean()) {
        api.retry(jobId);
      }
    } else {
      api.call("complete", jobId, worker);
      if (random.nextInt(4) == 0) {
        database.deleteJobs("job_id = '" + jobId + "'");
      }
    }
  }

  @EveryDatabase
  void what_has_ended_is_added_up_and_what_a_queue_tells_stays(TestDatabase database) {
    Api api = database.serve();
    for (int i = 0; i < 3; i++) {
      api.call("complete", api.aClaimedJob("w"), "w").ok();
    }
    api.cancel(api.aQueuedJob()).ok();

    await().until(() -> database.number("select count(*) from job_ended_change") == 0);

    assertThat(database.rows("select state, jobs from job_ended order by state")).containsExactly("all|4", "cancelled|1", "succeeded|3");
    assertThat(api.get("/v1/queues/q").ok().at("/depth/succeeded").asLong()).isEqualTo(3);
  }

  @EveryDatabase
  void completions_of_this_server_and_of_an_older_one_are_each_counted_once(TestDatabase database) {
    Api api = database.serve();
    String rerun = api.aClaimedJob("w");
    api.call("complete", api.aClaimedJob("w"), "w").ok();
    for (int repeat = 0; repeat < 2; repeat++) {
      api.post("/v1/jobs/" + rerun + "/complete", "{\"worker\": \"w\", \"fencing_token\": 1, \"outcome\": \"failed\"}").ok();
    }
    assertDepthsAreCounts(database, api);

    // An older server leaves claim_position unchanged, whether or not this server has completed the job before.
    database.change("update job set state = 'queued', outcome = null where job_id = '" + rerun + "'");
    database.change("update job set state = 'succeeded', outcome = 'failed', lease_expires_at = null, recheck_at = null where job_id in ('" + rerun
        + "', '" + api.aClaimedJob("w") + "')");

    assertDepthsAreCounts(database, api);
    assertThat(api.get("/v1/queues/q").ok().at("/depth/failed").asLong()).isEqualTo(2);
  }

  @EveryDatabase
  void what_an_operator_does_by_hand_is_counted_too(TestDatabase database) {
    Api api = database.serve();
    api.cancel(api.aQueuedJob()).ok();

    database.change("insert into job (job_id, queue, state, claimable, priority, run_at, max_attempts, created_at, updated_at, payload) "
        + "select 'copy', queue, state, claimable, priority, run_at, max_attempts, created_at, updated_at, payload from job");
    assertThat(api.get("/v1/queues/q").ok().at("/depth/cancelled").asLong()).isEqualTo(2);
    database.change(database.isPostgresql() ? "truncate job" : "delete from job");

    assertThat(api.get("/v1/queues/q").ok().at("/depth/cancelled").asLong()).isZero();
  }

  @EveryDatabase
  void jobs_that_an_operator_puts_on_another_queue_are_counted_there(TestDatabase database) {
    Api api = database.serve();
    api.call("complete", api.aClaimedJob("w"), "w").ok();
    api.aClaimedJob("w");
    String revived = api.aQueuedJob();
    api.cancel(revived).ok();
    String ended = api.aQueuedJob();
    api.aQueuedJob();
    api.post("/v1/jobs", "{\"queue\": \"other\"}").ok();

    database.change("update job set queue = 'other', state = case job_id when '" + revived + "' then 'queued' when '" + ended
        + "' then 'dead' else state end");

    assertDepthsAreCounts(database, api);
    assertThat(api.get("/v1/queues/other").ok().get("depth").toString())
        .isEqualTo("{\"queued\":3,\"claimed\":1,\"succeeded\":1,\"dead\":1,\"cancelled\":0,\"passed\":1,\"failed\":0}");
  }

  @EveryDatabase
  void a_queue_of_any_name_is_a_series_that_prometheus_can_read(TestDatabase database) {
    Api api = database.serve();

    database.change("insert into queue (name, created_at) values ('a\"b\\c\nd', 1)");

    assertThat(api.get("/metrics").text().lines()).contains("agwp_queue_depth{queue=\"a\\\"b\\\\c\\nd\",state=\"queued\"} 0.0");
  }

  @EveryDatabase
  void jobs_that_ended_before_an_upgrade_are_counted_by_it_and_those_that_end_meanwhile_once(TestDatabase database) throws IOException {
    Api api = database.serve();
    api.call("complete", api.aClaimedJob("w"), "w").ok();
    api.server().close();
    // As it is after the first half of the upgrade.
    database.change("delete from job_ended");
    database.change("delete from job_ended_change");
    Api meanwhile = database.serve();
    meanwhile.cancel(meanwhile.aQueuedJob()).ok();
    meanwhile.server().close();
    if (database.isPostgresql()) {
      database.change("insert into job_ended_change (queue, state, jobs) select queue, state, jobs from job_ended");
      database.change("delete from job_ended");
    }

    migrate(database, "0013_counts_fill.sql");
    migrate(database, "0029_all_jobs_fill.sql");

    assertThat(database.serve().get("/v1/queues/q").ok().get("depth").toString())
        .isEqualTo("{\"queued\":0,\"claimed\":0,\"succeeded\":1,\"dead\":0,\"cancelled\":1,\"passed\":1,\"failed\":0}");
  }

  @EveryDatabase
  void jobs_that_waited_before_an_upgrade_are_counted_by_it_and_those_that_come_and_go_meanwhile_once(TestDatabase database) throws IOException {
    Api api = database.serve();
    api.aClaimedJob("w");
    String removed = api.aQueuedJob();
    api.aQueuedJob();
    await().until(() -> database.number("select count(*) from job_ended_change") == 0);
    // As it is after the first half of the upgrade.
    database.change("delete from job_ended where state = 'all'");
    api.aQueuedJob();
    api.aQueuedJob();
    database.deleteJobs("job_id = '" + removed + "'");

    migrate(database, "0029_all_jobs_fill.sql");

    assertThat(api.get("/v1/queues/q").ok().get("depth").toString())
        .isEqualTo("{\"queued\":3,\"claimed\":1,\"succeeded\":0,\"dead\":0,\"cancelled\":0,\"passed\":0,\"failed\":0}");
  }

  @EveryDatabase
  void what_was_counted_by_state_before_an_upgrade_is_counted_by_queue_after_it(TestDatabase database) throws IOException {
    Api api = database.serve();
    api.call("complete", api.aClaimedJob("w"), "w").ok();
    api.call("fail", api.aClaimedJob("w"), "w", "\"terminal\": true").ok();
    IntStream.range(0, 2).forEach(i -> api.cancel(api.aQueuedJob()).ok());
    api.aQueuedJob();
    await().until(() -> database.number("select count(*) from job_ended_change") == 0);
    database.change("delete from job_count");

    database.change(Stream.of(script(database, "0030_queue_counts_expand.sql").split("\n\n")).filter(part -> part.startsWith("insert into job_count"))
        .findFirst().orElseThrow());

    assertThat(api.get("/v1/queues/q").ok().get("depth").toString())
        .isEqualTo("{\"queued\":1,\"claimed\":0,\"succeeded\":1,\"dead\":1,\"cancelled\":2,\"passed\":1,\"failed\":0}");
  }

  private static void migrate(TestDatabase database, String file) throws IOException {
    Stream.of(script(database, file).split(";\\s*")).forEach(database::change);
  }

  private static String script(TestDatabase database, String file) throws IOException {
    String kind = database.isPostgresql() ? "postgresql" : "sqlite";
    return Files.readString(Checkout.path("server/src/main/resources/dev/agwp/server/storage/migrations", kind, file));
  }
}
