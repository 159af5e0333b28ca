package dev.agwp.server.operations.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.Signer;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** What the dashboard reports as a problem, and how it explains one. */
@CiTier
final class ProblemsTest {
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
  void chain_of_reruns_fixes_a_failure_and_is_linked() throws IOException {
    String first = complete(api.aClaimedJob("w", "\"name\": \"unit\""), "failed");
    String other = complete(api.aClaimedJob("w", "\"name\": \"lint\""), "failed");
    String second = rerun(first, "failed");
    open("queues");
    assertThat(browser.text(".problems")).contains("3 failed checks in q");

    String third = rerun(second, "passed");

    browser.awaitText("1 failed check in q");
    assertThat(browser.text(".problems")).contains("Not counting 2 that passed in a rerun.", "Latest: lint");
    rerun(other, "passed");
    browser.awaitText("except 3 that passed in a rerun.");
    assertThat(browser.text(".notice")).startsWith("No problems");
    assertThat(browser.page("jobs/" + first)).contains("A rerun passed").containsPattern("Rerun 1\\s+Failed").containsPattern("Rerun 2\\s+Passed");
    browser.checkLooks("job-rerun");
    browser.click("Rerun 2");
    assertThat(browser.text()).contains(third).doesNotContain("A rerun passed");

    rerun(third, "failed");
    assertThat(browser.page("queues")).contains("1 failed check in q");
  }

  @Test
  void halted_sequence_leads_to_the_halting_job_which_can_be_skipped() throws IOException {
    String key = "\"sequence_key\": \"order-42\"";
    complete(api.aClaimedJob("w", "\"name\": \"unrelated\""), "failed");
    String charge = complete(api.aClaimedJob("w", key, "\"name\": \"charge\""), "failed");
    String ship = api.aQueuedJob(key, "\"name\": \"ship\"");
    open("queues/q");
    assertThat(browser.text()).contains("1 halted sequence in q");
    browser.page("queues");

    browser.click("1 halted sequence in q");
    assertThat(browser.text(".jobs")).contains("charge").doesNotContain("unrelated", "ship");
    assertThat(browser.text(".toolbar")).doesNotContain("matching");
    browser.clickOn("#select-all");
    assertThat(browser.text(".toolbar")).contains("Rerun 1 job", "Skip 1 job");

    assertThat(browser.page("jobs/" + ship)).contains("The sequence of this job is halted").doesNotContain("Skip job");
    browser.click("charge");
    assertThat(browser.text()).contains(charge, "This job halts its sequence", "Rerun job").doesNotContain("Retry job");
    browser.checkLooks("job-halting");
    browser.agree("Skip job");

    browser.awaitText("Skipped in its sequence");
    assertThat(browser.text()).doesNotContain("This job halts its sequence", "Skip job");
    assertThat(browser.page("queues")).doesNotContain("halted sequence");
    assertThat(browser.page("audit")).contains("Job skipped in its sequence");
  }

  @Test
  void later_pass_fixes_only_the_same_check_of_the_same_gate() {
    String labels = "\"labels\": [\"source=gate\", \"gate=%s\"]";
    complete(api.aClaimedJob("w", "\"name\": \"unit\"", labels.formatted("a")), "failed");
    complete(api.aClaimedJob("w", "\"name\": \"unit\"", labels.formatted("b")), "passed");
    complete(api.aClaimedJob("w", "\"name\": \"lint\"", labels.formatted("a")), "passed");
    open("queues");
    assertThat(browser.text(".problems")).contains("1 failed check in q");

    complete(api.aClaimedJob("w", "\"name\": \"unit\"", labels.formatted("a")), "passed");

    browser.awaitText("No problems");
  }

  @Test
  void list_shows_the_last_line_of_the_script_instead_of_the_workers_notice() {
    api.post("/v1/jobs/" + api.aClaimedJob("w") + "/complete", """
        {"worker": "w", "outcome": "failed", "summary": "teh: misspelled\\n\\nThe script exited with status 1. It saw only its inputs."}""").ok();

    open("jobs");

    assertThat(browser.text(".jobs")).contains("teh: misspelled").doesNotContain("The script exited");
  }

  @Test
  void whole_summary_of_a_job_can_be_expanded() {
    String id = api.aClaimedJob("w");
    api.call("complete", id, "w", "\"summary\": \"12 rows imported\\ndone\"").ok();
    open("jobs/" + id);

    browser.script("document.querySelectorAll('details').forEach((each) => each.open = true)");

    assertThat(browser.text()).contains("12 rows imported\ndone");
  }

  @Test
  void rerun_fixes_a_dead_job_and_a_dead_letter_queue_needs_no_worker() throws IOException {
    api.patch("/v1/queues/q", "{\"dead_letter_queue\": \"graveyard\"}").ok();
    String dead = api.aClaimedJob("w");
    api.call("fail", dead, "w", "\"terminal\": true", "\"reason\": \"broken\"").ok();
    assertThat(database.change("update job set run_at = run_at - 600000, created_at = created_at - 600000 where queue = 'graveyard'")).isOne();
    open("queues");
    assertThat(browser.text()).contains("1 dead job in q").containsPattern("graveyard\\s+Dead letters").doesNotContain("No worker");

    rerun(dead, "passed");

    browser.awaitText("No problems");
    assertThat(browser.page("queues/graveyard")).contains("Dead letters", "copies of the dead jobs of q").doesNotContain("No worker");
    browser.checkLooks("dead-letter-queue");
  }

  @Test
  void failures_beyond_the_examined_ones_remain_a_problem() {
    complete(api.aClaimedJob("w"), "failed");
    String last = complete(api.aClaimedJob("w"), "failed");
    for (int i = 1; i < 100; i++) {
      last = rerun(last, "failed");
    }
    rerun(last, "passed");

    open("queues");

    assertThat(browser.text(".problems")).contains("About 1 failed check in q", "Not counting 100", "Some were not checked for reruns.");
  }

  @Test
  void overview_does_not_say_no_problems_before_it_has_searched_every_queue() {
    for (int i = 0; i < 21; i++) {
      database.change("insert into queue (name, created_at) values ('old" + i + "', 1)");
      database.insertJobs("insert into job (job_id, queue, state, claimable, priority, run_at, max_attempts, created_at, updated_at, finished_at, "
          + "outcome) values ('old%d', 'old%1$d', 'succeeded', false, 0, 1, 1, 1, 1, 1, 'failed')".formatted(i));
    }

    open("queues");

    assertThat(browser.text(".notice")).startsWith("Still checking");
    browser.awaitText("No problems");
  }

  @Test
  void result_with_other_tests_falls_back_to_the_summary() {
    String job = api.aClaimedJob("w", "\"payload\": {\"path\": \"a.md\", \"rules\": [1, 2]}");
    api.post("/v1/jobs/" + job + "/complete", """
        {"worker": "w", "outcome": "failed", "summary": "start\\n10 %\\r\\u001b[31m2 failed\\u001b[0m\\r\\ndone\\n",
         "result": {"tests": "many"}}""").ok();

    open("jobs");

    assertThat(browser.text("tbody")).contains("path: a.md, rules: [1,2] · 2 failed");
    browser.page("jobs/" + job);
    assertThat(browser.text(".notice pre")).isEqualTo("start\n2 failed\ndone");
  }

  @Test
  void unverified_attestation_is_explained() throws IOException {
    String digest = "9f".repeat(32);
    String job = api.aClaimedJob("w", "\"subject_digest\": \"sha256:" + digest + '"');
    api.call("complete", job, "w", Signer.bare(Signer.statement(digest, job, 1))).ok();

    open("jobs/" + job);

    assertThat(browser.text()).contains("Not verified means", "agwp-server key add --principal local --public-key worker.pub", "--key worker.pem");
    browser.checkLooks("job-not-verified");
  }

  @Test
  void leases_page_does_not_deny_a_lease_that_is_older_than_the_latest_events() throws IOException {
    api.post("/v1/leases", "{\"repo\": \"acme/site\", \"paths\": [\"docs/\"], \"holder\": \"alice\", \"ttl_seconds\": 3600}").ok();
    for (int i = 0; i < 3; i++) {
      api.post("/v1/jobs/batch", "{\"jobs\": [" + "{\"queue\": \"q\"}, ".repeat(999) + "{\"queue\": \"q\"}]}").ok();
    }
    AuditRows.awaitSealed(database);

    open("leases");

    assertThat(browser.text()).contains("name no repository, but older leases can still be held. Enter a repository above");
    browser.checkLooks("leases-unknown");
    browser.enter("repo", "acme/site");
    assertThat(browser.text()).containsPattern("alice\\s+Held");
  }

  @Test
  void age_is_never_negative() {
    open("queues");

    Object ages = browser.script("""
        return Promise.all([import('/ui/elements.js'), import('/ui/api.js')]).then(([{ length, when }, { now }]) =>
          [length(-3), ...[500, 1500, 90000].map((ms) => when(new Date(now() + ms).toISOString()).textContent)])""");

    assertThat(ages).isEqualTo(List.of("0 s", "0 s ago", "0 s ago", "in 1 min"));
  }

  private String complete(String job, String outcome) {
    api.post("/v1/jobs/" + job + "/complete", "{\"worker\": \"w\", \"outcome\": \"" + outcome + "\"}").ok();
    return job;
  }

  private String rerun(String job, String outcome) {
    String copy = api.rerun(job).ok().get("job_id").asText();
    api.claim("w");
    return complete(copy, outcome);
  }

  private void open(String page) {
    browser.open(api.base().resolve("/ui#/" + page));
  }
}
