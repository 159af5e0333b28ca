package dev.agwp.server.operations.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.Webhooks;
import dev.agwp.testing.Checkout;
import dev.agwp.testing.CiTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every page with real results. With {@code -DupdateDocs=true}, it saves screenshots in target/screenshots and updates the README's. */
@CiTier
final class DashboardPagesTest {
  private static Browser browser;
  private static TestDatabase database;
  private static DemoShop shop;
  private static DemoData demo;

  @BeforeAll
  static void serve(@TempDir Path directory) throws IOException {
    browser = Browser.open();
    database = TestDatabase.sqlite();
    Api api = database.serve(Webhooks.LOOPBACK);
    shop = new DemoShop(directory, database, api);
    demo = new DemoData(database, api, shop);
    browser.open(demo.api.base().resolve("/ui"));
  }

  @AfterAll
  static void stop() {
    if (shop != null) {
      shop.close();
    }
    if (browser != null) {
      browser.close();
      database.close();
    }
  }

  @Test
  void every_page_is_accessible_and_fits_its_window() throws IOException {
    Map<String, String> pages = new TreeMap<>(Map.of("overview", "queues", "queue", "queues/image-scan", "queue-week", "queues/docs?period=week",
        "gate-failed", "gates/" + demo.failedCommit, "gate-passed", "gates/" + demo.passedCommit, "job-failed", "jobs/" + demo.failedCheck,
        "job-dead", "jobs/" + demo.deadJob, "job-contested", "jobs/" + demo.contestedJob, "leases", "leases?repo=acme/shop"));
    for (String page : new String[] {"gates", "jobs", "workers", "schedules", "webhooks", "audit"}) {
      pages.put(page, page);
    }
    pages.put("job-command", "jobs/" + demo.failedCommand);
    pages.put("jobs-failed", "jobs?outcome=failed&state=succeeded");
    boolean updatesDocs = Boolean.getBoolean("updateDocs");
    SoftAssertions softly = new SoftAssertions();
    for (Map.Entry<String, String> page : pages.entrySet()) {
      assertThat(browser.page(page.getValue())).as(page.getKey()).doesNotContain("could not be loaded", "undefined", "NaN");
      if (updatesDocs) {
        browser.screenshots(page.getKey());
      }
      softly.assertThatCode(() -> browser.checkLooks(page.getKey())).doesNotThrowAnyException();
    }
    softly.assertAll();
    assertThat(browser.complaints()).isEmpty();
    if (updatesDocs) {
      browser.page("gates/" + demo.failedCommit);
      browser.awaitText("109 !== 107.1");
      browser.screenshot(Checkout.path("server/docs/dashboard.png"), 1080);
    }
  }

  @Test
  void overview_lists_each_kind_of_problem_and_reaches_a_failed_log_in_two_clicks() {
    browser.page("queues");
    assertThat(browser.text(".problems"))
        .contains("No worker", "14 jobs waiting in deploy", "Webhook chat failed", "1 failed check in ci", "3 dead jobs in image-scan");
    assertThat(browser.text()).containsPattern("ci\\s+Active\\s+16 1 0 0 0 2");

    browser.click("1 failed check in ci");
    browser.click("unit");

    browser.awaitText("109 !== 107.1");
    assertThat(browser.text()).contains("The check failed", "1 of 121 tests failed", "Depends on 1 job, of which 1 passed. Required by 1 job.");
  }

  @Test
  void check_with_a_report_shows_its_failed_test() {
    browser.page("jobs?queue=ci&state=succeeded&outcome=failed");
    assertThat(browser.text("tbody")).containsPattern("1 of 121 tests failed: \\S*applies the discount before tax");

    browser.page("jobs/" + demo.failedCheck);

    assertThat(browser.text(".notice pre")).startsWith("1 of 121 tests failed").containsOnlyOnce("applies the discount before tax")
        .contains("107.1").doesNotContain("cart case", "\033");
  }

  @Test
  void plain_command_shows_the_end_of_its_output_without_colour_codes() {
    assertThat(demo.api.job(demo.failedCommand).get("summary").asText()).contains("\033[32m", "cart case 100");
    browser.page("jobs?queue=nightly");
    assertThat(browser.text("tbody")).contains("suite: cart · [AssertionError", "suite: cart, report: true · exit_status_75: ")
        .doesNotContain("cart case", "\033");

    browser.page("jobs/" + demo.failedCommand);
    assertThat(browser.text(".notice pre")).contains("applies the discount before tax", "109 !== 107.1").doesNotContain("cart case", "\033");
    assertThat(browser.text()).containsOnlyOnce("109 !== 107.1");
    assertThat(browser.script("const box = document.querySelector('.notice pre'); return box.scrollHeight - box.clientHeight")).isEqualTo(0L);
    browser.click("Show the whole log");
    browser.awaitText("Download log");
    browser.page("jobs/" + demo.crashedCommand);
    assertThat(browser.text(".notice pre")).startsWith("exit_status_75:").contains("coverage.txt").doesNotContain("cart case", "\033");
  }

  @Test
  void gate_page_shows_the_decision_the_failing_log_and_the_attestations(@TempDir Path directory) throws IOException {
    assertThat(browser.page("gates/" + demo.passedCommit)).contains("This commit may ship", "6 of 6 checks passed").doesNotContain("Rerun");
    browser.page("gates");
    browser.click(demo.failedCommit.substring(0, 12));

    assertThat(browser.text()).contains("This commit must not ship", "Failed: unit. Skipped: package. 4 of 6 checks passed");
    browser.awaitText("109 !== 107.1");
    assertThat(browser.count(".graph a")).isEqualTo(6);
    assertThat(browser.count(".graph path")).isEqualTo(6);
    browser.page("jobs/" + demo.failedCheck);
    assertThat(browser.download("Download attestation", directory.resolve("unit.json")))
        .isEqualTo(demo.api.get("/v1/jobs/" + demo.failedCheck + "/attestation").http().body());
  }

  @Test
  void job_page_explains_a_stale_worker_and_has_the_log_of_each_attempt() {
    assertThat(browser.page("jobs/" + demo.contestedJob)).contains("A stale worker was rejected",
        "local|laptop reported \"passed\" with fencing token 1, but did not hold the job's current claim.");
    assertThat(browser.text("[aria-label=Attempts]"))
        .containsPattern("Attempt 1\\s+Lease expired\\s+local\\|laptop \\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d\\.\\d{3}")
        .containsPattern("Attempt 2\\s+Passed\\s+local\\|runner-2");
    browser.awaitText("All 1,930 links resolve");

    browser.click("Attempt 1");

    browser.awaitText("Checking 212 pages");
    assertThat(browser.text()).contains("Attempt 1 failed", "lease_expired").doesNotContain("links resolve");
  }

  @Test
  void stack_trace_keeps_its_line_breaks() {
    browser.page("jobs/" + demo.deadJob);

    assertThat(browser.text(".notice pre").lines()).hasSameSizeAs(DemoData.TRACE.lines().toList());
  }

  @Test
  void queue_page_has_charts_for_each_period_its_workers_and_dead_jobs_by_reason() {
    assertThat(browser.page("queues/image-scan")).contains("Throughput per 1 min", "local|scanner-2", "registry_timeout 2", "image_not_found 1")
        .doesNotContain("runner-1");
    assertThat(browser.count(".plot canvas")).isEqualTo(3);
    assertThat(browser.text(".destructive")).contains("Delete old jobs", "Cancel all running").doesNotContain("Pause");

    browser.click("Week");

    long passed = demo.api.get("/v1/queue-history?queues=image-scan&period=week").ok().findValues("passed").stream().mapToLong(n -> n.asLong()).sum();
    assertThat(browser.text().replace(",", "")).contains("Throughput per 3 h", passed + " passed");
    assertThat(browser.page("queues/deploy")).contains("No worker polls this queue", "ag-worker --queue deploy");
  }

  @Test
  void workers_page_includes_idle_workers() {
    assertThat(browser.page("workers")).containsPattern("local\\|runner-3\\s+(Idle|Not polling)\\s+ci\\s+0 .* ago")
        .containsPattern("local\\|scanner-1\\s+Running\\s+image-scan\\s+1 ");
  }
}
