package dev.agwp.server.operations.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.caller.Scope;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import java.io.IOException;
import org.junit.jupiter.api.Test;

@CiTier
final class SignalPageTest {
  private static final String SEND = "Send signal";

  @Test
  void person_approves_a_waiting_job_which_then_sleeps() throws IOException {
    try (TestDatabase database = TestDatabase.sqlite(); Browser browser = Browser.open()) {
      String worker = database.aToken("app", Scope.values());
      String operator = database.aToken("ops", Scope.READ, Scope.OPERATE);
      String approver = database.aToken("ada", Scope.READ, Scope.ENQUEUE);
      Api api = database.serve().as(worker);
      String job = api.aClaimedJob("w", "\"name\": \"order\"");
      api.call("fail", job, "w", "\"reason\": \"smtp_down\", \"retry_delay_seconds\": 0").ok();
      await().until(() -> api.claim("w").size() == 1);
      waitIn(api, job, 2, "approval", true);
      api.post("/v1/signals", "{\"job_id\": \"" + job + "\", \"name\": \"early\"}").ok();

      browser.open(api.base().resolve("/ui#/jobs/" + job));
      browser.enter("token", operator);
      browser.awaitText("Waiting for the signal approval");
      assertThat(browser.text()).contains("The wait times out in ", "agwp jobs signal " + job + " approval", "Waiting for the signal until")
          .doesNotContain("Retrying", "The last attempt failed");
      assertThat(browser.text("[aria-label='Pending signals']")).contains("early", "app");
      browser.click(SEND);
      assertThat(browser.told()).contains("needs a token with the scope enqueue");
      assertThat(browser.page("jobs")).contains("order").doesNotContain("Retrying", "smtp_down");

      browser.script("sessionStorage.clear(); location = 'about:blank'");
      browser.open(api.base().resolve("/ui#/jobs/" + job));
      browser.enter("token", approver);
      browser.ask(SEND);
      browser.fill("value", "[1]");
      browser.answer(SEND);
      browser.awaitText("The value must be a JSON object");
      assertThat(browser.script("return document.getElementById('value').value")).isEqualTo("[1]");
      browser.checkLooks("job-signal");
      browser.fill("value", "{\"a\": 1, \"a\": 2}");
      browser.answer(SEND);
      await().untilAsserted(() -> assertThat(browser.text("dialog [role=alert]")).isNotEmpty().doesNotContain("such as"));
      browser.fill("value", "{\"cents\": 12345678901234567890}");
      browser.answer(SEND);
      assertThat(browser.told()).isEqualTo("Sent the signal approval to order.");

      assertThat(api.claim("w")).hasSize(1);
      waitIn(api, job, 3, "cool-off", false);
      api.cancel(job).ok();
      api.post("/v1/jobs/" + job + "/retry", "{}").ok();
      assertThat(api.claim("w")).hasSize(1);
      waitIn(api, job, 4, "cool-off", false);
      AuditRows.awaitSealed(database);
      assertThat(browser.page("audit")).contains("Job signalled", "Signal approval", "Sleep in the step cool-off until ");
      assertThat(browser.page("jobs/" + job)).contains("Sleeping in the step cool-off", "The job continues in ").doesNotContain(SEND, "Retrying");
      assertThat(browser.text(".steps")).containsPattern("Signal received from \\S*ada").contains("12345678901234567890", "Sleeping until ");
      assertThat(browser.text("[aria-label=Attempts]"))
          .containsPattern("(?s)Attempt 1\\s+Error.*Attempt 2\\s+Waited for a signal.*Attempt 3\\s+Slept.*Attempt 4\\s+Slept");
      assertThat(browser.text("[aria-label=History]")).contains("Wait for the signal approval until ", "Signalled", "Sleeping")
          .doesNotContain("Released", "children");
      browser.checkLooks("job-sleep");
    }
  }

  private static void waitIn(Api api, String job, int token, String name, boolean signal) {
    api.call("steps/wait", job, "w", "\"fencing_token\": " + token, "\"name\": \"" + name + "\"", "\"duration_milliseconds\": 3600000",
        "\"signal\": " + signal).ok();
  }
}
