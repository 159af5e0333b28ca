package dev.agwp.server.operations.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.gate.resource.GateCalls;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.Signer;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The statistics of each check, for jobs that were claimed and completed through the API. */
@CiTier
final class InsightsPageTest {
  private static final String UNIT = "{name: unit, queue: ci}";

  private static Browser browser;
  private final TestDatabase database = TestDatabase.sqlite();
  private final Signer signer = Signer.ed25519().addedFor("local", database);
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
    browser.close();
  }

  @Test
  void counts_only_checks_that_ran_and_lists_the_worst_first() throws IOException {
    GateCalls first = gate(1, "shop", "main", UNIT + ", {name: lint, queue: ci, payload: " + GateCalls.RUN + "}");
    String lint = took(7, first.passRunCheck("lint", "ci", signer));
    took(2, run(first, "failed"));
    GateCalls failed = gate(2, "shop", "tax", UNIT + ", {name: pack, queue: ci, after: [unit]}, " + GateCalls.reusing("lint", "ci", lint));
    took(4, run(failed, "failed"));
    GateCalls flaky = gate(3, "shop", "main", UNIT + ", " + GateCalls.reusing("lint", "ci", lint));
    api.rerun(took(50, run(flaky, "failed"))).ok();
    took(30, flaky.complete("ci", "passed", ""));
    took(6, run(gate(4, "shop", "main", UNIT), "passed"));
    GateCalls other = gate(5, "bank", "main", UNIT);
    took(1, run(other, "passed"));
    api.call("fail", gate(6, "shop", "main", UNIT).enqueue("unit", "ci", "max_attempts: 1").claim("ci"), "w", "\"reason\": \"crashed\"").ok();
    gate(7, "shop", "main", UNIT).enqueue("unit", "ci", "").claim("ci");

    browser.open(api.base().resolve("/ui"));
    browser.click("Insights");

    assertThat(browser.text()).contains("Checks of the latest 7 gates");
    assertThat(rows()).containsExactly(
        "unit Dead in 1 gate shop|50% 2 of 4|25% 1 of 4|0% 0 of 4|5.0 s|30 s|" + shortened(failed) + "|" + shortened(flaky),
        "lint shop|0% 0 of 1|0% 0 of 1|67% 2 of 3|7.0 s|7.0 s||",
        "unit bank|0% 0 of 1|0% 0 of 1|0% 0 of 1|1.0 s|1.0 s||",
        "pack shop|No runs||||||");
    browser.checkLooks("insights");
    browser.click(shortened(flaky));
    assertThat(browser.text()).contains("Commit " + shortened(flaky), "Flaky: unit.");

    browser.page("insights");
    browser.click("shop");
    browser.enter("branch", "tax");
    assertThat(rows()).containsExactly("unit shop|100% 1 of 1|0% 0 of 1|0% 0 of 1|4.0 s|4.0 s|" + shortened(failed) + "|",
        "lint shop|No runs||100% 1 of 1||||", "pack shop|No runs||||||");
    assertThat(browser.page("insights?repository=bank&branch=tax")).contains("No gate has the repository \"bank\" and the branch \"tax\".");
  }

  @Test
  void a_job_that_two_gates_of_one_commit_share_is_one_run() {
    GateCalls first = gate(1, "shop", "main", "{name: lint, queue: ci, payload: " + GateCalls.RUN + "}");
    GateCalls second = gate(2, "shop", "main", GateCalls.reusing("lint", "ci", took(7, first.passRunCheck("lint", "ci", signer))));
    database.change("update gate set commit_id = '" + first.commit() + "'");
    assertThat(second.state()).isEqualTo("passed: passed");

    browser.open(api.base().resolve("/ui#/insights"));

    assertThat(rows()).containsExactly("lint shop|0% 0 of 1|0% 0 of 1|50% 1 of 2|7.0 s|7.0 s||");
  }

  @Test
  void covers_the_latest_200_gates_and_does_not_reload_them_on_a_live_refresh() {
    run(gate(1, "shop", "main", UNIT), "failed");
    IntStream.rangeClosed(2, 201).forEach(number -> gate(number, "shop", "main", UNIT));
    browser.open(api.base().resolve("/ui#/insights"));
    assertThat(browser.text()).contains("Checks of the latest 200 gates", "No runs");

    run(new GateCalls(api, 201), "failed");
    browser.script("addEventListener('agwp-shown', () => { window.refreshed = true; })");
    await().atMost(Duration.ofSeconds(30)).until(() -> browser.script("return window.refreshed") != null);

    assertThat(browser.text()).contains("No runs");
    assertThat(browser.script("return performance.getEntriesByType('resource').filter(({ name }) => /v1.(gates|jobs)/.test(name)).length"))
        .isEqualTo(2L);
    browser.click("Refresh");
    assertThat(rows()).singleElement().asString().startsWith("unit shop|100% 1 of 1|");
  }

  @Test
  void follows_any_number_of_short_pages() {
    IntStream.rangeClosed(1, 12).forEach(number -> gate(number, "shop", "main", UNIT));
    // Each gate fills a page.
    database.change("update gate set checks = checks || printf('%.*c', 4200000, ' ')");

    browser.open(api.base().resolve("/ui#/insights"));

    assertThat(browser.text()).contains("Checks of the latest 12 gates");
  }

  private GateCalls gate(int number, String repository, String branch, String checks) {
    GateCalls gate = new GateCalls(api, number);
    gate.tryCreate(checks, "repository: " + repository + ", branch: " + branch).ok();
    return gate;
  }

  private static String run(GateCalls gate, String outcome) {
    return gate.enqueue("unit", "ci", "").complete("ci", outcome, "");
  }

  /** Sets the duration of a finished job, and returns its ID. */
  private String took(int seconds, String jobId) {
    database.change("update job set claimed_at = finished_at - " + seconds * 1000 + " where job_id = '" + jobId + "'");
    return jobId;
  }

  private static String shortened(GateCalls gate) {
    return gate.commit().substring(0, 12);
  }

  /** Returns the cells of each row, separated by bars and without ages. */
  private static List<String> rows() {
    List<?> rows = (List<?>) browser.script("return [...document.querySelectorAll('tbody tr')].map((row) => [...row.cells]"
        + ".map((cell) => cell.innerText.replace(/\\s+/g, ' ').replace(/ -?\\d+ \\w+ ago| in \\d+ s/, '').trim()).join('|'))");
    return rows.stream().map(String::valueOf).toList();
  }
}
