package dev.agwp.cli.jobs;

import static dev.agwp.app.AgwpCommand.here;
import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import org.junit.jupiter.api.Test;

final class StepCommandsTest {
  @Test
  void commands_show_the_steps_the_parent_and_the_children() {
    try (TestDatabase database = TestDatabase.sqlite()) {
      Api api = database.serve();
      String server = "--server=" + api.base();
      String parent = api.aClaimedJob("w");
      String unrelated = api.aQueuedJob();
      api.call("steps", parent, "w", "\"fencing_token\": 1, \"name\": \"cursor\", \"revision\": 3, \"value\": {\"row\": 1200}").ok();
      String child = api.call("steps", parent, "w", """
          "fencing_token": 1, "name": "shards", "wait": true, "jobs": [{"queue": "a"}, {"queue": "b"}]""").ok().at("/step/children/0").asText();

      assertThat(here("jobs", "show", parent, server).out())
          .containsPattern("step cursor +revision 3, saved by local\\|w at \\S+Z: \\{\"row\":1200}\n")
          .containsPattern("step shards +revision 0, .*Z, 2 children\n")
          .containsPattern("waiting_for +children \\(.* jobs list --parent " + parent + "\\)");
      assertThat(here("jobs", "show", parent, "--json", server).out()).contains("\"waiting_for\":\"children\"").doesNotContain("cursor");
      assertThat(here("jobs", "show", child, server).out()).containsPattern("parent_id +" + parent);
      assertThat(here("jobs", "list", "--parent", parent, server).out()).hasLineCount(3).contains(child).doesNotContain(parent, unrelated);
      assertThat(here("jobs", "count", "--parent", parent, server).out()).containsPattern("\n2 +queued\n");
    }
  }
}
