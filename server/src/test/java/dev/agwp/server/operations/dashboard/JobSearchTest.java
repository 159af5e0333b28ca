package dev.agwp.server.operations.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Search by name, by shortened job ID and by shortened commit. */
@CiTier
final class JobSearchTest {
  private static Browser browser;
  private final TestDatabase database = TestDatabase.sqlite();
  private final Api api = database.serve();

  @BeforeAll
  static void openBrowser() {
    browser = Browser.open();
  }

  @AfterEach
  void stopServer() {
    browser.script("location = 'about:blank'");
    database.close();
  }

  @AfterAll
  static void closeBrowser() {
    if (browser != null) {
      browser.close();
    }
  }

  @Test
  void plain_word_matches_names_and_errors_and_counts_each_job_once() throws IOException {
    dead("unit-api", "exit 1");
    dead("lint", "unit missing");
    dead("unit-web", "unit crashed");
    dead("pack", "exit 2");
    open("jobs");

    search("UNIT", "3 jobs, newest first");
    assertThat(names()).isEqualTo(List.of("unit-web", "lint", "unit-api"));
    assertThat(browser.text(".statuses")).containsPattern("All\\s+3\\s").containsPattern("Dead\\s+3\\s");
    browser.checkLooks("search-word");
    search("name:unit", "2 jobs, newest first");
    assertThat(names()).isEqualTo(List.of("unit-web", "unit-api"));
    search("name:unit crashed", "1 job, newest first");
    search("name:a/b", "name: accepts up to 128 letters");
  }

  @Test
  void unnamed_jobs_show_their_type_and_are_found_by_it() throws IOException {
    String mail = api.aQueuedJob("\"type\": \"mail.welcome\"");
    api.aQueuedJob("\"type\": \"invoice\"");
    open("jobs");

    search("type:mail.welcome", "1 job, newest first");
    assertThat(names()).isEqualTo(List.of("mail.welcome " + shortId(mail)));
    browser.checkLooks("search-type");
  }

  @Test
  void bulk_operations_never_drop_a_name_or_id_filter() throws IOException {
    String unit = dead("unit", "exit 1");
    String lint = dead("lint", "timeout");
    open("jobs");

    for (String term : List.of("name=unit", "words=unit", "id=" + shortId(unit), "words=" + shortId(unit))) {
      assertThat(browser.page("jobs?state=dead&" + term)).as(term).contains("1 job, newest first", "Bulk operations cannot match by name or ID.")
          .doesNotContain("all matching");
    }
    browser.checkLooks("search-no-bulk");
    browser.page("jobs?state=dead&words=timeout");

    assertThat(browser.agree("Retry all matching")).endsWith("Changed 1 of 1 job.");
    assertThat(List.of(unit, lint)).map(id -> api.job(id).get("state").asText()).containsExactly("dead", "queued");
  }

  @Test
  void short_id_opens_its_job_from_the_search_box_and_the_url() {
    String job = api.aQueuedJob();
    api.aQueuedJob();
    open("jobs");

    for (String typed : List.of(shortId(job), "Job " + shortId(job), "id:" + shortId(job), "Job " + job)) {
      search(typed, "No worker has claimed this job.");
      assertThat(browser.script("return location.hash")).as(typed).isEqualTo("#/jobs/" + job);
      browser.script("history.back()");
      browser.awaitText("2 jobs, newest first");
    }
    browser.page("jobs/" + shortId(job) + "?attempt=1");
    browser.awaitText(job);
    assertThat(browser.script("return location.hash")).isEqualTo("#/jobs/" + job + "?attempt=1");
  }

  @Test
  void ambiguous_id_lists_the_matches() throws IOException {
    api.aQueuedJob();
    insert(2, "n || '-8f1d3c55'");

    open("jobs/8F1D3C55");

    assertThat(names()).isEqualTo(List.of("2-8f1d3c55", "1-8f1d3c55"));
    browser.checkLooks("search-ambiguous");
  }

  @Test
  void empty_result_says_what_was_searched_and_how_far() throws IOException {
    api.aQueuedJob();
    insert(31_000, "iif(n = 1, 'old-8f1d3c55', 'job-' || n)");
    open("jobs?words=needle");
    assertThat(browser.text(".empty")).isEqualTo("""
        No jobs match “needle”.
        Searched names, summaries and last errors in all queues. Payloads and logs are not searched.
        The search is incomplete: it covered only the newest jobs.""");
    browser.checkLooks("search-empty");

    browser.click("Search older jobs");
    browser.awaitText("The search is complete.");
    assertThat(browser.page("jobs/00000000")).contains("Searched the ends of job IDs in all queues.", "The search is complete.");
    browser.page("jobs/8f1d3c55");
    browser.awaitText("old-8f1d3c55");
  }

  @Test
  void short_commit_finds_its_gates() throws IOException {
    String commit = "9f86d081".repeat(5);
    api.post("/v1/gates", "{\"gate_id\": \"%032x\", \"commit\": \"%s\", \"checks\": [{\"name\": \"unit\", \"queue\": \"ci\"}]}".formatted(1, commit))
        .ok();
    open("jobs");

    for (String typed : List.of("9f86d08", "Commit 9f86d08", "commit=9f86d08", "label:commit=9f86d08")) {
      search(typed, "0 of 1 check passed");
      assertThat(browser.script("return location.hash")).as(typed).isEqualTo("#/gates/9f86d08");
      browser.page("jobs");
    }
    dead("fetch", "cannot fetch " + commit);
    search("9f86d081", "1 job, newest first");
    browser.checkLooks("search-commit");
    browser.click("Show the gates of commit 9f86d081");
    browser.awaitText("0 of 1 check passed");
  }

  private static void search(String typed, String expected) {
    browser.fill("search", typed);
    browser.press(Keys.ENTER);
    browser.awaitText(expected);
  }

  private static Object names() {
    return browser.script("return [...document.querySelectorAll('tbody a.name')].map((link) => link.textContent)");
  }

  private static String shortId(String jobId) {
    return jobId.substring(jobId.length() - 8);
  }

  private String dead(String name, String message) {
    String job = api.aClaimedJob("w", "\"name\": \"" + name + "\"");
    api.call("fail", job, "w", "\"terminal\": true", "\"message\": \"" + message + "\"").ok();
    return job;
  }

  /** Inserts jobs with chosen IDs: an SQL expression of their number {@code n}. */
  private void insert(int jobs, String id) {
    database.insertJobs("with recursive numbers (n) as (select 1 union all select n + 1 from numbers where n < " + jobs + ") "
        + "insert into job (job_id, queue, state, claimable, priority, run_at, max_attempts, created_at, updated_at) "
        + "select " + id + ", 'q', 'queued', true, 0, n, 1, n, n from numbers");
  }

  private void open(String page) {
    browser.open(api.base().resolve("/ui#/" + page));
  }
}
