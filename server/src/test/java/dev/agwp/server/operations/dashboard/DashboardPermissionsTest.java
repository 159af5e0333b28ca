package dev.agwp.server.operations.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.gate.resource.GateCalls;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.Webhooks;
import dev.agwp.testing.CiTier;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The dashboard with tokens that lack scopes or are restricted to queues. */
@CiTier
final class DashboardPermissionsTest {
  private static final String SCHEDULE = "{\"cron\": \"0 0 1 1 *\", \"job\": {\"queue\": \"q\"}}";
  private static final String NAMES = "return [...document.querySelectorAll('tbody a.name')].map((link) => link.textContent)";

  private static Browser browser;
  private final TestDatabase database = TestDatabase.sqlite();
  private final String admin = database.aToken("admin", Scope.values());
  private final Api api = database.serve(Webhooks.LOOPBACK).as(admin);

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
  void read_only_token_gets_an_explanation_for_every_action() throws IOException {
    GateCalls gate = new GateCalls(api, 1).create("{name: unit, queue: ci}");
    String job = gate.enqueue("unit", "ci", "").complete("ci", "failed", "");
    api.aQueuedJob();
    api.patch("/v1/schedules/yearly", SCHEDULE).ok();
    signIn("jobs", List.of("*"), Scope.READ);

    for (String page : List.of("gates/" + gate.commit(), "jobs/" + job, "jobs?state=queued", "schedules", "queues/q")) {
      browser.page(page);
      // Showing a log needs no further scope.
      assertThat(browser.count(".actions button:not([id^=toggle-log])")).as(page).isPositive()
          .isEqualTo(browser.count(".actions button[aria-disabled=true]"));
    }
    browser.click("Pause");
    assertThat(browser.told()).isEqualTo("“Pause” needs a token with the scope operate. Yours has: read.");
    assertThat(browser.count("dialog")).isZero();
    browser.checkLooks("read-only");
    assertThat(browser.text("header nav")).contains("Audit log").doesNotContain("Webhooks");
    assertThat(browser.page("webhooks")).contains("This page needs a token with the scope operate.");
  }

  @Test
  void schedules_and_enqueueing_need_the_enqueue_scope() {
    api.patch("/v1/schedules/yearly", SCHEDULE).ok();
    signIn("schedules", List.of("*"), Scope.READ, Scope.OPERATE);
    assertThat(browser.count("button[aria-disabled=true]")).isEqualTo(5);
    browser.page("jobs");
    browser.click("Enqueue a job");
    assertThat(browser.told()).contains("needs a token with the scope enqueue.");

    browser.click("Sign out");
    signIn("schedules", List.of("*"), Scope.READ, Scope.ENQUEUE);
    assertThat(browser.count("button[aria-disabled=true]")).isZero();
    assertThat(browser.agree("Pause")).endsWith("Paused yearly.");
  }

  @Test
  void sign_in_rejects_a_token_that_cannot_read_and_suggests_scopes_for_all_actions() throws IOException {
    api.aQueuedJob();
    api.patch("/v1/schedules/yearly", SCHEDULE).ok();
    api.patch("/v1/webhooks/ci", Webhooks.PAUSED).ok();
    signIn("jobs", List.of("*"), Scope.WORK);
    assertThat(browser.text()).contains("Sign in", "This token lacks the scope read");
    assertThat(browser.text(".command code")).endsWith("--scope read,enqueue,operate");
    browser.checkLooks("sign-in");

    browser.enter("token", database.aToken("all", Scope.READ, Scope.ENQUEUE, Scope.OPERATE));

    for (String page : List.of("schedules", "webhooks", "queues/q", "jobs?state=queued")) {
      browser.page(page);
      assertThat(browser.count(".actions button")).as(page).isPositive();
      assertThat(browser.count("[aria-disabled=true], header nav [hidden]")).as(page).isZero();
    }
  }

  @Test
  void token_for_one_queue_lists_and_changes_its_jobs() {
    enqueue("ci", "unit");
    String hidden = enqueue("other", "secret");
    signIn("jobs?state=queued", List.of("ci"), Scope.READ, Scope.OPERATE);

    assertThat(browser.text("tbody")).contains("unit").doesNotContain("secret");
    assertThat(browser.agree("Cancel all matching")).contains("1 matching job in ci").endsWith("Changed 1 of 1 job.");
    assertThat(browser.page("jobs/" + hidden.substring(28))).contains("in the queues that your token allows (ci).", "The search is complete.");
    assertThat(browser.text("header nav")).contains("Webhooks").doesNotContain("Audit log");
    assertThat(browser.page("audit")).contains("This page needs a token for all queues. Yours is restricted to: ci.");
  }

  @Test
  void token_for_several_queues_and_a_pattern_pages_through_all_of_them() throws IOException {
    String oldest = enqueue("docs", "spelling");
    List<String> names = new ArrayList<>(List.of("spelling"));
    for (int i = 0; i < 70; i++) {
      names.add("unit-" + i);
      enqueue(i % 10 == 0 ? "ci-mac" : "ci-linux", "unit-" + i);
    }
    Collections.reverse(names);
    enqueue("other", "unit-secret");
    signIn("jobs?state=queued", List.of("ci-*", "docs"), Scope.READ, Scope.OPERATE);

    assertThat(browser.script(NAMES)).isEqualTo(names.subList(0, 50));
    assertThat(browser.text(".toolbar")).contains("a bulk operation needs one queue").doesNotContain("all matching");
    browser.checkLooks("restricted-jobs");
    browser.click("Show older jobs");
    browser.awaitText("71 jobs, newest first");
    assertThat(browser.script(NAMES)).isEqualTo(names);
    assertThat(browser.page("jobs?words=unit")).containsPattern("All\\s+70\\s").doesNotContain("secret");
    browser.page("jobs/" + oldest.substring(28));
    browser.awaitText(oldest);
  }

  private String enqueue(String queue, String name) {
    return api.post("/v1/jobs", "{\"queue\": \"" + queue + "\", \"name\": \"" + name + "\"}").ok().get("job_id").asText();
  }

  private void signIn(String page, List<String> queues, Scope... scopes) {
    browser.open(api.base().resolve("/ui#/" + page));
    browser.enter("token", database.aToken("olga", new NamePatterns(queues), scopes));
  }
}
