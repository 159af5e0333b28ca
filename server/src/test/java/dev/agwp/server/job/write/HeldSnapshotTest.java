package dev.agwp.server.job.write;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.storage.Database;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** ADR-0059: somebody holds a snapshot of PostgreSQL, under which thousands of jobs have been claimed. */
@Execution(ExecutionMode.CONCURRENT)
final class HeldSnapshotTest {
  private static final int GONE = 5_000;
  private static final int CLAIMS = 200;
  private static final Duration SOON = Duration.ofMinutes(1);
  private static final String LONG_AGO = "\"run_at\": \"2020-01-01T00:00:00Z\"";

  private final TestDatabase database = TestDatabase.postgresql();
  private final Api api = database.serveInRelaxedOrder();
  private Connection holder;

  @AfterEach
  void close() throws SQLException {
    try (database) {
      holder.close();
    }
  }

  @Test
  void claims_do_not_read_the_jobs_that_were_claimed_before() throws SQLException {
    holdASnapshot();
    enqueue(CLAIMS);

    for (int i = 0; i < CLAIMS; i++) {
      assertThat(api.claim("w")).hasSize(1);
    }

    api.server().close();
    // A connection tells what it has read as it ends.
    await().until(() -> database.number("select count(*) from pg_stat_activity where datname = current_database() and usesysid is not null") <= 2);
    assertThat(database.number("select idx_tup_read from pg_stat_user_indexes where indexrelname = 'job_claim_order'"))
        .isBetween((long) GONE, (long) CLAIMS * GONE / 2);
  }

  @Test
  void no_claim_is_answered_with_nothing_while_an_old_job_is_there_and_none_passes_it_for_long() throws SQLException {
    holdASnapshot();
    String alone = api.aQueuedJob(LONG_AGO);
    assertThat(api.claim("w").findValuesAsText("job_id")).containsExactly(alone);

    String amongOthers = api.aQueuedJob(LONG_AGO, "\"priority\": -1");
    await().atMost(Duration.ofSeconds(10)).until(() -> {
      api.aQueuedJob("\"priority\": -1");
      api.aQueuedJob("\"priority\": -1");
      return api.claim("w").findValuesAsText("job_id").equals(List.of(amongOthers));
    });

    holder.close();
    await().atMost(SOON).until(() -> api.claim("w") != null && !isRelaxed());
  }

  @Test
  void where_a_queue_began_is_believed_for_two_seconds_however_late_the_next_look_is() throws SQLException {
    holdASnapshot();
    try (Database opened = AgwpDatabase.open(database.url())) {
      QueueHeads heads = new QueueHeads(opened);
      try (heads) {
        heads.start();
        await().atMost(SOON).until(() -> heads.runAtMin(List.of("q")) != null);
      }

      assertThat(await().pollDelay(Duration.ofSeconds(2)).until(() -> Optional.ofNullable(heads.runAtMin(List.of("q"))), first -> true)).isEmpty();
      assertThat(heads.relaxed()).as("what the last look found").isEqualTo(1);
    }
  }

  @Test
  void while_nobody_holds_a_snapshot_the_order_stays_strict() throws SQLException {
    holder = database.connect();

    // Longer than it takes to believe in one.
    await().during(Duration.ofSeconds(7)).atMost(SOON).failFast(this::isRelaxed).until(() -> api.claim("w").isEmpty());
  }

  private void holdASnapshot() throws SQLException {
    holder = database.connect();
    holder.createStatement().execute("begin isolation level repeatable read; select count(*) from job");
    enqueue(GONE);
    database.change("update job set claimable = false, state = 'cancelled', finished_at = updated_at");
    for (int i = 0; i < 150; i++) {
      database.number("select txid_current()");
    }
    database.change("analyze job");
    await().atMost(SOON).pollInterval(Duration.ofMillis(500)).until(() -> api.claim("w").isEmpty() && isRelaxed());
  }

  private boolean isRelaxed() {
    return api.get("/metrics").text().contains("agwp_queues_relaxed 1.0");
  }

  private void enqueue(int count) {
    for (int left = count; left > 0; left -= 1_000) {
      api.post("/v1/jobs/batch", "{\"jobs\": [" + String.join(", ", Collections.nCopies(Math.min(left, 1_000), "{\"queue\": \"q\"}")) + "]}").ok();
    }
  }
}
