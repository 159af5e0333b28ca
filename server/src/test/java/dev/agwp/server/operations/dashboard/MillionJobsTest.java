package dev.agwp.server.operations.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.Thorough;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Thorough
final class MillionJobsTest {
  private static final int JOBS = 1_000_000;
  /** Of every 1,000 jobs, 1 has failed, 9 are dead and 200 are queued. */
  private static final String ROWS = """
      insert into job (job_id, queue, state, claimable, priority, run_at, attempts, max_attempts, created_at, updated_at, finished_at,
                       outcome, error_reason, error_at)
      select 'job-' || n, 'q' || n / 1000 %% 4, state, state = 'queued', 0, n, 0, 1, n, n, case when state <> 'queued' then n end,
             case when state = 'succeeded' then case when n %% 1000 = 0 then 'failed' else 'passed' end end,
             case when state = 'dead' then 'timeout' end, case when state = 'dead' then n end
        from generate_series(1, %d) as n,
             lateral (select case when n %% 1000 > 990 then 'dead' when n %% 1000 > 790 then 'queued' else 'succeeded' end as state) as states"""
      .formatted(JOBS);

  @Test
  @Timeout(900)
  void all_pages_together_read_a_fraction_of_the_job_table() {
    try (Browser browser = Browser.open(); TestDatabase database = TestDatabase.postgresql()) {
      database.change("insert into queue (name, created_at) select 'q' || n, 1 from generate_series(0, 3) as n");
      database.insertJobs(ROWS);
      database.change("vacuum analyze job, job_definition");
      long before = rowsRead(database);
      long scannedBySetUp = rowsScanned(database);
      Api api = database.serve();

      browser.open(api.base().resolve("/ui"));
      assertThat(browser.text()).contains("2,250 dead jobs in q1");
      for (String page : List.of("gates", "gates/" + "ab".repeat(20), "jobs", "jobs?state=dead", "jobs?queue=q1&state=succeeded&outcome=failed",
          "jobs?words=needle", "jobs/job-500000", "queues/q1?period=week", "workers")) {
        assertThat(browser.page(page)).as(page).doesNotContain("could not be loaded");
      }

      // A session reports its statistics when it ends.
      api.server().close();
      await().pollDelay(Duration.ofSeconds(2)).until(() -> rowsRead(database) > before);
      assertThat(rowsRead(database) - before).isLessThan(JOBS / 2);
      assertThat(rowsScanned(database) - scannedBySetUp).isZero();
    }
  }

  private static long rowsScanned(TestDatabase database) {
    return database.number("select seq_tup_read from pg_stat_user_tables where relname = 'job'");
  }

  private static long rowsRead(TestDatabase database) {
    return database.number("select sum(idx_tup_read) from pg_stat_user_indexes where relname = 'job'");
  }
}
