package dev.agwp.server.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
final class RerunTest {

  @EveryDatabase
  void copy_has_the_settings_of_the_original_which_does_not_change(TestDatabase database) {
    Api api = database.serve();
    ObjectNode enqueued = api.job(api.aQueuedJob("""
        "payload": {"a": 1}, "priority": 7, "max_attempts": 2, "unique_key": "u", "concurrency_key": "c", "labels": ["x", "y=z"], "name": "test",
        "retry_delay_seconds": 3, "retry_delay_max_seconds": 9, "retry_jitter_percent": 10, "non_retryable_reasons": "bad", "timeout_seconds": 600
        """, "\"subject_digest\": \"sha256:" + "a".repeat(64) + "\""));
    String original = enqueued.get("job_id").asText();
    run(api, original, "failed");
    ObjectNode finished = api.job(original);

    Api.Answer response = api.rerun(original);

    assertThat(response.status()).isEqualTo(201);
    ObjectNode copy = response.ok();
    String copyId = copy.get("job_id").asText();
    assertThat(copy.remove("rerun_of").asText()).isEqualTo(original);
    List<String> ownFields = List.of("job_id", "run_at", "created_at", "updated_at", "waiting_for");
    assertThat(copy.remove(ownFields).toString()).isEqualTo(enqueued.remove(ownFields).toString());
    run(api, copyId, "passed");
    assertThat(api.job(original).toString()).isEqualTo(finished.toString());
    assertThat(AuditRows.kinds(database)).filteredOn("job_enqueued"::equals).hasSize(2);
  }

  @EveryDatabase
  void unfinished_unknown_and_hidden_jobs_are_rejected(TestDatabase database) {
    Api api = database.serve().as(database.aToken("admin", Scope.values()));
    String finished = api.aQueuedJob();
    api.cancel(finished).ok();
    String claimed = api.aClaimedJob("w");
    String queued = api.aQueuedJob();
    Api otherQueue = api.as(database.aToken("other", new NamePatterns(List.of("other")), Scope.OPERATE));
    List<String> before = database.everything();

    api.rerun(queued).refused(409, "failed_precondition");
    api.rerun(claimed).refused(409, "failed_precondition");
    api.rerun("019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55").refused(404, "not_found");
    otherQueue.rerun(finished).refused(404, "not_found");

    assertThat(database.everything()).isEqualTo(before);
  }

  @EveryDatabase
  void restricted_credential_cannot_requeue_a_dependent_in_another_queue(TestDatabase database) {
    Api api = database.serve().as(database.aToken("admin", Scope.values()));
    String test = api.aQueuedJob();
    String deploy = api.post("/v1/jobs", "{\"queue\": \"deploy\", " + after(test) + "}").ok().get("job_id").asText();
    run(api, test, "failed");
    awaitSettled(database);
    Api restricted = api.as(database.aToken("tester", new NamePatterns(List.of("q")), Scope.OPERATE));
    List<String> before = database.everything();

    Api.Answer response = restricted.rerun(test);

    response.refused(403, "permission_denied");
    assertThat(response.text()).doesNotContain(deploy);
    assertThat(database.everything()).isEqualTo(before);
  }

  @EveryDatabase
  void unique_key_in_use_rejects_the_whole_rerun(TestDatabase database) {
    Api api = database.serve();
    String test = api.aQueuedJob("\"unique_key\": \"test\"");
    String older = api.aQueuedJob(after(test), "\"unique_key\": \"deploy\"");
    run(api, test, "failed");
    awaitSettled(database);
    String newer = api.aQueuedJob(after(test), "\"unique_key\": \"deploy\"");
    awaitSettled(database);

    for (String key : List.of("test", "deploy")) {
      String rival = api.aQueuedJob("\"unique_key\": \"" + key + "\"");
      List<String> before = database.everything();
      api.rerun(test).refused(409, "already_exists");
      assertThat(database.everything()).isEqualTo(before);
      api.cancel(rival).ok();
    }

    api.rerun(test).ok();
    assertThat(states(api, older, newer)).containsExactly("cancelled", "queued");
  }

  @EveryDatabase
  void dependents_keep_their_ids_and_run_after_the_copy(TestDatabase database) {
    Api api = database.serve();
    String lint = api.aQueuedJob();
    String test = api.aQueuedJob();
    String sign = api.aQueuedJob(after(lint, test));
    String release = api.aQueuedJob(after(sign));
    String kept = api.aQueuedJob(after(test, release), "\"on_dependency_failure\": \"keep\"");
    run(api, lint, "passed");
    run(api, test, "failed");
    awaitSettled(database);
    assertThat(states(api, sign, release, kept)).containsExactly("cancelled", "cancelled", "queued");

    String copy = rerun(api, test);

    awaitSettled(database);
    assertThat(states(api, sign, release, kept)).containsOnly("queued");
    assertThat(api.job(sign).get("after")).extracting(JsonNode::asText).containsExactly(lint, copy);
    assertThat(api.job(sign).has("last_error")).isFalse();
    assertThat(api.job(kept).get("after")).extracting(JsonNode::asText).containsExactly(copy, release);
    assertThat(AuditRows.kinds(database)).filteredOn("job_retried"::equals).hasSize(2);
    for (String next : List.of(copy, sign, release, kept)) {
      assertThat(api.claim("w", Api.SOON, "\"max_jobs\": 9").findValuesAsText("job_id")).containsExactly(next);
      api.call("complete", next, "w").ok();
    }
  }

  @EveryDatabase
  void jobs_that_a_user_cancelled_stay_cancelled(TestDatabase database) {
    Api api = database.serve();
    String test = api.aQueuedJob();
    String cancelledFirst = api.aQueuedJob(after(test));
    String behindIt = api.aQueuedJob(after(cancelledFirst));
    String cancelledAfterRetry = api.aQueuedJob(after(test));
    api.cancel(cancelledFirst).ok();
    run(api, test, "failed");
    awaitSettled(database);
    api.retry(cancelledAfterRetry).ok();
    api.cancel(cancelledAfterRetry).ok();

    run(api, rerun(api, test), "passed");

    awaitSettled(database);
    assertThat(states(api, cancelledFirst, behindIt, cancelledAfterRetry)).containsOnly("cancelled");
    api.retry(cancelledFirst).ok();
    run(api, cancelledFirst, "passed");
  }

  @EveryDatabase
  void dependent_of_two_failed_jobs_runs_when_both_reruns_pass(TestDatabase database) {
    Api api = database.serve();
    String lint = api.aQueuedJob();
    String test = api.aQueuedJob();
    String release = api.aQueuedJob(after(lint, test));
    run(api, lint, "failed");
    run(api, test, "failed");
    awaitSettled(database);

    run(api, rerun(api, lint), "passed");
    awaitSettled(database);
    assertThat(states(api, release)).containsExactly("cancelled");
    assertThat(api.job(release).at("/last_error/message").asText()).contains(test);

    run(api, rerun(api, test), "passed");
    run(api, release, "passed");
  }

  @EveryDatabase
  void copy_waits_for_the_dependencies_of_the_original_and_replaces_it(TestDatabase database) {
    Api api = database.serve();
    String test = api.aQueuedJob();
    String deploy = api.aQueuedJob(after(test));
    run(api, test, "failed");
    awaitSettled(database);

    String deployCopy = rerun(api, deploy);
    awaitSettled(database);
    assertThat(states(api, deployCopy)).containsExactly("cancelled");

    run(api, rerun(api, test), "passed");
    run(api, deployCopy, "passed");
    assertThat(states(api, deploy)).containsExactly("cancelled");

    // Retention deletes the dependency, but its result is kept.
    database.deleteJobs("job_id <> '" + deployCopy + "'");
    run(api, rerun(api, deployCopy), "passed");
  }

  @EveryDatabase
  void dependents_follow_the_first_copy_of_a_job_that_did_not_pass(TestDatabase database) {
    Api api = database.serve();
    String lint = api.aQueuedJob();
    String test = api.aQueuedJob();
    String release = api.aQueuedJob(after(lint, test));
    run(api, lint, "passed");
    run(api, test, "failed");
    String first = rerun(api, test);
    run(api, first, "failed");

    run(api, rerun(api, lint), "failed");
    run(api, rerun(api, test), "passed");

    awaitSettled(database);
    assertThat(states(api, release)).containsExactly("cancelled");
    assertThat(api.job(release).get("after")).extracting(JsonNode::asText).containsExactly(lint, first);
    run(api, rerun(api, first), "passed");
    run(api, release, "passed");
  }

  @EveryDatabase
  void copy_validates_a_rejected_integration_unless_its_base_is_stale(TestDatabase database) {
    Api api = database.serve();
    long token = api.post("/v1/leases", "{\"repo\": \"r\", \"paths\": [\"a\"], \"holder\": \"h\"}").ok().get("fencing_token").asLong();
    String change = "{\"repo\": \"r\", \"paths\": [\"a\"], \"holder\": \"h\", \"fencing_tokens\": [" + token + "], \"change_digest\": \"sha256:"
        + "a".repeat(64) + "\"";
    String base = ", \"base\": " + api.post("/v1/integrations", change + "}").ok().get("integration_id");
    JsonNode integration = api.post("/v1/integrations", change + base + ", \"validation\": {\"queue\": \"q\"}}").ok();
    String path = "/v1/integrations/" + integration.get("integration_id").asText();
    run(api, integration.get("job_id").asText(), "failed");

    String copy = rerun(api, integration.get("job_id").asText());

    assertThat(api.get(path).ok().retain("state", "job_id")).extracting(JsonNode::asText).containsExactlyInAnyOrder("validating", copy);
    assertThat(AuditRows.kinds(database)).filteredOn("integration_moved"::equals).hasSize(2);
    run(api, copy, "failed");
    api.post("/v1/integrations", change + base + "}").ok();
    List<String> before = database.everything();
    Api.Answer stale = api.rerun(copy);
    stale.refused(409, "failed_precondition");
    assertThat(stale.json().get("reason").asText()).isEqualTo("stale_base");
    assertThat(database.everything()).isEqualTo(before);
  }

  /** Claims the next job, which must be this one, and completes it. */
  private static void run(Api api, String jobId, String outcome) {
    assertThat(api.claim("w", Api.SOON).findValuesAsText("job_id")).containsExactly(jobId);
    api.post("/v1/jobs/" + jobId + "/complete", "{\"worker\": \"w\", \"outcome\": \"" + outcome + "\"}").ok();
  }

  private static String rerun(Api api, String jobId) {
    return api.rerun(jobId).ok().get("job_id").asText();
  }

  private static List<String> states(Api api, String... jobIds) {
    return Stream.of(jobIds).map(jobId -> api.job(jobId).get("state").asText()).toList();
  }

  private static String after(String... jobIds) {
    return Stream.of(jobIds).map(jobId -> "\"" + jobId + "\"").collect(Collectors.joining(", ", "\"after\": [", "]"));
  }

  private static void awaitSettled(TestDatabase database) {
    await().until(() -> database.number("select count(*) from job_dependency where unsettled") == 0);
  }
}
