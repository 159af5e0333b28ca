package dev.agwp.server.operations.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

@CiTier
final class JobListTest {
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
  void suggestions_complete_a_search_by_keyboard_and_the_counts_follow_it() {
    failedCheck("unit", "\"labels\": [\"team=web shop\"]");
    failedCheck("lint", "\"labels\": [\"team=api\"]");
    api.aQueuedJob("\"name\": \"pack\"", "\"labels\": [\"team=web shop\"]");
    open("jobs");
    assertThat(counts()).isEqualTo("All 3 Waiting 1 Running 0 Passed 0 Failed 2 Dead 0 Cancelled 0");

    browser.focusOn("#search");
    browser.press("la");
    assertThat(browser.text("#suggestions")).startsWith("label:");
    browser.press(Keys.ARROW_DOWN, Keys.ENTER, "web", Keys.ARROW_DOWN, Keys.ENTER);

    browser.awaitText("2 jobs, newest first");
    assertThat(counts()).isEqualTo("All 2 Waiting 1 Running 0 Passed 0 Failed 1 Dead 0 Cancelled 0");
    browser.clickOn(".statuses a:has(.failed)");
    assertThat(browser.text("tbody")).contains("unit").doesNotContain("pack", "lint");
    assertThat(browser.script("return document.getElementById('search').value")).isEqualTo("label:\"team=web shop\" status:failed ");
  }

  @Test
  void search_accepts_words_and_job_ids_and_reports_invalid_terms() {
    String job = failedCheck("unit");
    api.aQueuedJob();
    open("jobs?newer=3600&text=unit%3A+broken");
    assertThat(browser.count("tbody tr")).isOne();

    browser.enter("search", "older:soon");
    assertThat(browser.text()).contains("need an age such as 30m");
    browser.fill("search", "status:failed status:waiting");
    browser.press(Keys.ENTER);
    browser.awaitText("1 job, newest first");
    browser.fill("search", job);
    browser.press(Keys.ENTER);

    browser.awaitText("The check failed");
  }

  @Test
  void selected_jobs_are_retried_rerun_and_cancelled() {
    String dead = api.aClaimedJob("w");
    api.call("fail", dead, "w", "\"terminal\": true").ok();
    String failed = failedCheck("unit");
    String waiting = api.aQueuedJob();
    open("jobs");

    browser.focusOn("#select-all");
    browser.press(Keys.SPACE);
    assertThat(browser.text(".toolbar")).contains("3 selected", "Retry 1 job", "Rerun 2 jobs");
    assertThat(browser.agree("Cancel 1 job")).endsWith("Cancelled 1 of 1 job.");
    assertThat(List.of(dead, failed, waiting)).map(id -> api.job(id).get("state").asText()).containsExactly("dead", "succeeded", "cancelled");

    browser.awaitText("3 jobs, newest first");
    browser.clickOn("#select-" + dead);
    assertThat(browser.agree("Retry 1 job")).endsWith("Retried 1 of 1 job.");
    assertThat(api.job(dead).get("state").asText()).isEqualTo("queued");

    browser.awaitText("3 jobs, newest first");
    browser.clickOn("#select-" + failed);
    assertThat(browser.agree("Rerun 1 job")).endsWith("Reran 1 of 1 job.");
    assertThat(api.get("/v1/jobs").ok().findValuesAsText("rerun_of")).containsExactly(failed);
  }

  @Test
  void a_refresh_keeps_the_focus_on_a_link_that_other_rows_also_have() {
    String oldest = api.aQueuedJob();
    api.aQueuedJob();
    open("jobs");
    String link = "tr:has(#select-" + oldest + ") .queue a";
    browser.focusOn(link);

    api.aQueuedJob();
    browser.awaitText("3 jobs, newest first");

    assertThat(browser.count(link + ":focus")).isOne();
  }

  @Test
  void a_worker_that_has_stopped_polling_does_not_hide_a_backlog() {
    api.aQueuedJob("\"run_at\": \"" + Instant.now().minusSeconds(60) + "\"");
    long seen = Instant.now().minusSeconds(120).toEpochMilli();
    database.change("insert into worker values ('local|gone', '[\"q\"]', " + seen + ", " + seen + ")");

    open("queues");

    assertThat(browser.text(".problems")).contains("No worker", "1 job waiting in q");
  }

  @Test
  void rerunning_a_job_opens_its_copy() {
    open("jobs/" + failedCheck("unit"));

    assertThat(browser.agree("Rerun job")).endsWith("Reran unit.");

    browser.awaitText("Rerun of");
  }

  @Test
  void bidirectional_controls_are_shown_as_code_points() {
    String job = api.aClaimedJob("w", "\"labels\": [\"a\\u202eb\"]", "\"payload\": {\"file\": \"a\\u2067b\"}");
    api.call("log", job, "w", "\"offset\": 0", "\"data\": \"bG9n4oCuIQ==\"").ok();
    api.call("fail", job, "w", "\"terminal\": true", "\"reason\": \"a\\u202eb\"").ok();
    open("jobs/" + job);
    browser.awaitText("log<U+202E>!");

    for (String page : List.of("jobs/" + job, "jobs", "queues/q")) {
      assertThat(browser.page(page)).as(page).contains("a<U+202E>b").doesNotContainPattern("[\\u202e\\u2067]");
    }
  }

  @Test
  void overview_forgets_failures_after_a_day_and_empty_pages_offer_a_command() {
    open("queues");
    assertThat(browser.text(".command")).contains("agwp jobs enqueue");
    assertThat(browser.page("workers")).contains("ag-worker --queue");
    assertThat(browser.page("gates")).contains("agwp gate --commit HEAD");
    browser.click("Copy");
    assertThat(browser.told()).contains("command");

    database.change("insert into queue (name, created_at) values ('old', 1)");
    database.insertJobs("insert into job (job_id, queue, state, claimable, priority, run_at, max_attempts, created_at, updated_at, finished_at, "
        + "outcome) values ('old', 'old', 'succeeded', false, 0, 1, 1, 1, 1, 1, 'failed')");

    assertThat(browser.page("queues")).contains("No problems").containsPattern("old\\s+Active\\s+0 1 0");
  }

  private static String counts() {
    return browser.text(".statuses").replaceAll("\\s+", " ");
  }

  private String failedCheck(String name, String... fields) {
    String job = api.aClaimedJob("w", "\"name\": \"" + name + "\"" + (fields.length == 0 ? "" : ", " + String.join(", ", fields)));
    api.post("/v1/jobs/" + job + "/complete", "{\"worker\": \"w\", \"outcome\": \"failed\", \"summary\": \"" + name + ": broken\"}").ok();
    return job;
  }

  private void open(String page) {
    browser.open(api.base().resolve("/ui#/" + page));
  }
}
