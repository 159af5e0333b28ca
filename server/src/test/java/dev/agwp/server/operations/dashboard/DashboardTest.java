package dev.agwp.server.operations.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.AuditOptions;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.Signer;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.Webhooks;
import dev.agwp.spec.audit.CheckpointKey;
import dev.agwp.testing.CiTier;
import java.io.IOException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** The dashboard, in a real browser and on a real server. */
@CiTier
final class DashboardTest {
  private static final String MARKUP = "<img src=x onerror=alert(1)>";

  private static Browser browser;
  private static TestDatabase database;
  private static Api api;
  private static String claimed;
  private static String failed;

  @BeforeAll
  static void serve() {
    browser = Browser.open();
    database = TestDatabase.sqlite();
    api = database.serve(Webhooks.LOOPBACK);
    failed = api.aClaimedJob("w1", "\"payload\": {\"path\": \"" + MARKUP + "\", \"size\": 12345678901234567890}", "\"max_attempts\": 1");
    api.call("fail", failed, "w1", "\"fencing_token\": 1", "\"reason\": \"" + MARKUP + "\"", "\"message\": \"" + MARKUP + "\"").ok();
    claimed = api.aClaimedJob("w2");
    api.call("heartbeat", claimed, "w2", "\"lease_seconds\": 3600", "\"status_message\": \"" + MARKUP + "\"").ok();
    api.call("complete", claimed, "w2", "\"fencing_token\": 7").refused(409, "failed_precondition");
    api.post("/v1/leases", "{\"repo\": \"acme/site\", \"paths\": [\"docs/\"], \"holder\": \"alice\"}").ok();
    AuditRows.awaitSealed(database);
  }

  @AfterAll
  static void stop() {
    if (browser != null) {
      browser.close();
      database.close();
    }
  }

  @Test
  void each_page_tells_what_the_contract_answers() {
    browser.open(api.base().resolve("/"));

    assertThat(browser.text()).contains("Overview", "1 dead job in q");
    browser.click("q");
    assertThat(browser.text()).contains("Calls without a fencing token", "local|w2");
    browser.click("Jobs");
    browser.enter("search", "worker:w2");
    assertThat(browser.text()).contains(nameOf(claimed)).doesNotContain(nameOf(failed));
    browser.click(nameOf(claimed));
    assertThat(browser.text()).contains("Lease expires", "Enqueued", "Heartbeat")
        .containsPattern("Completion rejected\\s.* local\\|w2 7 passed, stale_fencing_token");
    assertThat(browser.page("jobs/" + failed)).contains("\"size\": 12345678901234567890");
    assertThat(browser.page("workers")).containsPattern("local\\|w2\\s+Running\\s+q\\s+No fencing token in q");
    browser.click("Leases");
    browser.click("acme/site");
    assertThat(browser.text()).contains("Held", "local|alice", "docs/");
    assertThat(browser.page("audit?text=refused")).contains("Completion rejected").doesNotContain("Lease acquired");
    assertThat(browser.page("jobs/none")).contains("no job has the id none");
  }

  @Test
  void an_operator_is_told_what_will_happen_and_to_whom_before_it_does() throws IOException {
    String job = api.post("/v1/jobs", "{\"queue\": \"steered\", \"max_attempts\": 1}").ok().path("job_id").asText();
    api.post("/v1/jobs/claim", "{\"queues\": [\"steered\"], \"worker\": \"old\"}").ok();
    api.call("fail", job, "old").ok();
    browser.open(api.base().resolve("/ui#/queues/steered"));

    assertThat(browser.ask("Pause")).contains("Workers stop claiming from steered (0 jobs waiting).");
    browser.answer("Go back");
    assertThat(browser.count("dialog[open]")).isZero();
    assertThat(steered().path("paused").asBoolean()).isFalse();

    browser.ask("Pause");
    browser.answer("Pause");
    assertThat(browser.told()).isEqualTo("Paused steered.");
    assertThat(steered().path("paused").asBoolean()).isTrue();

    assertThat(browser.ask("Require fencing tokens")).contains("local|old, 1 time, last");
    browser.answer("Require fencing tokens");
    assertThat(browser.told()).isEqualTo("steered requires fencing tokens.");
    assertThat(steered().path("require_fencing").asBoolean()).isTrue();

    browser.ask("Require attestations");
    browser.checkLooks("asked");
    browser.answer("Go back");

    assertThat(browser.ask("Retry all dead")).contains("Requeues 1 dead job in steered");
    browser.answer("Retry all dead");
    assertThat(browser.told()).isEqualTo("Changed 1 of 1 job.");
    assertThat(api.job(job).path("state").asText()).isEqualTo("queued");

    browser.page("jobs?queue=steered&state=queued&text=of+no+job");
    assertThat(browser.script("return [...document.querySelectorAll('main .actions button')].map((each) => each.textContent)"))
        .isEqualTo(List.of("Enqueue a job"));
    browser.page("jobs?queue=steered&state=queued");
    assertThat(browser.ask("Cancel all matching")).contains("Cancels 1 matching job in steered.");
    browser.answer("Go back");

    browser.page("jobs/" + job);
    assertThat(browser.ask("Cancel job")).contains("A waiting job will not run.");
    browser.answer("Cancel job");
    assertThat(browser.told()).isEqualTo("Cancelled " + nameOf(job) + ".");
    assertThat(api.job(job).path("state").asText()).isEqualTo("cancelled");

    database.change("update job set finished_at = 1 where job_id in ('" + job + "', '" + failed + "')");
    browser.page("queues/steered");
    browser.ask("Delete old jobs");
    browser.enter("cancelled", "30");
    assertThat(browser.asked()).contains("permanently deletes 1 job now,");
    browser.answer("Delete now");
    assertThat(browser.told()).isEqualTo("Updated the retention of steered.");
    assertThat(steered().path("retain_cancelled_seconds").asInt()).isEqualTo(30 * 86_400);
  }

  @Test
  void what_a_queue_requires_is_set_and_taken_back() {
    api.patch("/v1/queues/strict", "{\"paused\": true, \"require_fencing\": true}").ok();
    browser.open(api.base().resolve("/ui#/queues/strict"));

    assertThat(browser.agree("Resume")).endsWith("Resumed strict.");
    assertThat(browser.agree("Stop requiring fencing tokens")).endsWith("strict no longer requires fencing tokens.");
    assertThat(browser.agree("Require attestations")).contains("None.").endsWith("an in-toto Statement.");
    browser.ask("Set retries");
    browser.enter("max_attempts", "7");
    browser.told();

    JsonNode queue = api.get("/v1/queues/strict").ok();
    assertThat(Stream.of("paused", "require_fencing", "attestation", "max_attempts").map(field -> queue.path(field).asText()))
        .containsExactly("false", "false", "required", "7");
  }

  @Test
  void jobs_are_released_cancelled_and_retried() {
    String job = api.post("/v1/jobs", "{\"queue\": \"taken\"}").ok().path("job_id").asText();
    api.post("/v1/jobs/claim", "{\"queues\": [\"taken\"], \"worker\": \"gone\"}").ok();

    browser.open(api.base().resolve("/ui#/jobs?queue=taken&state=claimed"));
    assertThat(browser.agree("Release all matching")).contains("Releases 1 matching job in taken").endsWith("Changed 1 of 1 job.");
    browser.page("jobs?queue=taken&state=queued");
    assertThat(browser.agree("Cancel all matching")).endsWith("Changed 1 of 1 job.");
    assertThat(api.job(job).path("state").asText()).isEqualTo("cancelled");
    browser.page("jobs/" + job);
    assertThat(browser.agree("Retry job")).endsWith("Retried " + nameOf(job) + ".");
    assertThat(api.job(job).path("state").asText()).isEqualTo("queued");
  }

  @Test
  void evidence_integrations_and_checkpoints_are_shown_and_who_worked_lately() throws IOException, GeneralSecurityException {
    try (TestDatabase signed = TestDatabase.sqlite()) {
      String key = Signer.pem("PRIVATE KEY", KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPrivate().getEncoded());
      Signer signer = Signer.ed25519().addedFor("local", signed);
      Api server = signed.serve(new AuditOptions(CheckpointKey.ofPrivate(key), null));
      String subject = "9f".repeat(32);
      String job = server.aClaimedJob("tidy", "\"subject_digest\": \"sha256:" + subject + "\"");
      server.call("complete", job, "tidy", "\"fencing_token\": 1", "\"result\": {\"checks\": 41}",
          Signer.enveloped(signer.signed(Signer.statement(subject, job, 1)))).ok();
      server.call("complete", server.aClaimedJob("sloppy"), "sloppy", "\"fencing_token\": 1", Signer.bare("{}")).ok();
      String lease = "{\"repo\": \"acme/site\", \"paths\": [\"a.md\"], \"holder\": \"alice\"";
      server.post("/v1/leases", lease + "}").ok();
      server.post("/v1/integrations", lease + ", \"fencing_tokens\": [1], \"change_digest\": \"sha256:" + subject + "\"}").ok();
      AuditRows.awaitSealed(signed);

      browser.open(server.base().resolve("/ui#/jobs/" + job));

      assertThat(browser.text()).contains("\"checks\": 41", "Verified by the server", "matches the content below", "predicateType");
      browser.checkLooks("attested");
      browser.page("workers");
      browser.awaitText("local|sloppy");
      assertThat(browser.text()).containsPattern("local\\|tidy\\s+Idle\\s+q\\s+0 ")
          .containsPattern("local\\|sloppy\\s+Idle\\s+q\\s+Invalid attestation");
      assertThat(browser.page("leases?repo=acme/site")).contains("Accepted", "sha256:9f9f");
      browser.checkLooks("integrated");
      assertThat(browser.page("audit")).contains("Signed checkpoint", "Oldest unsealed event",
          server.get("/v1/audit/head").ok().path("chain_hash").asText());
    }
  }

  @Test
  void job_page_shows_the_subject_and_the_statement_in_a_sigstore_bundle() {
    String subject = "gitCommit:" + "1f".repeat(20);
    String mediaType = "application/vnd.dev.sigstore.bundle.v0.3+json";
    try (TestDatabase own = TestDatabase.sqlite()) {
      Api server = own.serve();
      String job = server.aClaimedJob("w", "\"subject\": \"" + subject + "\"");
      String bundle = Signer.bundle(mediaType, Signer.p256().signed(Signer.statement(
          "[{\"digest\":{\"sha256\":\"" + "9f".repeat(32) + "\",\"gitCommit\":\"" + "1f".repeat(20) + "\"}}]",
          "{\"job_id\":\"" + job + "\",\"fencing_token\":1}")));
      server.call("complete", job, "w", Signer.attestation(mediaType, bundle)).ok();

      browser.open(server.base().resolve("/ui#/jobs/" + job));

      assertThat(browser.text()).contains(subject, "predicateType").doesNotContain("dsseEnvelope");
    }
  }

  @Test
  void a_queue_is_paused_by_keyboard_alone() {
    api.post("/v1/jobs", "{\"queue\": \"keys\"}").ok();
    browser.open(api.base().resolve("/ui"));

    browser.tabTo("keys");
    browser.tabTo("Pause");
    browser.asked();
    browser.press(Keys.ESCAPE);
    await().until(() -> browser.count("dialog") == 0 && browser.focused().equals("Pause"));
    browser.press(Keys.ENTER);
    browser.asked();
    browser.tabTo("Pause");

    assertThat(browser.told()).isEqualTo("Paused keys.");
    assertThat(api.get("/v1/queues/keys").ok().path("paused").asBoolean()).isTrue();
  }

  @Test
  void the_gate_of_a_release_is_one_picture_that_follows_its_jobs() throws IOException {
    List<String> ids = api.post("/v1/jobs/batch", """
        {"jobs": [{"queue": "gate", "name": "build"}, {"queue": "gate", "name": "lint"}, {"queue": "gate", "name": "test", "after": ["build"]},
                  {"queue": "gate", "name": "release", "after": ["test", "lint", "build"]}]}""").ok().findValuesAsText("job_id");
    browser.open(api.base().resolve("/ui#/jobs/" + ids.get(3)));
    assertThat(browser.text()).contains("Its dependencies", "Depends on 3 jobs, of which 0 passed.");
    assertThat(List.of(browser.count(".graph a"), browser.count(".graph path"))).containsExactly(4, 4);

    api.cancel(ids.get(0)).ok();

    await().until(() -> browser.count(".graph a.cancelled") == 1 && browser.count(".graph a.skipped") == 2);
    browser.checkLooks("gate");
  }

  @Test
  void limits_schedules_and_webhooks_are_steered() throws IOException {
    api.patch("/v1/schedules/yearly", "{\"cron\": \"0 0 1 1 *\", \"job\": {\"queue\": \"q\"}}").ok();
    api.patch("/v1/webhooks/ci", Webhooks.PAUSED).ok();
    String job = api.post("/v1/jobs", "{\"queue\": \"limited\"}").ok().path("job_id").asText();
    browser.open(api.base().resolve("/ui#/queues/limited"));
    browser.ask("Set limits");
    browser.enter("concurrency_limit", "3");
    assertThat(browser.told()).isEqualTo("Updated limited.");
    assertThat(api.get("/v1/queues/limited").ok().path("concurrency_limit").asInt()).isEqualTo(3);

    browser.page("jobs?queue=limited&state=queued");
    assertThat(browser.ask("Reschedule all matching")).contains("of 1 matching job in limited");
    browser.enter("priority", "8");
    assertThat(browser.told()).isEqualTo("Changed 1 of 1 job.");
    assertThat(api.job(job).path("priority").asInt()).isEqualTo(8);

    for (List<String> step : List.of(List.of("schedules", "Pause", "true"), List.of("webhooks", "Resume", "false"))) {
      browser.page(step.get(0));
      browser.checkLooks(step.get(0));
      browser.ask(step.get(1));
      browser.answer(step.get(1));
      browser.told();
      assertThat(api.get("/v1/" + step.get(0)).ok().findValuesAsText("paused")).containsExactly(step.get(2));
    }
    assertThat(browser.agree("Replay")).endsWith("Replaying ci.");
    assertThat(browser.agree("Pause")).endsWith("Paused ci.");
    assertThat(api.get("/v1/webhooks").ok().findValuesAsText("paused")).containsExactly("true");
    AuditRows.awaitSealed(database);
    assertThat(browser.page("audit?text=yearly")).contains("q yearly").doesNotContain("Paused ci.");
    browser.page("schedules");
    assertThat(browser.agree("Resume")).endsWith("Resumed yearly.");
    assertThat(browser.agree("Remove")).endsWith("Removed yearly.");
    assertThat(api.get("/v1/schedules/yearly").status()).isEqualTo(404);
  }

  @Test
  void a_schedule_is_added_and_changed_and_a_mistake_loses_nothing_that_was_typed() throws IOException {
    browser.open(api.base().resolve("/ui#/schedules"));
    browser.ask("Add a schedule");
    browser.fill("schedule", "annual");
    browser.fill("job", "{\"queue\": \"q\", \"payload\": {\"n\": 9007199254740993}}");
    browser.fill("cron", "once a year");
    browser.answer("Add a schedule");
    assertThat(browser.asked()).contains("cron");
    browser.checkLooks("schedule-refused");
    browser.fill("cron", "0 0 1 1 *");
    browser.answer("Add a schedule");
    assertThat(browser.told()).isEqualTo("Saved annual.");

    browser.ask("Add a schedule");
    browser.fill("schedule", "annual");
    browser.answer("Add a schedule");
    assertThat(browser.asked()).contains("The schedule annual already exists");
    browser.answer("Go back");

    assertThat(browser.page("schedules?")).contains("annual");
    browser.ask("Edit");
    api.patch("/v1/schedules/annual", "{\"cron\": \"0 0 2 1 *\"}").ok();
    browser.fill("time_zone", "Asia/Tokyo");
    browser.answer("Edit");
    browser.told();
    assertThat(api.post("/v1/schedules/annual/remove", "").text()).contains("0 0 2 1 *", "Asia/Tokyo", "9007199254740993");
  }

  @Test
  void nothing_that_a_job_says_is_markup() {
    browser.open(api.base().resolve("/ui"));
    browser.complaints();
    for (String page : new String[] {"jobs", "jobs/" + failed, "jobs/" + claimed, "audit"}) {
      assertThat(browser.page(page)).as(page).contains(MARKUP);
      assertThat(browser.count("main img")).as(page).isZero();
    }
    assertThat(browser.complaints()).isEmpty();
    assertThat(api.get("/ui").header("Content-Security-Policy")).contains("default-src", "require-trusted-types-for").doesNotContain("unsafe", "*");
  }

  @Test
  void a_page_that_was_sent_as_an_attestation_is_a_download() {
    String job = api.aClaimedJob("w3");
    api.call("complete", job, "w3", "\"attestation\": {\"media_type\": \"text/html\", \"body\": \"PHNjcmlwdD4=\"}").ok();

    assertThat(api.get("/v1/jobs/" + job + "/attestation").header("Content-Disposition")).isEqualTo("attachment");
  }

  @Test
  void a_credential_is_asked_for_and_kept_for_the_tab_alone() {
    try (TestDatabase closed = TestDatabase.sqlite()) {
      String token = closed.aToken("olga", Scope.READ);
      URI dashboard = closed.serve().base().resolve("/ui");
      browser.open(dashboard);
      browser.enter("token", "agwp_of_nobody");
      assertThat(browser.text()).contains("Sign in", "is not valid");

      browser.enter("token", token);

      assertThat(browser.text()).contains("There are no queues yet", "Sign out");
      browser.open(dashboard);
      assertThat(browser.text()).contains("There are no queues yet");
      browser.inAnotherTab(() -> {
        browser.open(dashboard);
        assertThat(browser.text()).contains("Sign in");
      });
      browser.click("Sign out");
      assertThat(browser.text()).contains("Sign in");
    }
  }

  @Test
  void everybody_can_use_it_light_and_dark_on_a_desk_and_on_a_phone() throws IOException {
    browser.open(api.base().resolve("/ui"));
    for (String page : new String[] {"queues", "queues/q", "jobs", "jobs/" + failed, "workers", "leases?repo=acme/site", "audit"}) {
      browser.page(page);
      browser.checkLooks(page);
    }
  }

  static String nameOf(String jobId) {
    return "Job " + jobId.substring(jobId.length() - 8);
  }

  private static JsonNode steered() {
    return api.get("/v1/queues/steered").ok();
  }
}
