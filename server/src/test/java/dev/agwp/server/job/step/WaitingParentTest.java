package dev.agwp.server.job.step;

import static dev.agwp.server.job.step.StepCalls.childIds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.retention.Retention;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
final class WaitingParentTest {
  @EveryDatabase
  void a_parent_resumes_after_its_last_child_with_any_outcome_and_uses_no_attempt(TestDatabase database) {
    Api api = database.serve();
    StepCalls parent = StepCalls.ofClaimedJob(api, "\"max_attempts\": 1");
    List<String> children = childIds(parent.fanOut("split", 3));
    parent.claimChildren(2);
    api.call("complete", children.get(0), "w", "\"result\": {\"sum\": 7}").ok();
    api.call("fail", children.get(1), "w", "\"terminal\": true").ok();
    assertStillWaits(database, parent);

    api.cancel(children.get(2)).ok();

    StepCalls resumed = parent.resume();
    assertThat(api.job(parent.jobId()).get("attempts_used").asInt()).isEqualTo(1);
    assertThat(resumed.fanOut("split", 3).get("waiting").asBoolean()).isFalse();
    JsonNode found = resumed.find("split").ok().get("children");
    assertThat(found.findValuesAsText("state")).containsExactly("succeeded", "dead", "cancelled");
    assertThat(found.at("/0/result/sum").asInt()).isEqualTo(7);
    for (String path : List.of("/v1/jobs/" + parent.jobId() + "/dependencies", "/v1/jobs?parent_id=" + parent.jobId())) {
      assertThat(api.get(path).ok().findValuesAsText("job_id")).containsExactly(children.get(2), children.get(1), children.get(0));
    }
    List<String> before = database.everything();
    assertThat(parent.fanOut("split", 3).get("waiting").asBoolean()).as("a late resend of the first claim").isTrue();
    assertThat(database.everything()).isEqualTo(before);
  }

  @EveryDatabase
  void a_step_without_children_does_not_wait(TestDatabase database) {
    StepCalls parent = StepCalls.ofClaimedJob(database.serve());

    assertThat(parent.fanOut("split", 0).get("waiting").asBoolean()).isFalse();
    parent.api().call("complete", parent.jobId(), "w").ok();
  }

  @EveryDatabase
  void large_results_are_paged_in_request_order(TestDatabase database) {
    StepCalls parent = StepCalls.ofClaimedJob(database.serve());
    List<String> children = childIds(parent.fanOut("split", 40));
    parent.claimChildren(40).forEach(id -> parent.api().call("complete", id, "w", "\"result\": {\"v\": \"" + "x".repeat(250_000) + "\"}").ok());
    StepCalls resumed = parent.resume();

    JsonNode first = resumed.find("split").ok();
    JsonNode second = resumed.find("split", "\"page_token\": " + first.get("next_page_token")).ok();

    List<String> found = new ArrayList<>(first.findValuesAsText("job_id"));
    found.addAll(second.findValuesAsText("job_id"));
    assertThat(found).isEqualTo(children);
    assertThat(second.has("next_page_token")).isFalse();
  }

  @EveryDatabase
  void a_parent_waits_again_for_a_retried_child_even_if_it_finishes_concurrently(TestDatabase database) {
    Api api = database.serve();
    StepCalls parent = StepCalls.ofClaimedJob(api);
    String child = childIds(parent.fanOut("split", 1)).get(0);
    api.cancel(child).ok();
    parent = parent.resume();
    api.retry(child).ok();
    assertThat(parent.fanOut("split", 1).get("waiting").asBoolean()).isTrue();
    assertStillWaits(database, parent);
    api.cancel(child).ok();
    parent = parent.resume();

    for (int round = 0; round < 10; round++) {
      api.retry(child).ok();
      CompletableFuture<?> cancelled = CompletableFuture.runAsync(() -> api.cancel(child).ok());
      boolean waiting = parent.fanOut("split", 1).get("waiting").asBoolean();
      cancelled.join();
      parent = waiting ? parent.resume() : parent;
    }
  }

  @EveryDatabase
  void cancelling_a_waiting_parent_cancels_the_awaited_tree_only(TestDatabase database) {
    Api api = database.serve();
    StepCalls parent = StepCalls.ofClaimedJob(api);
    String detached = childIds(parent.save("notify", "\"jobs\": [{\"queue\": \"mail\"}]").ok()).get(0);
    List<String> children = childIds(parent.fanOut("split", 3));
    parent.claimChildren(3);
    api.call("complete", children.get(0), "w").ok();
    new StepCalls(api, children.get(1), 1).fanOut("split", 150);

    api.cancel(parent.jobId()).ok();

    await().until(() -> database.number("select count(*) from job where error_reason = 'parent_cancelled' and state = 'cancelled'") == 152);
    assertThat(api.call("heartbeat", children.get(2), "w").json().get("reason").asText()).isEqualTo("job_cancelled");
    assertThat(List.of(detached, children.get(0))).extracting(id -> api.job(id).get("state").asText()).containsExactly("queued", "succeeded");
    api.retry(parent.jobId()).ok();
    assertThat(parent.resume().fanOut("split", 3).get("waiting").asBoolean()).isFalse();
  }

  @EveryDatabase
  void a_rerun_starts_without_steps_and_keeps_the_declared_dependencies(TestDatabase database) {
    Api api = database.serve();
    String dependency = api.aClaimedJob("w");
    api.call("complete", dependency, "w").ok();
    StepCalls parent = new StepCalls(api, api.aQueuedJob("\"after\": [\"" + dependency + "\"]"), 0).resume();
    List<String> children = childIds(parent.fanOut("split", 2));
    api.cancel(children.get(0)).ok();
    assertThat(api.rerun(children.get(0)).ok().has("parent_id")).isFalse();
    api.cancel(children.get(1)).ok();
    parent.resume();
    assertThat(api.call("complete", parent.jobId(), "w").ok().get("on_dependency_failure").asText()).isEqualTo("cancel");

    JsonNode copy = api.rerun(parent.jobId()).ok();

    String copyId = copy.get("job_id").asText();
    assertThat(copy.get("on_dependency_failure").asText()).isEqualTo("cancel");
    assertThat(api.get("/v1/jobs/" + copyId + "/dependencies").ok().findValuesAsText("job_id")).containsExactly(dependency);
    assertThat(new StepCalls(api, copyId, 0).resume().find("split").ok().has("step")).isFalse();
  }

  @EveryDatabase
  void a_waiting_parent_keeps_its_place_in_a_sequence(TestDatabase database) {
    Api api = database.serve();
    String key = "\"sequence_key\": \"k\"";
    String first = api.aClaimedJob("w", key);
    StepCalls queued = new StepCalls(api, api.aQueuedJob(key), 0);
    api.call("complete", first, "w").ok();
    StepCalls parent = queued.resume();
    List<String> children = new ArrayList<>(childIds(parent.fanOut("split", 2)));
    Collections.reverse(children);

    StepCalls next = new StepCalls(api, api.aQueuedJob(key, "\"sequence_mode\": \"replace\""), 0);

    assertStillWaits(database, parent);
    assertThat(api.get("/v1/jobs/" + parent.jobId() + "/dependencies").ok().findValuesAsText("job_id")).isEqualTo(children);
    api.cancel(parent.jobId()).ok();
    next.resume();
    await().until(() -> children.stream().allMatch(id -> api.job(id).get("state").asText().equals("cancelled")));
  }

  @EveryDatabase
  void retention_keeps_the_children_of_a_parent_that_can_be_retried(TestDatabase database) {
    Api api = database.serve();
    StepCalls parent = StepCalls.ofClaimedJob(api);
    String child = childIds(parent.fanOut("split", 1)).get(0);
    parent.claimChildren(1);
    api.call("complete", child, "w").ok();
    parent.resume();
    api.call("fail", parent.jobId(), "w", "\"terminal\": true").ok();
    String unrelated = api.aClaimedJob("w");
    api.call("complete", unrelated, "w").ok();
    database.change("update job set finished_at = 1, created_at = 1 where finished_at is not null");

    database.serve(new Retention(Duration.ofMinutes(1), null, null, null, null, null, null, null));

    await().until(() -> api.get("/v1/jobs/" + unrelated).status() == 404);
    api.retry(parent.jobId()).ok();
    StepCalls resumed = parent.resume();
    assertThat(resumed.find("split").ok().findValuesAsText("job_id")).containsExactly(child);
    database.deleteJobs("job_id = '" + child + "'");
    assertThat(resumed.find("split").json().get("reason").asText()).isEqualTo("removed");
  }

  private static void assertStillWaits(TestDatabase database, StepCalls parent) {
    await().until(() -> database.number("select count(*) from job_dependency where unsettled") == 0);
    assertThat(parent.api().job(parent.jobId()).path("waiting_for").asText()).isEqualTo("children");
    assertThat(parent.api().claim("w")).isEmpty();
  }
}
