package dev.agwp.server.job.step;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.Api.Answer;
import java.util.Collections;
import java.util.List;

/** The step calls of one claim by the worker {@code w}. Parents are in the queue {@code q}, and children in {@code parts}. */
public record StepCalls(Api api, String jobId, long token) {
  /** Enqueues a job with these JSON fields, and claims it. */
  public static StepCalls ofClaimedJob(Api api, String... fields) {
    return new StepCalls(api, api.aClaimedJob("w", fields), 1);
  }

  public Answer save(String name, String... fields) {
    return call("steps", name, fields);
  }

  public Answer waitIn(String name, String... fields) {
    return call("steps/wait", name, fields);
  }

  public Answer find(String name, String... fields) {
    return call("steps/find", name, fields);
  }

  /** Saves a step that waits for this many children. */
  public JsonNode fanOut(String name, int children) {
    return save(name, "\"wait\": true", "\"jobs\": [" + String.join(", ", Collections.nCopies(children, "{\"queue\": \"parts\"}")) + "]").ok();
  }

  /** Waits until the job is claimable, and claims it again. */
  public StepCalls resume() {
    JsonNode jobs = api.claim("w", Api.SOON);
    assertThat(jobs.findValuesAsText("job_id")).containsExactly(jobId);
    return new StepCalls(api, jobId, jobs.get(0).get("attempts").asLong());
  }

  /** Claims up to this many children, and returns their IDs. */
  public List<String> claimChildren(int count) {
    return api.post("/v1/jobs/claim", "{\"queues\": [\"parts\"], \"worker\": \"w\", \"max_jobs\": " + count + "}").ok().findValuesAsText("job_id");
  }

  static List<String> childIds(JsonNode response) {
    return response.at("/step/children").valueStream().map(JsonNode::asText).toList();
  }

  private Answer call(String operation, String name, String... fields) {
    return api.call(operation, jobId, "w", "\"fencing_token\": " + token,
        "\"name\": \"" + name + "\"" + (fields.length == 0 ? "" : ", " + String.join(", ", fields)));
  }
}
