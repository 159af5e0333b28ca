package dev.agwp.server.retention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.server.archive.Archive;
import dev.agwp.server.archive.ArchiveLines;
import dev.agwp.server.lease.Leases;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.Thorough;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What went wrong in other job systems after years, tried here. */
@Execution(ExecutionMode.CONCURRENT)
@Thorough
final class PublicReportsTest {
  private static final Duration DAY = Duration.ofDays(1);
  private static final Retention ALL_FOR_A_DAY = new Retention(DAY, DAY, DAY, null, null, null, null, null);
  /** 2100-01-01, as a clock that was set wrong may have told. */
  private static final long FAR_AHEAD = 4_102_444_800_000L;

  @TempDir
  private Path archive;

  // As Temporal #2464.
  @EveryDatabase
  void a_job_is_in_the_archive_before_it_is_removed_even_if_the_database_failed_meanwhile(TestDatabase database) throws IOException {
    Api api = database.serve();
    String attested = api.aClaimedJob("w");
    api.call("complete", attested, "w", "\"attestation\": {\"media_type\": \"text/plain\", \"body\": \"YQ==\"}").ok();
    String cancelled = aCancelledJob(api);
    daysPass(database, 2);
    database.change("alter table attestation rename to out_of_reach");

    database.serve(new Retention(DAY, DAY, DAY, null, null, null, null, archive));
    await().until(this::wasFileGivenUp);
    database.change("alter table out_of_reach rename to attestation");

    await().until(() -> database.number("select count(*) from job") == 0);
    assertThat(archived()).containsExactlyInAnyOrder(attested, cancelled);
  }

  // As Quartz #410.
  @EveryDatabase
  void jobs_are_removed_though_the_clock_was_set_back(TestDatabase database) {
    Api api = database.serve();
    String old = aCancelledJob(api);
    daysPass(database, 2);
    // A server had the turn while the clock was ahead.
    database.change("update retention_turn set until_ms = " + FAR_AHEAD);

    database.serve(ALL_FOR_A_DAY);

    await().until(() -> status(api, old) == 404);
  }

  // As Hangfire #2330.
  @EveryDatabase
  void jobs_from_the_future_do_not_keep_those_behind_them(TestDatabase database) {
    Api api = database.serve();
    enqueue(api, 5);
    database.change("update job set state = 'cancelled', claimable = 1 = 0, created_at = " + FAR_AHEAD + ", finished_at = " + FAR_AHEAD);
    database.recount();
    String old = aCancelledJob(api);
    database.change("update job set created_at = 1, finished_at = 1 where job_id = '" + old + "'");

    database.serve(ALL_FOR_A_DAY);

    await().until(() -> status(api, old) == 404);
    assertThat(database.number("select count(*) from job")).isEqualTo(500);
  }

  @EveryDatabase
  void nor_does_a_lease_from_the_future(TestDatabase database) {
    Leases leases = new Leases(database.serve(), "repo");
    leases.given("alice", "a");
    leases.given("alice", "b");
    database.change("update lease set acquired_at = " + FAR_AHEAD + ", expires_at = " + FAR_AHEAD + " where fencing_token = 1");
    database.change("update lease set acquired_at = 1, expires_at = 2 where fencing_token = 2");

    database.serve(new Retention(null, null, null, null, Duration.ofDays(1), null, null, null));

    await().untilAsserted(() -> assertThat(database.rows("select fencing_token from lease")).containsExactly("1"));
  }

  // As Graphile Worker #558.
  @EveryDatabase
  void a_queue_need_not_wait_for_thousands_in_which_nothing_has_ended(TestDatabase database) {
    Api api = database.serve();
    database.change("insert into queue (name, created_at) with recursive n (i) as (select 1 union all select i + 1 from n where i < 30000)"
        + " select 'run-' || i, 1 from n");
    String old = aCancelledJob(api);
    daysPass(database, 2);

    database.serve(ALL_FOR_A_DAY);

    await().until(() -> status(api, old) == 404);
  }

  // As Oban #499 and Sidekiq #5917.
  @EveryDatabase
  void in_whatever_way_a_job_ended_it_goes_and_its_unique_key_is_free(TestDatabase database) {
    Api api = database.serve();
    api.call("complete", api.aClaimedJob("w", "\"unique_key\": \"succeeded\""), "w").ok();
    api.call("fail", api.aClaimedJob("w", "\"unique_key\": \"terminal\""), "w", "\"terminal\": true").ok();
    api.call("fail", api.aClaimedJob("w", "\"unique_key\": \"last attempt\"", "\"max_attempts\": 1"), "w").ok();
    api.cancel(api.aClaimedJob("w", "\"unique_key\": \"cancelled when claimed\"")).ok();
    api.cancel(api.aQueuedJob("\"unique_key\": \"cancelled when queued\"")).ok();
    database.expireLease(api.aClaimedJob("w", "\"unique_key\": \"lease ran out\"", "\"max_attempts\": 1"));
    await().until(() -> database.number("select count(*) from job where finished_at is null") == 0);
    List<String> keys = database.rows("select unique_key from job");
    daysPass(database, 2);

    database.serve(ALL_FOR_A_DAY);

    await().until(() -> database.number("select count(*) from job") == 0);
    assertThat(keys).hasSize(6).allSatisfy(key -> assertThat(api.post("/v1/jobs", "{\"queue\": \"q\", \"unique_key\": \"" + key + "\"}").status())
        .isEqualTo(201));
  }

  // As JobRunr #1029.
  @EveryDatabase
  void each_state_is_kept_as_long_as_is_said_for_it(TestDatabase database) {
    Api api = database.serve();
    for (int i = 0; i < 2; i++) {
      api.call("complete", api.aClaimedJob("w"), "w").ok();
      api.call("fail", api.aClaimedJob("w"), "w", "\"terminal\": true").ok();
      aCancelledJob(api);
      // In the end some have ended four days ago, and some two.
      daysPass(database, 2);
    }

    database.serve(new Retention(DAY, DAY.multipliedBy(3), DAY.multipliedBy(5), null, null, null, null, null));

    awaitLooked(database);
    assertThat(database.rows("select state from job order by seq")).containsExactly("cancelled", "dead", "cancelled");
  }

  // As JobRunr #186 and Hangfire #429.
  @EveryDatabase
  void a_job_that_is_retried_as_it_is_removed_is_alive_or_gone_as_the_caller_was_told(TestDatabase database) {
    Api api = database.serve();
    enqueue(api, 10);
    database.change("update job set state = 'cancelled', claimable = 1 = 0, created_at = 1, finished_at = 1");
    database.recount();
    List<String> jobIds = database.rows("select job_id from job order by seq desc");

    database.serve(ALL_FOR_A_DAY);
    // It begins in a second, with the oldest, so that they meet.
    List<String> alive = jobIds.stream().takeWhile(jobId -> isRetried(api, jobId)).toList();

    await().until(() -> database.number("select count(*) from job where state = 'cancelled'") == 0);
    assertThat(database.rows("select job_id from job")).containsExactlyInAnyOrderElementsOf(alive);
  }

  private static boolean isRetried(Api api, String jobId) {
    int status = api.retry(jobId).status();
    assertThat(status).isIn(200, 404);
    return status == 200;
  }

  // As Hangfire #254.
  @EveryDatabase
  void a_list_goes_on_though_the_job_it_had_come_to_is_gone(TestDatabase database) {
    Api api = database.serve();
    String waits = api.aQueuedJob();
    aCancelledJob(api);
    aCancelledJob(api);
    JsonNode first = api.get("/v1/jobs?page_size=1").ok();
    daysPass(database, 2);

    database.serve(ALL_FOR_A_DAY);
    await().until(() -> database.number("select count(*) from job") == 1);

    assertThat(api.get("/v1/jobs?page_size=1&page_token=" + first.get("next_page_token").asText()).ok().get("jobs"))
        .extracting(job -> job.get("job_id").asText()).containsExactly(waits);
  }

  // As Sidekiq #1401.
  @EveryDatabase
  void what_is_said_for_a_queue_holds_for_no_other_of_a_similar_name(TestDatabase database) {
    Api api = database.serve();
    for (String queue : List.of("a.b", "a_b", "A.b", "a:b", "a", "a.b.c", "-")) {
      api.cancel(api.post("/v1/jobs", "{\"queue\": \"" + queue + "\"}").ok().get("job_id").asText()).ok();
    }
    daysPass(database, 2);
    for (String queue : List.of("a.b", "a:b", "-")) {
      api.patch("/v1/queues/" + queue, "{\"retain_cancelled_seconds\": 60}").ok();
    }

    database.serve();

    await().until(() -> database.number("select count(*) from job where queue in ('a.b', 'a:b', '-')") == 0);
    assertThat(database.rows("select queue from job")).containsExactlyInAnyOrder("a_b", "A.b", "a", "a.b.c");
  }

  // As Rundeck #1654.
  @EveryDatabase
  void of_what_was_removed_nothing_is_left_elsewhere(TestDatabase database) {
    Api api = database.serve();
    Leases leases = Leases.of(api);
    ObjectNode lease = leases.given("alice", "a", "b/");
    leases.integrate(lease, List.of("a", "b/c"), "\"validation\": {\"queue\": \"q\"}").ok();
    String validates = api.claim("w").get(0).get("job_id").asText();
    api.call("complete", validates, "w", "\"attestation\": {\"media_type\": \"text/plain\", \"body\": \"YQ==\"}").ok();
    leases.release(lease).ok();
    Duration moment = Duration.ofSeconds(1);

    database.serve(new Retention(null, null, null, null, moment, moment, null, null));
    await().until(() -> database.number("select count(*) from integration") + database.number("select count(*) from lease") == 0);
    database.serve(new Retention(moment, null, null, null, null, null, null, null));
    await().until(() -> status(api, validates) == 404);

    for (String table : List.of("job", "attestation", "lease", "lease_path", "lease_ticket", "lease_ticket_path", "integration",
        "integration_path")) {
      assertThat(database.number("select count(*) from " + table)).as(table).isZero();
    }
  }

  // As Akash Console #2739.
  @EveryDatabase
  void servers_that_end_soon_after_they_started_get_on_with_it_all_the_same(TestDatabase database) {
    Api api = database.serve();
    enqueue(api, 120);
    database.change("update job set state = 'cancelled', claimable = 1 = 0, created_at = 1, finished_at = 1");
    database.recount();

    for (long left = 12_000; left > 0;) {
      long before = left;
      Api ends = database.serve(ALL_FOR_A_DAY);
      await().until(() -> database.number("select count(*) from job") < before);
      ends.server().close();
      left = database.number("select count(*) from job");
    }

    assertThat(AuditRows.events(database)).anyMatch(event -> event.values().toString().contains("jobs_removed"));
  }

  // As bunqueue #118.
  @EveryDatabase
  void what_is_told_of_a_queue_is_what_is_left_of_it(TestDatabase database) {
    Api api = database.serve();
    String old = aCancelledJob(api);
    daysPass(database, 2);
    aCancelledJob(api);

    database.serve(ALL_FOR_A_DAY);
    await().until(() -> status(api, old) == 404);

    assertThat(api.get("/v1/queues/q").ok().at("/depth/cancelled").asInt()).isEqualTo(1);
    assertThat(api.get("/v1/jobs?queue=q&state=cancelled").ok().get("jobs")).hasSize(1);
  }

  private static String aCancelledJob(Api api) {
    String jobId = api.aQueuedJob();
    api.cancel(jobId).ok();
    return jobId;
  }

  private static void enqueue(Api api, int hundreds) {
    String jobs = String.join(",", Collections.nCopies(100, "{\"queue\": \"q\"}"));
    IntStream.range(0, hundreds).forEach(i -> api.post("/v1/jobs/batch", "{\"jobs\": [" + jobs + "]}").ok());
  }

  private static void daysPass(TestDatabase database, int days) {
    long ms = Duration.ofDays(days).toMillis();
    database.change("update job set created_at = created_at - " + ms + ", finished_at = finished_at - " + ms);
  }

  /** Until a server has had the turn, which it takes for minutes, and gave it back. */
  private static void awaitLooked(TestDatabase database) {
    await().until(() -> {
      long untilMs = database.number("select until_ms from retention_turn");
      return untilMs > 0 && untilMs < System.currentTimeMillis() + Duration.ofMinutes(1).toMillis();
    });
  }

  private static int status(Api api, String jobId) {
    return api.get("/v1/jobs/" + jobId).status();
  }

  /** Whether one was begun, for which there is a folder of the day, and is not there. */
  private boolean wasFileGivenUp() {
    return Stream.of(archive.toFile().listFiles(File::isDirectory)).anyMatch(day -> day.list().length == 0);
  }

  private List<String> archived() throws IOException {
    List<String> jobIds = new ArrayList<>();
    for (Path file : Archive.toRead(archive).files("jobs-")) {
      try (ArchiveLines lines = new ArchiveLines(file)) {
        for (JsonNode line = lines.next(); line != null; line = lines.next()) {
          jobIds.add(line.get("job_id").asText());
        }
      }
    }
    return jobIds;
  }
}
