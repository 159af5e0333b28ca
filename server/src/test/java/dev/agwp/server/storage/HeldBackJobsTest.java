package dev.agwp.server.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.job.HotStatements;
import dev.agwp.server.job.claim.JobClaimer;
import dev.agwp.server.job.store.ClaimMapper;
import dev.agwp.server.job.store.Claiming;
import dev.agwp.server.job.store.Holder;
import dev.agwp.server.job.store.JobMapper;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.write.Bookmarks;
import dev.agwp.server.job.write.JobMeters;
import dev.agwp.server.job.write.JobWrites;
import dev.agwp.server.lease.integration.ValidatedChanges;
import dev.agwp.server.queue.LimitedQueues;
import dev.agwp.server.queue.QueueActivity;
import dev.agwp.server.queue.QueueSignals;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.TestRequests;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What jobs that may not be claimed yet cost the calls of others, told by what is read and not by a clock. */
final class HeldBackJobsTest {
  private static final int JOBS = 5_000;
  private static final int KEYS = 20;
  /** The transaction also parks the backlog, in growing windows that each pass the index entries of the jobs parked before. */
  private static final int READS_TO_PARK = 2 * JOBS;
  private static final String KEY_BY_KEY = "'k' || ((n - 1) / " + JOBS / KEYS + ")";
  private static final long FAR_AHEAD = 4_102_444_800_000L;

  @EveryDatabase
  void a_claim_does_not_read_the_backlog_of_a_queue_that_is_paused_full_or_at_its_rate(TestDatabase database) throws SQLException {
    fill(database, "0", "null");
    database.change("update job set state = 'claimed', claimable = false, lease_expires_at = " + FAR_AHEAD + " where seq = 1");
    database.change("insert into queue_claims (queue, claimed_at, jobs) values ('q', " + System.currentTimeMillis() + ", 1)");

    for (String closed : List.of("paused = true", "paused = false, concurrency_limit = 1",
        "concurrency_limit = null, rate_limit = 1, rate_limit_period_seconds = 3600")) {
      database.change("update queue set " + closed);
      assertThat(cost(database, "claimLimited", Map.of())).as(closed).isLessThan(JOBS / 2);
    }
    database.change("update queue set paused = true, limited = false");
    assertThat(cost(database, "claim", Map.of("queue", "q"))).isLessThan(JOBS / 2);
  }

  @EveryDatabase
  void who_goes_on_behind_a_job_does_not_read_those_before_it(TestDatabase database) throws SQLException {
    fill(database, "case when n < " + JOBS + " then 1 else 0 end", "'k'");
    database.change("update job set state = 'claimed', claimable = false, lease_expires_at = " + FAR_AHEAD + " where seq = " + (JOBS - 1));
    try (Database opened = AgwpDatabase.open(database.url())) {
      JobRow after = opened.read(tx -> JobMapper.of(tx).find("j" + (JOBS - 1)));

      assertThat(cost(database, "claimLimited", Map.of())).as("from the head").isGreaterThan(JOBS / 2);
      assertThat(cost(database, "claimLimited", Map.of("after", after, "below", false))).isLessThan(JOBS / 2);
      assertThat(cost(database, "claimLimited", Map.of("after", after, "below", true))).isLessThan(JOBS / 2);
    }
  }

  @EveryDatabase
  void claims_that_come_together_get_the_first_job_of_each_key_whatever_its_priority(TestDatabase database) {
    fill(database, "-((n - 1) / " + 3 * JOBS / KEYS + ")", KEY_BY_KEY);

    List<Long> given = claimTogether(database, KEYS + 1, worker -> List.of("q"));

    assertThat(given).isEqualTo(IntStream.range(0, KEYS).mapToObj(key -> 1L + key * JOBS / KEYS).toList());
  }

  @EveryDatabase
  void a_job_behind_those_that_wait_for_their_key_comes_before_later_ones_of_another_queue(TestDatabase database) {
    fill(database, "case when n <= 5 then 9 else 5 end", "case when n <= 5 then 'k' end");
    database.change("insert into queue (name, created_at) values ('other', 1)");
    database.change("update job set queue = 'other', priority = 0 where seq > 7");

    assertThat(claimTogether(database, 4, worker -> List.of("q", "other"))).containsExactly(1L, 6L, 7L, 8L);
  }

  @Test
  void claims_that_come_together_read_the_jobs_that_wait_for_their_keys_once() {
    try (TestDatabase database = TestDatabase.postgresql()) {
      fill(database, "0", KEY_BY_KEY);

      assertThat(claimTogether(database, KEYS, worker -> List.of("q"))).hasSize(KEYS);

      assertThat(readInClaimOrder(database)).isLessThan(2 * JOBS + READS_TO_PARK);
    }
  }

  @Test
  void claims_that_each_name_a_queue_of_their_own_too_read_them_once() {
    try (TestDatabase database = TestDatabase.postgresql()) {
      fill(database, "0", "'k'");

      assertThat(claimTogether(database, KEYS, worker -> List.of("q", "own" + worker))).containsExactly(1L);

      assertThat(readInClaimOrder(database)).isLessThan(2 * JOBS + READS_TO_PARK);
    }
  }

  @EveryDatabase
  void a_queue_that_had_a_job_for_one_claim_is_asked_for_the_next_too_whatever_else_that_names(TestDatabase database) {
    fill(database, "0", "null");

    assertThat(claimTogether(database, 3, worker -> List.of("q", "own" + worker))).containsExactly(1L, 2L, 3L);
  }

  /** Of the limited queue {@code q}; the two are expressions, of the number {@code n} of the job. */
  private static void fill(TestDatabase database, String priority, String key) {
    database.change("insert into queue (name, created_at, limited) values ('q', 1, true)");
    database.insertJobs("with recursive numbers (n) as (select 1 union all select n + 1 from numbers where n < " + JOBS + ") "
        + "insert into job (job_id, queue, state, claimable, priority, run_at, max_attempts, created_at, updated_at, concurrency_key) "
        + "select 'j' || n, 'q', 'queued', true, " + priority + ", n, 5, n, n, " + key + " from numbers");
  }

  /** In rows of PostgreSQL, or steps of SQLite, of a claim of one job from {@code q}. */
  private static long cost(TestDatabase database, String statement, Map<String, Object> more) throws SQLException {
    Map<String, Object> parameters = new HashMap<>(more);
    parameters.putAll(Map.of("queues", List.of("q"), "rows", HotStatements.claimOf("w", 1), "maxJobs", 1, "jobsMax", 1));
    parameters.putAll(Map.of("scanned", List.of("q"), "filled", 0, "maxBytes", 1_000));
    HotStatement claim = new HotStatement(database.url(), ClaimMapper.class.getName() + "." + statement, parameters, List.of("job"));
    return database.isPostgresql() ? claim.rowsRead() : claim.steps();
  }

  /** In one transaction; answers the places of the jobs that they get, in the order of the workers. */
  private static List<Long> claimTogether(TestDatabase database, int workers, IntFunction<List<String>> queues) {
    List<Claiming> requests =
        IntStream.range(0, workers)
            .mapToObj(i -> Claiming.of(new Holder("local", "w" + i), queues.apply(i), null, null, null, "call", TestRequests.memory())).toList();
    QueueSignals signals = new QueueSignals(queue -> {}, queue -> {});
    try (Database opened = AgwpDatabase.open(database.url()); LimitedQueues limited = new LimitedQueues(opened, signals)) {
      limited.start();
      Bookmarks bookmarks = new Bookmarks(opened);
      JobWrites writes =
          new JobWrites(new ValidatedChanges(), limited, bookmarks, signals,
              new JobMeters(new SimpleMeterRegistry(), new QueueActivity()), jobId -> {});
      JobClaimer claimer = new JobClaimer(writes, limited, bookmarks);
      return opened.inTransaction(tx -> claimer.claim(tx, requests)).stream().flatMap(List::stream).map(JobRow::seq).toList();
    }
  }

  /** A connection tells its counts at the latest when it ends, and those of one transaction together. */
  private static long readInClaimOrder(TestDatabase database) {
    return await().until(() -> database.number("select idx_tup_read from pg_stat_user_indexes where indexrelname = 'job_claim_order'"),
        read -> read > 0);
  }
}
