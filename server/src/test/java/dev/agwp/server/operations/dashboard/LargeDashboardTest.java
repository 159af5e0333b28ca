package dev.agwp.server.operations.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The dashboard of a server with many jobs: more than one call looks at, and under {@code -Dthorough} 100,000. */
@Thorough
final class LargeDashboardTest {
  private static final int JOBS = Thorough.ASKED ? 100_000 : 12_000;
  /** Of a hundred 1 is claimed, 9 are dead, 40 queued and 50 succeeded; queues take turns by the hundred. */
  private static final String ROWS = """
      with recursive numbers (n) as (select 1 union all select n + 1 from numbers where n < %d),
        jobs as (select n, unixepoch() * 1000 - (%<d - n) * 100 as at,
                        case when n %% 100 = 0 then 'claimed' when n %% 100 < 10 then 'dead' when n %% 100 < 50 then 'queued'
                             else 'succeeded' end as state
                   from numbers)
      insert into job (job_id, queue, state, claimable, priority, run_at, attempts, max_attempts, created_at, updated_at, claimed_by,
                       lease_expires_at, finished_at, outcome, error_reason, error_message, error_at)
      select 'job-' || n, iif(n / 100 %% 2, 'imports', 'validate'), state, state = 'queued', 0, at, state <> 'queued', 1, at, at,
             iif(state = 'claimed', 'local|runner-' || (n / 100 %% 20), null), iif(state = 'claimed', at + 86400000, null),
             iif(state in ('dead', 'succeeded'), at, null), iif(state = 'succeeded', 'passed', null), iif(state = 'dead', 'timeout', null),
             iif(state = 'dead', iif(n = 1, 'the needle', 'no answer in 60 s'), null), iif(state = 'dead', at, null)
        from jobs""".formatted(JOBS);

  private static Browser browser;
  private static TestDatabase database;
  private static Api api;

  @BeforeAll
  static void serve() {
    browser = Browser.open();
    database = TestDatabase.sqlite();
    database.insertJobs(ROWS);
    database.change("insert into queue (name, created_at) select distinct queue, 1 from job");
    api = database.serve();
  }

  @AfterAll
  static void stop() {
    if (browser != null) {
      browser.close();
      database.close();
    }
  }

  @Test
  void among_many_jobs_each_page_counts_them_all_and_finds_the_oldest() throws IOException {
    browser.open(api.base().resolve("/ui"));
    assertThat(browser.text()).contains("Behind", jobs("imports", "succeeded"), jobs("validate", "dead"));
    browser.checkLooks("many-queues");
    assertThat(browser.page("queues/validate")).contains("timeout " + jobs("validate", "dead"));
    browser.checkLooks("many-queue");
    assertThat(browser.page("workers")).containsPattern("local\\|runner-19\\s+Running\\s+\\w+\\s+" + JOBS / 100 / 20 + " ");
    browser.checkLooks("many-workers");

    assertThat(browser.page("jobs")).contains("50 jobs shown", DashboardTest.nameOf("job-" + JOBS));
    browser.checkLooks("many-jobs");
    browser.click("Show older jobs");
    await().until(() -> browser.count("tbody tr") == 100);

    browser.enter("search", "needle");
    assertThat(browser.text()).contains("No jobs match “needle”.", "The search is incomplete: it covered only the newest jobs.");
    await().atMost(Duration.ofSeconds(60)).until(() -> {
      browser.script("document.querySelector('.card-foot button')?.click()");
      return browser.count("tbody tr") == 1;
    });
    browser.click("Job job-1");
    assertThat(browser.text()).contains("timeout: the needle");
  }

  @Test
  void many_jobs_are_counted_before_they_are_changed_and_a_change_can_be_stopped() {
    String dead = jobs("imports", "dead");
    browser.open(api.base().resolve("/ui#/queues/imports"));
    assertThat(browser.agree("Retry all dead")).contains("Requeues " + dead + " dead jobs")
        .endsWith("Changed " + dead + " of " + dead + " jobs.");
    assertThat(jobs("imports", "dead")).isEqualTo("0");

    browser.ask("Delete old jobs");
    database.change("update job set finished_at = 1 where state = 'succeeded'");
    browser.enter("succeeded", "30");
    assertThat(browser.asked()).contains("permanently deletes " + jobs("imports", "succeeded") + " jobs");
    browser.answer("Go back");

    String queued = jobs("imports", "queued");
    browser.page("jobs?queue=imports&state=queued");
    assertThat(browser.ask("Cancel all matching")).contains("Cancels " + queued + " matching jobs");
    // So that it cannot be done before it is stopped.
    database.change("create trigger held before update on job when old.job_id = 'job-110' begin select raise(abort, 'held'); end");
    browser.answer("Cancel all matching");
    browser.click("Stop");
    String told = browser.told();
    assertThat(told).startsWith("Stopped. Changed " + jobs("imports", "cancelled") + " of ");
    assertThat(api.job("job-110").path("state").asText()).isEqualTo("queued");
  }

  /** How many, as a page writes it. */
  private static String jobs(String queue, String state) {
    return String.format(Locale.US, "%,d", database.number("select count(*) from job where queue = '" + queue + "' and state = '" + state + "'"));
  }
}
