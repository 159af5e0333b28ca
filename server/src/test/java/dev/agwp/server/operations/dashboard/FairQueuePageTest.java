package dev.agwp.server.operations.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@CiTier
final class FairQueuePageTest {
  private static final String KEY = "\"concurrency_key\": \"acme\"";

  private final Browser browser = Browser.open();
  private final TestDatabase database = TestDatabase.sqlite();
  private final Api api = database.serve();

  @AfterEach
  void stop() {
    browser.close();
    database.close();
  }

  @Test
  void fairness_is_set_shown_and_removed() throws IOException {
    api.patch("/v1/queues/q", "{\"concurrency_limit_per_key\": 5}").ok();
    browser.open(api.base().resolve("/ui#/queues/q"));
    browser.ask("Set fairness");
    browser.clickOn("option[value=true]");
    browser.fill("rate_limit_per_key", "1");
    browser.fill("rate_limit_per_key_period_seconds", "86400");
    browser.checkLooks("queue-fairness");
    browser.answer("Set fairness");
    assertThat(browser.told()).isEqualTo("Updated q.");
    api.aClaimedJob("w", KEY);
    String limited = api.aQueuedJob(KEY);

    assertThat(browser.page("jobs/" + limited)).contains("The rate limit of its concurrency key");
    assertThat(browser.page("queues/q")).contains("Concurrency keys take turns", "Demand: 1 job running or ready")
        .containsPattern("Rate limit per key\\s+1\\s+Rate period per key \\(seconds\\)\\s+86400");

    browser.ask("Set fairness");
    browser.clickOn("option[value=false]");
    browser.fill("rate_limit_per_key", "");
    browser.answer("Set fairness");
    assertThat(browser.told()).isEqualTo("Updated q.");
    assertThat(api.get("/v1/queues/q").ok().fieldNames()).toIterable().doesNotContain("fair", "rate_limit_per_key");
  }

  @Test
  void jobs_that_wait_only_for_their_key_are_not_a_problem() {
    api.aClaimedJob("w", KEY);
    api.aQueuedJob(KEY);
    database.change("update job set run_at = 1");
    browser.open(api.base().resolve("/ui"));
    assertThat(browser.text()).contains("No problems");

    api.aQueuedJob();
    database.change("update job set run_at = 1");
    browser.page("overview");
    browser.awaitText("2 jobs waiting in q");
  }
}
