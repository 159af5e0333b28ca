package dev.agwp.server.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.job.claim.JobClaimer;
import dev.agwp.server.job.store.Claiming;
import dev.agwp.server.job.store.Holder;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.write.Bookmarks;
import dev.agwp.server.job.write.JobMeters;
import dev.agwp.server.job.write.JobWrites;
import dev.agwp.server.lease.integration.ValidatedChanges;
import dev.agwp.server.queue.LimitedQueues;
import dev.agwp.server.queue.QueueActivity;
import dev.agwp.server.queue.QueueSignals;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.TestRequests;
import dev.agwp.testing.CiTier;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.sqlite.ProgressHandler;
import org.sqlite.SQLiteConnection;

/** Counts what whole claims read: rows and index entries on PostgreSQL, and instructions on SQLite. */
@CiTier
final class FairClaimCostTest {
  private static final String ROWS_READ = "select (select seq_tup_read from pg_stat_xact_user_tables where relname = 'job') "
      + "+ (select sum(pg_stat_get_xact_tuples_returned(indexrelid)) from pg_stat_user_indexes where relname = 'job')";

  /** Leaves out the index entries of old row versions, which remain while any session of the server has an old snapshot. */
  private static final String LIVE_ROWS_READ =
      "select sum(seq_tup_read + idx_tup_fetch) from pg_stat_xact_user_tables where relname in ('job', 'parked_key', 'key_claims')";
  private static final String INSERT =
      "insert into job (job_id, queue, state, claimable, priority, run_at, max_attempts, created_at, updated_at, concurrency_key) ";

  private record Claims(List<String> jobIds, long cost) {}

  @EveryDatabase
  void other_tenants_are_served_next_at_the_same_cost_beside_a_backlog_of_any_size(TestDatabase database) {
    try (TestDatabase second = database.empty()) {
      Claims small = claimBeside(second, 1_000);
      Claims large = claimBeside(database, 200_000);

      assertThat(large.jobIds()).containsExactly("keyless", "flood1", "tenant").isEqualTo(small.jobIds());
      assertThat(large.cost()).isPositive().isLessThanOrEqualTo(small.cost());
    }
  }

  @EveryDatabase
  void the_backlog_of_a_full_key_is_read_only_once_in_a_queue_that_is_not_fair(TestDatabase database) {
    try (TestDatabase second = database.empty()) {
      Claims small = claimAgainBehind(second, 500, "{\"concurrency_limit_per_key\": 1}", "'flood'");
      Claims large = claimAgainBehind(database, 10_000, "{\"concurrency_limit_per_key\": 1}", "'flood'");

      assertThat(large.jobIds()).containsExactly("tenant", "keyless").isEqualTo(small.jobIds());
      assertThat(large.cost()).isPositive().isLessThanOrEqualTo(small.cost());
    }
  }

  @EveryDatabase
  void rate_limited_keys_are_read_only_once_and_hide_no_job(TestDatabase database) {
    String settings = "{\"fair\": true, \"rate_limit_per_key\": 1, \"rate_limit_per_key_period_seconds\": 3600}";
    try (TestDatabase second = database.empty()) {
      Claims small = claimAgainBehind(second, 500, settings, "'k' || n");
      Claims large = claimAgainBehind(database, 10_000, settings, "'k' || n");

      assertThat(large.jobIds()).containsExactly("keyless", "tenant").isEqualTo(small.jobIds());
      assertThat(large.cost()).isPositive().isLessThanOrEqualTo(small.cost());
    }
  }

  private static Claims claimBeside(TestDatabase database, int backlog) {
    flood(database, backlog, "{\"fair\": true}", "'flood'");
    return claimForOtherTenants(database, ROWS_READ);
  }

  /** Measures the claims that follow a first one, which gets the job behind the backlog. Each key of the backlog has one recent claim. */
  private static Claims claimAgainBehind(TestDatabase database, int backlog, String settings, String key) {
    flood(database, backlog, settings, key);
    database.change("insert into key_claims select distinct queue, concurrency_key, " + System.currentTimeMillis() + ", 1 from job");
    database.insertJobs(INSERT + "values ('ready', 'q', 'queued', true, 0, 1, 5, 1, 1, 'ready')");
    Api api = database.serve();
    assertThat(api.get("/v1/queues/q").ok().get("demand").asInt()).isPositive();
    assertThat(api.claim("w", "\"max_jobs\": 2").findValuesAsText("job_id")).endsWith("ready");
    api.server().close();
    return claimForOtherTenants(database, LIVE_ROWS_READ);
  }

  /** {@code key} is an expression of the job's number {@code n}. */
  private static void flood(TestDatabase database, int backlog, String settings, String key) {
    Api api = database.serve();
    api.patch("/v1/queues/q", settings).ok();
    api.server().close();
    database.insertJobs("with recursive numbers (n) as (select 1 union all select n + 1 from numbers where n < " + backlog + ") "
        + INSERT + "select 'flood' || n, 'q', 'queued', true, 1, n, 5, n, n, " + key + " from numbers");
  }

  /** Claims five times, so the last claims find only the backlog. */
  private static Claims claimForOtherTenants(TestDatabase database, String rowsRead) {
    database.insertJobs(INSERT + "values ('tenant', 'q', 'queued', true, 0, 999999, 5, 1, 1, 'tenant'), "
        + "('keyless', 'q', 'queued', true, 0, 999999, 5, 1, 1, null)");
    database.change("analyze");

    QueueSignals signals = new QueueSignals(queue -> {}, queue -> {});
    try (Database opened = AgwpDatabase.open(database.url()); LimitedQueues limited = new LimitedQueues(opened, signals)) {
      limited.start();
      Bookmarks bookmarks = new Bookmarks(opened);
      JobMeters meters = new JobMeters(new SimpleMeterRegistry(), new QueueActivity());
      JobClaimer claimer =
          new JobClaimer(new JobWrites(new ValidatedChanges(), limited, bookmarks, signals, meters, jobId -> {}), limited, bookmarks);
      return opened.inTransaction(tx -> measure(database, tx, claimer, rowsRead));
    }
  }

  private static Claims measure(TestDatabase database, Transaction tx, JobClaimer claimer, String rowsRead) {
    try {
      Connection connection = tx.session().getConnection();
      AtomicLong steps = new AtomicLong();
      if (!database.isPostgresql()) {
        ProgressHandler.setHandler(connection.unwrap(SQLiteConnection.class), 1, new ProgressHandler() {
          @Override
          protected int progress() {
            steps.incrementAndGet();
            return 0;
          }
        });
      }
      List<String> jobIds = new ArrayList<>();
      for (int maxJobs : List.of(1, 1, 20, 20, 1)) {
        Claiming request = Claiming.of(new Holder("local", "w"), List.of("q"), null, maxJobs, null, "call", TestRequests.memory());
        claimer.claim(tx, List.of(request)).get(0).stream().map(JobRow::jobId).forEach(jobIds::add);
      }
      return new Claims(jobIds, database.isPostgresql() ? number(connection, rowsRead) : steps.get());
    } catch (SQLException failed) {
      throw new IllegalStateException(failed);
    }
  }

  private static long number(Connection connection, String query) throws SQLException {
    try (Statement statement = connection.createStatement(); ResultSet rows = statement.executeQuery(query)) {
      rows.next();
      return rows.getLong(1);
    }
  }
}
