package dev.agwp.server.job;

import static dev.agwp.app.AgwpCommand.here;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import java.net.URLEncoder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Labels may contain any character except commas, double quotes, backslashes and control characters. */
final class LabelCharactersTest {
  private static final List<String> LABELS = List.of("actor=dependabot[bot]", "pr=#12", "branch=feature/über", "branch=feature/Über", "a%", "a_",
      "ab", "ab ", "good first issue", "it's {x}; $1 & <b>?", "12", "null", "c++", "🚀".repeat(128));
  private static final String ALL_LABELS = LABELS.stream().collect(joining("\", \"", "\"labels\": [\"", "\"]"));

  @EveryDatabase
  void search_and_counts_match_labels_exactly_with_and_without_indexes(TestDatabase database) {
    Api api = database.serve();
    Map<String, String> jobByLabel = new LinkedHashMap<>();
    LABELS.forEach(label -> jobByLabel.put(label, api.aQueuedJob("\"labels\": [\"" + label + "\", \"all\"]")));

    assertFound(api, jobByLabel);
    api.server().close();
    assertThat(here("index", "--db", database.url()).status()).isZero();
    assertFound(database.serve(), jobByLabel);
  }

  private static void assertFound(Api api, Map<String, String> jobByLabel) {
    jobByLabel.forEach((label, jobId) -> {
      assertThat(search(api, "labels=" + URLEncoder.encode(label, UTF_8))).as(label).containsExactly(jobId);
      assertThat(search(api, "queue=q&labels=all," + URLEncoder.encode(label, UTF_8))).as(label).containsExactly(jobId);
    });
    JsonNode groups = api.get("/v1/job-counts?group_by=label").ok().get("groups");
    assertThat(groups.valueStream().filter(group -> group.get("jobs").asInt() == 1).map(group -> group.get("value").asText()))
        .containsExactlyInAnyOrderElementsOf(LABELS);
  }

  @EveryDatabase
  void bulk_operation_matches_labels_exactly(TestDatabase database) {
    Api api = database.serve();
    String matching = api.aQueuedJob(ALL_LABELS);
    api.aQueuedJob("\"labels\": [\"ab\", \"branch=feature/über\"]");

    String change = api.post("/v1/job-changes", "{\"change\": \"cancel\", \"labels\": [\"a%\", \"branch=feature/über\"]}").ok()
        .get("job_change_id").asText();

    await().until(() -> !api.get("/v1/job-changes/" + change).ok().get("state").asText().equals("running"));
    assertThat(search(api, "state=cancelled")).containsExactly(matching);
  }

  @EveryDatabase
  void dead_letter_keeps_labels_and_deletion_removes_them(TestDatabase database) {
    Api api = database.serve();
    api.patch("/v1/queues/q", "{\"dead_letter_queue\": \"triage\"}").ok();

    api.call("fail", api.aClaimedJob("w", ALL_LABELS), "w", "\"terminal\": true").ok();

    await().until(() -> search(api, "queue=triage&labels=pr%3D%2312").size() == 1);
    assertThat(api.get("/v1/jobs?queue=triage").ok().at("/jobs/0/labels")).extracting(JsonNode::asText).containsExactlyElementsOf(LABELS);
    database.deleteJobs("true");
    assertThat(database.number("select count(*) from job_label")).isZero();
  }

  @EveryDatabase
  void forbidden_characters_are_rejected(TestDatabase database) {
    Api api = database.serve();
    for (String escaped : List.of("a,b", "a\\\"b", "a\\\\b", "a\\n", "a\\u007f", "a\\u0085")) {
      Api.Answer response = api.post("/v1/jobs", "{\"queue\": \"q\", \"labels\": [\"" + escaped + "\"]}");

      response.refused(400, "invalid_argument");
      assertThat(response.json().get("detail").asText())
          .startsWith("labels[0] must be a string of 1..128 characters without commas, double quotes, backslashes or control characters");
    }
    assertThat(api.get("/v1/jobs?labels=a%00").json().get("detail").asText()).contains("up to 16 comma-separated labels");
    assertThat(database.number("select count(*) from job")).isZero();
  }

  private static List<String> search(Api api, String query) {
    return api.get("/v1/jobs?" + query).ok().findValuesAsText("job_id");
  }
}
