package dev.agwp.server.operations.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.faults.Gateway;
import dev.agwp.testing.CiTier;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Enqueueing a job, and running a schedule now. */
@CiTier
final class EnqueueDialogTest {
  private static final String ENQUEUE = "Enqueue a job";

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
  void invalid_input_is_kept_and_numbers_arrive_as_typed() throws IOException {
    String payload = "{\"id\":12345678901234567890,\"price\":1.10,\"ratio\":0.1234567890123456789012}";
    open("jobs");
    browser.ask(ENQUEUE);
    browser.fill("queue", "imports");
    browser.fill("type", "csv");
    browser.fill("name", "import-7");
    browser.fill("labels", "team=web, \"");
    browser.fill("priority", "-3");
    browser.fill("delay_seconds", "3600");
    browser.fill("max_attempts", "2");

    submit("payload", "{\"id\": 1,}", "The payload is not valid JSON: ");
    assertThat(browser.script("return document.querySelector('textarea').value")).isEqualTo("{\"id\": 1,}");
    browser.checkLooks("enqueue-invalid");
    submit("payload", "[1]", "The payload must be a JSON object");
    submit("payload", payload, "labels[1]");
    assertThat(jobs()).isEmpty();
    submit("labels", "team=web, nightly", "Enqueued import-7 in imports.");

    browser.awaitText("Its scheduled time");
    assertThat(api.get("/v1/jobs").text()).contains(payload, "\"priority\":-3", "\"max_attempts\":2", "\"team=web\"", "\"nightly\"",
        "\"type\":\"csv\"");
    assertThat(jobs()).hasSize(1);
  }

  @Test
  void retry_after_a_lost_response_enqueues_once() {
    api.aQueuedJob();
    try (Gateway gateway = new Gateway(api)) {
      browser.open(gateway.uri().resolve("/ui#/queues/q"));
      gateway.answers(call -> call.startsWith("POST"), 504, "<p>Timeout");
      browser.ask(ENQUEUE);
      submit("name", "once", "a proxy returned 504");
      browser.answer("Go back");
      gateway.answers(call -> false, 504, "");

      assertThat(browser.agree(ENQUEUE)).contains("It is safe to submit it again").endsWith("The earlier request had already enqueued once in q.");
      assertThat(jobs().findValuesAsText("name")).containsExactly("once");

      browser.page("queues/q");
      gateway.answers(call -> call.contains("first"), 504, "<p>Timeout");
      browser.ask(ENQUEUE);
      submit("name", "first", "a proxy returned 504");
      submit("name", "edited", "The earlier request did enqueue a job, without your latest changes.");
      assertThat(jobs().findValuesAsText("name")).containsExactly("first", "once");
      submit("name", "edited", "Enqueued edited in q.");
    }
  }

  @Test
  void run_now_enqueues_the_job_unless_its_unique_key_is_taken() throws IOException {
    api.patch("/v1/schedules/yearly", "{\"cron\": \"0 0 1 1 *\", \"job\": {\"queue\": \"q\", \"unique_key\": \"yearly\"}}").ok();
    open("schedules");
    browser.checkLooks("schedules-run-now");

    String message = browser.agree("Run now");

    String job = jobs().at("/0/job_id").asText();
    assertThat(message).endsWith("Enqueued " + DashboardTest.nameOf(job) + " from yearly.");
    browser.awaitText(job);
    browser.page("schedules");
    assertThat(browser.agree("Run now"))
        .endsWith("Nothing was enqueued: " + DashboardTest.nameOf(job) + " has the same unique key and is unfinished.");
    assertThat(jobs()).hasSize(1);
  }

  private static void submit(String field, String value, String expected) {
    browser.fill(field, value);
    browser.answer(ENQUEUE);
    browser.awaitText(expected);
  }

  private JsonNode jobs() {
    return api.get("/v1/jobs").ok().get("jobs");
  }

  private void open(String page) {
    browser.open(api.base().resolve("/ui#/" + page));
  }
}
