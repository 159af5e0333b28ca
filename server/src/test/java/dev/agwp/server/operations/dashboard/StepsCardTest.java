package dev.agwp.server.operations.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

@CiTier
final class StepsCardTest {
  private static final String CHILDREN = "table[aria-label=Children]";

  @Test
  void job_page_shows_steps_and_pages_through_children() throws IOException {
    try (TestDatabase database = TestDatabase.sqlite(); Browser browser = Browser.open()) {
      Api api = database.serve();
      String parent = api.aClaimedJob("w", "\"name\": \"export\"");
      save(api, parent, 1, "cursor", "\"revision\": 3, \"value\": {\"row\": 12345678901234567890}");
      api.call("release", parent, "w").ok();
      api.claim("w");
      save(api, parent, 2, "plan", "\"value\": {\"text\": \"<b id=injected>" + "word ".repeat(30) + "last\"}");
      save(api, parent, 2, "first", "\"jobs\": " + shards(0, 1000));
      save(api, parent, 2, "rest", "\"wait\": true, \"jobs\": " + shards(1000, 1500));
      String failed = api.post("/v1/jobs/claim", "{\"queues\": [\"shards\"], \"worker\": \"v\"}").ok().at("/jobs/0/job_id").asText();
      api.post("/v1/jobs/" + failed + "/complete", "{\"worker\": \"v\", \"outcome\": \"failed\", \"summary\": \"3 bad rows\"}").ok();
      AuditRows.awaitSealed(database);

      browser.open(api.base().resolve("/ui#/jobs/" + parent));
      browser.awaitText("Waiting for children");
      assertThat(browser.text()).contains("Its children to finish", "All 1,500", "Waiting 1,499", "Failed 1").doesNotContain("not shown");
      assertThat(browser.text(".steps")).containsPattern("cursor local\\|w .* ago 1 3\\s+\\{\"row\":12345678901234567890}").doesNotContain("last");
      assertThat(browser.text("[aria-label=Attempts]")).containsPattern("Attempt 1\\s+Released").containsPattern("Attempt 2\\s+Waited for children");
      assertThat(browser.text("[aria-label=History]")).contains("Step saved", "step=rest revision=0 children=500").containsOnlyOnce("Released");
      assertThat(browser.text(CHILDREN)).contains("shard-1499", "shard-1480").doesNotContain("shard-1479");

      browser.clickOn(".steps summary");
      browser.click("Older children");
      browser.awaitText("shard-1479");
      assertThat(browser.text(".steps")).as("expanded after a refresh").contains("word last");
      assertThat(browser.count("#injected")).isZero();
      browser.checkLooks("job-steps");
      browser.click("Newer children");
      browser.awaitText("shard-1499");

      browser.click("Failed 1");
      browser.awaitText("3 bad rows");
      assertThat(browser.count(CHILDREN + " tbody tr")).isOne();
      browser.clickOn(CHILDREN + " a.name");
      browser.awaitText("The check failed");
      browser.click(parent);
      browser.awaitText("All 1,500");
      assertThat(browser.complaints()).isEmpty();
    }
  }

  @Test
  void restricted_token_sees_the_children_in_the_parents_queue() {
    try (TestDatabase database = TestDatabase.sqlite(); Browser browser = Browser.open()) {
      String writer = database.aToken("app", Scope.ENQUEUE, Scope.WORK);
      String reader = database.aToken("team", new NamePatterns(List.of("q")), Scope.READ);
      Api api = database.serve().as(writer);
      String parent = api.aClaimedJob("w");
      save(api, parent, 1, "fan-out", """
          "wait": true, "value": {"files": 2}, "jobs": [{"queue": "q", "name": "visible"}, {"queue": "other", "name": "secret"}]""");

      browser.open(api.base().resolve("/ui#/jobs/" + parent));
      browser.enter("token", reader);

      browser.awaitText("1 of 2 not shown: your token is limited to specific queues");
      assertThat(browser.text(CHILDREN)).contains("visible").doesNotContain("secret");
      assertThat(browser.text("[aria-label=Attempts]")).as("without the audit log").contains("Waited for children");
    }
  }

  private static void save(Api api, String jobId, int token, String name, String fields) {
    api.call("steps", jobId, "w", "\"fencing_token\": " + token, "\"name\": \"" + name + "\"", fields).ok();
  }

  private static String shards(int from, int to) {
    return IntStream.range(from, to).mapToObj(i -> "{\"queue\": \"shards\", \"name\": \"shard-" + i + "\"}")
        .collect(Collectors.joining(",", "[", "]"));
  }
}
