package dev.agwp.server.job.write;

import static java.util.function.Function.identity;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.Thorough;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** ADR-0059: somebody holds a snapshot of PostgreSQL, under which thousands of jobs have been claimed. */
@Execution(ExecutionMode.CONCURRENT)
@Thorough
final class HeldSnapshotTest {
  private static final int GONE = 5_000;
  private static final int CLAIMS = 200;
  private static final List<String> INDEXES = List.of("job_claim_order", "job_due");
  private static final Duration SOON = Duration.ofMinutes(1);
  private static final String LONG_AGO = "\"run_at\": \"2020-01-01T00:00:00Z\"";

  private final TestDatabase database = TestDatabase.postgresql();
  private final Api api = database.serve();
  private Connection holder;

  @AfterEach
  void close() throws SQLException {
    try (database) {
      holder.close();
    }
  }

  @Test
  void claims_do_not_read_the_jobs_that_were_claimed_before() throws SQLException {
    holdASnapshot(7);
    awaitBookmarks(1);
    api.aClaimedJob("w", "\"priority\": 7");
    // The look that finds the other queue knows of that priority too.
    api.post("/v1/jobs/claim", "{\"queues\": [\"other\"], \"worker\": \"w\"}").ok();
    await().atMost(SOON).until(() -> hasBookmarks(2));
    api.aQueuedJob(LONG_AGO, "\"priority\": -1");
    enqueue(CLAIMS / 2, 7);
    Map<String, Long> before = INDEXES.stream().collect(toMap(identity(), this::rowsRead));

    // The second half finds nothing.
    for (int i = 0; i < CLAIMS; i++) {
      assertThat(api.claim("w")).hasSize(i <= CLAIMS / 2 ? 1 : 0);
    }

    api.server().close();
    // A connection tells what it has read as it ends, else up to ten seconds late.
    await().until(() -> database.number("select count(*) from pg_stat_activity where datname = current_database() and usesysid is not null") <= 2);
    for (String index : INDEXES) {
      assertThat(rowsRead(index)).as(index).isBetween((long) GONE, before.get(index) + CLAIMS * GONE / 3);
    }
  }

  @Test
  void the_next_claim_gets_a_job_that_has_taken_a_place_before_all_others() throws SQLException {
    holdASnapshot(0);
    String old = api.aClaimedJob("w", LONG_AGO);
    awaitBookmarks(1);
    enqueue(10, 0);

    api.call("release", old, "w").ok();
    assertThat(claimed("\"lease_seconds\": 1")).as("released").containsExactly(old);
    awaitClaimable(old);
    assertThat(claimed()).as("after its lease").containsExactly(old);
    String backdated = api.aQueuedJob(LONG_AGO);
    assertThat(claimed()).as("enqueued for the past").containsExactly(backdated);
  }

  @Test
  void jobs_that_a_bulk_operation_or_a_delay_puts_behind_a_bookmark_are_claimed_first() throws SQLException {
    holdASnapshot(0);
    String held = api.aClaimedJob("w", LONG_AGO, "\"labels\": [\"held\"]");
    String moved = api.aQueuedJob("\"delay_seconds\": 3600", "\"labels\": [\"moved\"]");
    String delayed = api.aQueuedJob("\"delay_seconds\": 3600");
    awaitBookmarks(1);
    enqueue(10, 0);

    api.post("/v1/job-changes", "{\"change\": \"release\", \"labels\": [\"held\"]}").ok();
    awaitClaimable(held);
    assertThat(claimed()).as("taken from its worker").containsExactly(held);
    api.post("/v1/job-changes", "{\"change\": \"move\", \"labels\": [\"moved\"], " + LONG_AGO + "}").ok();
    awaitClaimable(moved);
    assertThat(claimed()).as("moved to the past").containsExactly(moved);
    // As if the server noticed the end of the delay much too late.
    database.change("update job set run_at = 1, recheck_at = extract(epoch from clock_timestamp()) * 1000 where job_id = '" + delayed + "'");
    awaitClaimable(delayed);
    assertThat(claimed()).as("after its delay").containsExactly(delayed);
  }

  @Test
  void debounced_job_whose_maximum_delay_has_passed_is_claimed_first() throws SQLException {
    holdASnapshot(0);
    String debounced = "\"sequence_key\": \"k\", \"sequence_mode\": \"replace\", \"delay_seconds\": 3600, \"max_delay_seconds\": 3600";
    api.aQueuedJob(debounced);
    database.change("update sequence_member set burst_started_at = burst_started_at - 7200000");
    awaitBookmarks(1);
    enqueue(10, 0);

    String successor = api.aQueuedJob(debounced);

    assertThat(claimed()).containsExactly(successor);
  }

  @Test
  void bookmarks_end_with_the_snapshot() throws SQLException {
    holdASnapshot(0);
    awaitBookmarks(1);

    holder.close();

    awaitBookmarks(0);
  }

  private void holdASnapshot(int priority) throws SQLException {
    holder = database.connect();
    holder.createStatement().execute("begin isolation level repeatable read; select count(*) from job");
    enqueue(GONE, priority);
    database.change("update job set claimable = false, state = 'claimed', recheck_at = run_at, lease_expires_at = run_at, claimed_by = 'local|w';"
        + "update job set state = 'cancelled', recheck_at = null, lease_expires_at = null, finished_at = updated_at");
  }

  private void awaitClaimable(String jobId) {
    await().atMost(SOON).until(() -> database.number("select count(*) from job where claimable and job_id = '" + jobId + "'") == 1);
  }

  private void awaitBookmarks(int queues) {
    await().atMost(SOON).pollInterval(Duration.ofMillis(500)).until(() -> api.claim("w").isEmpty() && hasBookmarks(queues));
  }

  private boolean hasBookmarks(int queues) {
    return api.get("/metrics").text().contains("agwp_queues_bookmarked " + queues + ".0");
  }

  private long rowsRead(String index) {
    return database.number("select idx_tup_read from pg_stat_user_indexes where indexrelname = '" + index + "'");
  }

  private List<String> claimed(String... extra) {
    return api.claim("w", extra).findValuesAsText("job_id");
  }

  private void enqueue(int count, int priority) {
    String job = "{\"queue\": \"q\", \"priority\": " + priority + "}";
    for (int left = count; left > 0; left -= 1_000) {
      api.post("/v1/jobs/batch", "{\"jobs\": [" + String.join(", ", Collections.nCopies(Math.min(left, 1_000), job)) + "]}").ok();
    }
  }
}
