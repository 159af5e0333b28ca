package dev.agwp.compat.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.compat.Driver;
import dev.agwp.testing.CiTier;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Limits, search, changes of many, schedules, dependencies, events and retries, by the client and the worker of every language. */
@ParameterizedClass
@MethodSource("languages")
@Execution(ExecutionMode.CONCURRENT)
@CiTier
public final class QueueFeaturesConformanceTest extends DrivenWorker {
  QueueFeaturesConformanceTest(String language) {
    super(language);
  }

  @Test
  @DisplayName("Concurrency limits and keys apply even if the worker has free slots")
  void a_worker_with_room_gets_no_more_than_the_limits_let() {
    call("updateQueue", "queue: QUEUE, concurrency_limit: 2");
    List<String> jobs = jobs("concurrency_key: a", "concurrency_key: a", "concurrency_key: b", "concurrency_key: c");
    start(60, 4);
    claimed(jobs.get(0), 1);
    claimed(jobs.get(2), 1);
    assertThat(call("getJob", "job_id: " + jobs.get(3)).path("waiting_for").asText()).isEqualTo("concurrency_limit");

    finish(jobs.get(0), "passed");

    claimed(jobs.get(1), 1);
    assertThat(ids(call("listJobs", "queue: QUEUE, state: queued"))).containsExactly(jobs.get(3));
  }

  @Test
  @DisplayName("Jobs are searched by label, outcome, text and creation time, and counted by label")
  void jobs_are_found_and_counted_by_labels_and_by_what_became_of_them() {
    List<String> jobs = jobs("labels: [commit=a+b, nightly]", "labels: [nightly]");
    start(60);
    claimed(jobs.get(0), 1);
    driver.send(Driver.order("finish").put("job_id", jobs.get(0)).put("outcome", "failed").put("summary", "50% of größe & more"));
    driver.await("reported");

    for (String filter : List.of("labels: 'commit=a+b,nightly'", "outcome: failed", "text: '% of größe &'")) {
      assertThat(ids(call("listJobs", "queue: QUEUE, " + filter))).as(filter).containsExactly(jobs.get(0));
    }
    assertThat(ids(call("listJobs", "queue: QUEUE, created_after: '2020-01-01T00:00:00+02:00'"))).hasSize(2);
    assertThat(ids(call("listJobs", "queue: QUEUE, created_before: '2020-01-01T00:00:00+02:00'"))).isEmpty();
    assertThat(call("countJobs", "queue: QUEUE, group_by: label").get("groups"))
        .containsExactlyInAnyOrder(message("value: nightly, jobs: 2"), message("value: commit=a+b, jobs: 1"));
  }

  @Test
  @DisplayName("A bulk cancellation counts its jobs in a dry run, then stops a running handler")
  void a_change_of_many_says_first_how_many_and_stops_the_handler_of_one() {
    List<String> jobs = jobs("labels: [old]", "labels: [old]", "labels: [new]");
    start(6);
    claimed(jobs.get(0), 1);

    assertThat(changed("change: cancel, queue: QUEUE, labels: [old], dry_run: true").path("found").asInt()).isEqualTo(2);
    assertThat(changed("change: cancel, queue: QUEUE, labels: [old]").path("changed").asInt()).isEqualTo(2);

    assertThat(driver.await("stopped").get("job_id").asText()).isEqualTo(jobs.get(0));
    claimed(jobs.get(2), 1);
  }

  @Test
  @DisplayName("A schedule lists its next runs, and an update preserves omitted fields")
  void a_schedule_tells_its_next_runs_and_a_change_keeps_what_it_does_not_name() {
    call("updateSchedule", "schedule: QUEUE, cron: '0 9 1 1 *', time_zone: Asia/Tokyo, missed_runs: skip, paused: true, job: {queue: QUEUE}");

    JsonNode resumed = call("updateSchedule", "schedule: QUEUE, paused: false");

    assertThat(resumed.path("missed_runs").asText()).isEqualTo("skip");
    assertThat(resumed.get("next_runs")).isNotEmpty().allSatisfy(
        run -> assertThat(OffsetDateTime.parse(run.asText()).withOffsetSameInstant(ZoneOffset.UTC).toString()).endsWith("-01-01T00:00Z"));
    assertThat(call("removeSchedule", "schedule: QUEUE").at("/job/queue").asText()).isEqualTo(queue);
  }

  @Test
  @DisplayName("A job runs if its dependency passes, and is cancelled if its dependency fails")
  void a_job_runs_after_one_that_passed_and_is_cancelled_after_one_that_did_not() {
    List<String> jobs = jobs("name: build", "name: test, after: [build]", "after: [test]");
    start(60, 3);
    claimed(jobs.get(0), 1);
    assertThat(call("getJob", "job_id: " + jobs.get(1)).path("waiting_for").asText()).isEqualTo("after");

    finish(jobs.get(0), "passed");
    claimed(jobs.get(1), 1);
    finish(jobs.get(1), "failed");

    assertThat(ended(jobs.get(2)).at("/last_error/reason").asText()).isEqualTo("dependency_failed");
  }

  @Test
  @DisplayName("Watching events resumes from the previous response's `last_seq`")
  void events_are_followed_from_where_the_last_answer_ended() {
    JsonNode before = call("watchEvents", "queue: QUEUE, wait_seconds: 0");
    String jobId = enqueue();
    JsonNode first = call("watchEvents", "queue: QUEUE, wait_seconds: 20, after: " + before.get("last_seq"));
    call("cancelJob", "job_id: " + jobId);

    JsonNode next = call("watchEvents", "queue: QUEUE, wait_seconds: 20, after: " + first.get("last_seq"));

    assertThat(first.findValuesAsText("kind")).containsExactly("job_enqueued");
    assertThat(next.findValuesAsText("kind")).containsExactly("job_cancelled");
  }

  @Test
  @DisplayName("A job follows its queue's retry settings and leaves a dead letter")
  void a_job_is_retried_as_its_queue_says_and_leaves_a_dead_letter() {
    call("updateQueue", "queue: QUEUE, max_attempts: 2, retry_delay_seconds: 1, dead_letter_queue: QUEUE.dead");
    String jobId = call("enqueueJob", "queue: QUEUE").get("job_id").asText();
    start(60);
    for (int attempt = 1; attempt <= 2; attempt++) {
      claimed(jobId, attempt);
      driver.send(Driver.order("finish").put("job_id", jobId).put("outcome", "throw").put("summary", "it fell over"));
    }

    assertThat(ended(jobId).get("state").asText()).isEqualTo("dead");
    assertThat(call("listJobs", "queue: QUEUE.dead").findValuesAsText("dead_letter_of")).containsExactly(jobId);
  }

  private List<String> jobs(String... fields) {
    return ids(call("enqueueJobs", "jobs: " + Stream.of(fields).map(each -> "{queue: QUEUE, " + each + "}").toList()));
  }

  private static List<String> ids(JsonNode jobs) {
    return jobs.findValuesAsText("job_id");
  }

  private JsonNode ended(String jobId) {
    return call("getJob", "wait_seconds: 20, job_id: " + jobId);
  }

  private JsonNode changed(String request) {
    String id = call("changeJobs", request).get("job_change_id").asText();
    return await().atMost(WITHIN).until(() -> call("getJobChange", "job_change_id: " + id), change -> change.has("finished_at"));
  }
}
