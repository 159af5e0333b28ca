package dev.agwp.server.operations.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.Signer;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.Thorough;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** The dashboard while others change what it shows, or mean to mislead it. */
@Thorough
final class DashboardSurprisesTest {
  private static Browser browser;
  private static TestDatabase database;
  private static Signer signer;
  private static Api api;

  @BeforeAll
  static void serve() {
    browser = Browser.open();
    database = TestDatabase.sqlite();
    signer = Signer.ed25519().addedFor("local", database);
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
  void of_evidence_it_shows_what_the_server_has_checked_and_nothing_that_lies_deeper() {
    String checked = "aa".repeat(32);
    String unchecked = "bb".repeat(32);
    for (boolean isSigned : List.of(true, false)) {
      String job = api.aClaimedJob("sly", "\"subject_digest\": \"sha256:" + checked + "\"");
      String deeper = Base64.getEncoder().encodeToString(Signer.statement(unchecked, job, 1).getBytes(StandardCharsets.UTF_8));
      String statement =
          "{\"signatures\": [], \"payload\": \"" + deeper + "\", \"n\": 9007199254740993, " + Signer.statement(checked, job, 1).substring(1);
      api.call("complete", job, "sly", isSigned ? Signer.enveloped(signer.signed(statement)) : Signer.bare(statement)).ok();

      open("jobs/" + job);

      assertThat(browser.text()).contains("\"sha256\": \"" + checked, "9007199254740993").doesNotContain(unchecked);
    }
  }

  @Test
  void a_job_that_is_enqueued_while_the_question_stands_is_left_alone() {
    aJobOf("counted");
    open("jobs?queue=counted&state=queued");
    assertThat(browser.ask("Cancel all matching")).contains("Cancels 1 matching job");

    String later = aJobOf("counted");
    browser.answer("Cancel all matching");

    assertThat(browser.told()).isEqualTo("Changed 1 of 1 job.");
    assertThat(api.job(later).path("state").asText()).isEqualTo("queued");
  }

  @Test
  void a_question_does_not_outlive_its_page() {
    String job = aJobOf("asked");
    open("jobs/" + job);
    browser.ask("Cancel job");

    browser.page("jobs/" + aJobOf("asked"));

    await().until(() -> browser.count("dialog") == 0);
    assertThat(api.job(job).path("state").asText()).isEqualTo("queued");
  }

  @Test
  void of_what_a_queue_keeps_only_that_is_set_which_was_changed() {
    api.patch("/v1/queues/kept", "{\"retain_succeeded_seconds\": 600}").ok();
    open("queues/kept");
    browser.ask("Delete old jobs");

    api.patch("/v1/queues/kept", "{\"retain_dead_seconds\": 999999}").ok();
    browser.enter("cancelled", "1");
    browser.told();

    JsonNode queue = api.get("/v1/queues/kept").ok();
    assertThat(List.of("succeeded", "dead", "cancelled")).map(state -> queue.path("retain_" + state + "_seconds").asInt())
        .containsExactly(600, 999_999, 86_400);
  }

  @Test
  void the_page_of_a_cancelled_job_follows_its_retry() {
    String job = aJobOf("retried");
    api.cancel(job).ok();
    open("jobs/" + job);

    api.retry(job).ok();

    await().until(() -> browser.text().contains("Claimable from"));
  }

  @Test
  void a_page_that_is_shown_anew_keeps_what_was_typed_and_the_focus() {
    String wanted = aJobOf("typed");
    open("jobs");
    browser.fill("search", "queue:typed ");
    browser.focus("Search");

    aJobOf("came-meanwhile");
    await().atMost(Duration.ofSeconds(40)).until(() -> browser.text().contains("came-meanwhile"));
    browser.press(Keys.ENTER);

    await().until(() -> !browser.text().contains("came-meanwhile"));
    assertThat(browser.count("a[href$='" + wanted + "']")).isPositive();
  }

  @Test
  void the_focus_stays_in_its_row_when_another_comes_before_it() {
    String schedule = "{\"cron\": \"0 0 1 1 *\", \"job\": {\"queue\": \"scheduled\"}}";
    api.patch("/v1/schedules/second", schedule).ok();
    open("schedules");
    browser.focus("Remove");

    api.patch("/v1/schedules/first", schedule).ok();
    await().atMost(Duration.ofSeconds(40)).until(() -> browser.count("tbody tr") == 2);
    browser.press(Keys.ENTER);

    assertThat(browser.asked()).contains("The jobs that second has enqueued are kept.");
    browser.answer("Go back");
  }

  @Test
  void where_late_calls_may_be_missing_it_says_so_and_finds_them() {
    String job = api.aClaimedJob("tidy");
    api.call("complete", job, "tidy").ok();
    database.change("update job set updated_at = updated_at - 60000 where job_id = '" + job + "'");
    for (int i = 0; i < 25; i++) {
      api.post("/v1/jobs/batch", "{\"jobs\": " + Collections.nCopies(100, "{\"queue\": \"between\"}") + "}").ok();
    }
    api.call("complete", job, "zombie").refused(409, "failed_precondition");
    AuditRows.awaitSealed(database);
    open("jobs/" + job);

    browser.click("Search for them");

    await()
        .untilAsserted(() -> assertThat(browser.text()).containsPattern("Completion rejected\\s.* local\\|zombie").doesNotContain("may be missing"));
  }

  @Test
  void odd_names_and_addresses_break_no_other_page() {
    aJobOf(".");

    open("workers");

    assertThat(browser.text()).contains("Seen in the last 10 minutes");
    assertThat(browser.page("queues/.")).contains("one or two dots");
    assertThat(browser.page("jobs/%")).contains("This address is invalid");
  }

  @Test
  void a_credential_for_some_queues_can_say_of_which_it_wants_the_jobs() {
    try (TestDatabase closed = TestDatabase.sqlite()) {
      String token = closed.aToken("olga", new NamePatterns(List.of("hers")), Scope.READ);
      browser.open(closed.serve().base().resolve("/ui#/jobs"));
      browser.enter("token", token);
      assertThat(browser.text()).contains("There are no jobs yet.");

      browser.enter("search", "queue:hers");

      await().until(() -> browser.text().contains("No jobs match “queue:hers”."));
    }
  }

  @Test
  void one_signs_in_where_nothing_may_be_stored_and_with_a_token_that_was_pasted_with_what_nobody_sees() {
    try (TestDatabase closed = TestDatabase.sqlite()) {
      String token = closed.aToken("olga", Scope.READ);
      browser.inAnotherTab(() -> {
        browser.blockStorage();
        browser.open(closed.serve().base().resolve("/ui#/workers"));

        browser.enter("token", token + "\u200b");

        assertThat(browser.text()).contains("Seen in the last 10 minutes");
      });
    }
  }

  private static void open(String page) {
    browser.open(api.base().resolve("/ui#/" + page));
  }

  private static String aJobOf(String queue) {
    return api.post("/v1/jobs", "{\"queue\": \"" + queue + "\"}").ok().path("job_id").asText();
  }
}
