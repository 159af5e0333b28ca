package dev.agwp.compat.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.agwp.compat.Driver;
import dev.agwp.sdk.Queries.ListJobsQuery;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.model.Step;
import dev.agwp.sdk.testing.FaultProxy.Fault;
import dev.agwp.sdk.testing.JobLogs;
import dev.agwp.testing.CiTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** The handler's {@code step} and {@code children} in every language. */
@ParameterizedClass
@MethodSource("languages")
@Execution(ExecutionMode.CONCURRENT)
@CiTier
public final class StepsConformanceTest extends DrivenWorker {
  private static final String SAVE = "/steps ";
  private static final String FIND = "/steps/find ";

  StepsConformanceTest(String language) {
    super(language);
  }

  @Test
  void a_retried_job_gets_its_stored_values_without_running_the_functions() throws IOException {
    JsonNode values = new ObjectMapper().readTree("""
        [null, false, true, 0, -1.5, 0.1, 9007199254740991, "", "größe", [], [1, null, "a"], {}, {"value": {"a": null}}]""");
    String jobId = running();
    for (int i = 0; i < values.size(); i++) {
      step(jobId, "s" + i, values.get(i));
      assertThat(stepped("s" + i, true).get("value")).isEqualTo(values.get(i));
    }

    finish(jobId, "retry");
    claimed(jobId, 2);

    for (int i = 0; i < values.size(); i++) {
      step(jobId, "s" + i, TextNode.valueOf("not stored"));
      assertThat(stepped("s" + i, false).get("value")).isEqualTo(values.get(i));
      assertThat(new ObjectMapper().readTree(bodies(SAVE).get(i)).get("value").get("value")).isEqualTo(values.get(i));
    }
    assertThat(proxy.count(SAVE)).isEqualTo(values.size());
  }

  @Test
  @DisplayName("A step name used twice in one attempt is an error")
  void a_name_used_twice_in_one_attempt_is_an_error() {
    String jobId = running();
    step(jobId, "export", IntNode.valueOf(1));
    stepped("export", true);
    children(jobId, "parts", 0, false);
    assertThat(driver.await("collected").get("children")).isEmpty();

    step(jobId, "export", IntNode.valueOf(2));
    children(jobId, "parts", 0, false);

    assertThat(stepError("export")).contains("export");
    assertThat(stepError("parts")).contains("parts");
    assertKeptToItsEnd(jobId);
  }

  @Test
  void a_parent_waits_without_using_an_attempt_and_gets_its_children_in_order() {
    String jobId = client.enqueueJob(new EnqueueJobRequest().queue(queue).maxAttempts(1L)).getJobId();
    start(600);
    claimed(jobId, 1);
    driver.send(Driver.order("log").put("job_id", jobId).put("text", "splitting\n"));

    children(jobId, "parts", 4, false);

    assertWaitsWithoutReport(jobId);
    assertThat(JobLogs.read(client, jobId, 1)).isEqualTo("splitting\n");
    List<String> ids = childIds(4);
    client.cancelJob(ids.get(3));
    start(Driver.start(proxy.uri(), "w2", childQueue(), 600).put("concurrency", 3));
    List<String> endings = List.of("passed", "failed", "retry");
    for (int i = 2; i >= 0; i--) {
      claimed(ids.get(i), 1);
      finish(ids.get(i), endings.get(i));
      reported(ids.get(i));
    }
    claimed(jobId, 2);
    children(jobId, "parts", 4, false);

    JsonNode collected = driver.await("collected").get("children");
    assertThat(collected.findValuesAsText("job_id")).isEqualTo(ids);
    assertThat(collected.findValuesAsText("state")).containsExactly("succeeded", "succeeded", "dead", "cancelled");
    assertThat(collected).extracting(child -> child.path("outcome").asText("")).containsExactly("passed", "failed", "", "");
    assertThat(bodies(SAVE)).noneMatch(body -> body.contains("request_id"));
    finish(jobId, "passed");
    reported(jobId);
    assertThat(childIds(4)).isEqualTo(ids);
  }

  @Test
  @DisplayName("The worker reports nothing if a handler catches the signal to wait for children")
  void a_handler_that_swallows_the_wait_reports_nothing() {
    String jobId = running();

    children(jobId, "parts", 1, true);

    assertWaitsWithoutReport(jobId);
  }

  @Test
  @DisplayName("A heartbeat that races the wait for children is not treated as a lost claim")
  void a_heartbeat_that_races_the_wait_is_not_a_lost_claim() {
    String jobId = enqueue();
    start(6);
    claimed(jobId, 1);
    CompletableFuture<Boolean> saved = new CompletableFuture<>();
    CompletableFuture<Boolean> heartbeatRejected = new CompletableFuture<>();
    proxy.beforeAnswers(request -> {
      if (request.line().contains(SAVE)) {
        saved.complete(true);
        // An SDK may also suspend its heartbeats during the call.
        heartbeatRejected.completeOnTimeout(false, 3, TimeUnit.SECONDS).join();
      } else if (request.line().contains("/heartbeat ") && saved.isDone()) {
        heartbeatRejected.completeOnTimeout(true, 300, TimeUnit.MILLISECONDS);
      }
    });

    children(jobId, "parts", 1, false);

    assertWaitsWithoutReport(jobId);
  }

  @Test
  void a_step_after_a_lost_claim_does_not_run() {
    String jobId = running();
    client.cancelJob(jobId);

    step(jobId, "export", IntNode.valueOf(1));

    driver.await("stopped");
    driver.await("lost");
    assertThat(driver.told("stepped")).isFalse();
    assertThat(proxy.count(FIND)).isEqualTo(1);
    assertThat(proxy.count(SAVE)).isZero();
  }

  @Test
  void lost_responses_are_retried_and_each_child_is_created_once() {
    String jobId = running();
    faults("/steps", Fault.UNSENT_503, Fault.PASS, Fault.DROP_ANSWER, Fault.PASS, Fault.DROP_ANSWER, Fault.ANSWER_503);

    step(jobId, "export", IntNode.valueOf(1));
    assertThat(stepped("export", true).get("value")).isEqualTo(IntNode.valueOf(1));
    children(jobId, "parts", 3, false);

    assertWaitsWithoutReport(jobId);
    assertThat(proxy.count(SAVE)).isEqualTo(5);
    assertThat(childIds(3)).doesNotHaveDuplicates();
  }

  @Test
  @DisplayName("A step's request is retried after a 404 response from a proxy")
  void a_step_is_retried_after_the_404_page_of_a_proxy() {
    String jobId = running();
    faults("/steps", Fault.PAGE_404, Fault.PASS, Fault.PAGE_404);

    step(jobId, "export", IntNode.valueOf(1));

    assertThat(stepped("export", true).get("value")).isEqualTo(IntNode.valueOf(1));
    assertKeptToItsEnd(jobId);
  }

  @Test
  void children_are_returned_in_the_order_of_the_replayed_call() {
    String jobId = running();
    List<String> ids = finishChildren(jobId, "payload: {sku: tea, count: 1}", "payload: {sku: mug, count: 9007199254740991}", "name: gift",
        "type: wrap", "payload: {sku: tea, count: 1}");

    children(jobId, "parts", "type: wrap, payload: {}", "payload: {count: 1.0, sku: tea, added: null}", "name: gift", "payload: {count: 1, sku: tea}",
        "payload: {count: 9007199254740991, sku: mug}");

    assertThat(driver.await("collected").get("children").findValuesAsText("job_id"))
        .containsExactly(ids.get(3), ids.get(0), ids.get(2), ids.get(4), ids.get(1));
  }

  @Test
  void a_job_is_dead_if_it_requests_other_children_than_the_stored_ones() {
    String jobId = running();
    List<String> ids = finishChildren(jobId, "payload: {sku: tea}", "payload: {sku: secret, gift: 1}");

    children(jobId, "parts", "payload: {sku: secret, gift: true}", "payload: {sku: tea}");

    stepError("parts");
    assertThat(deadDespitePassing(jobId, "children_mismatch")).contains("parts", "jobs[0]", ids.get(1)).doesNotContain(ids.get(0), "secret");
  }

  @Test
  void a_job_is_dead_if_it_requests_fewer_children_than_the_stored_ones() {
    String jobId = running();
    List<String> ids = finishChildren(jobId, "payload: {sku: tea}", "payload: {sku: tea}");

    children(jobId, "parts", "payload: {sku: tea}");

    stepError("parts");
    assertThat(deadDespitePassing(jobId, "children_mismatch")).contains(ids.get(1));
  }

  @Test
  @DisplayName("A step's value that JSON cannot represent makes the job dead, and no later step runs")
  void a_value_that_json_cannot_represent_makes_the_job_dead() {
    String jobId = running();

    driver.send(Driver.order("step").put("job_id", jobId).put("name", "charge").put("nan", true).put("value", 0));
    stepError("charge");
    step(jobId, "ship", IntNode.valueOf(1));

    stepError("ship");
    assertThat(deadDespitePassing(jobId, "invalid_step")).contains("charge");
    assertThat(proxy.count(SAVE)).isZero();
  }

  @Test
  @DisplayName("A step's value over the server's limit makes the job dead")
  void a_value_over_the_limit_makes_the_job_dead() {
    String jobId = running();

    step(jobId, "charge", TextNode.valueOf("x".repeat(70_000)));

    stepError("charge");
    assertThat(deadDespitePassing(jobId, "invalid_step")).contains("charge").doesNotContain("xxxx");
  }

  @Test
  void a_stored_value_that_no_longer_fits_its_type_makes_the_job_dead() {
    String jobId = running();
    step(jobId, "fits", message("quotient: 3, remainder: 1"));
    step(jobId, "renamed", message("quotient: 3, rest: 4242"));
    stepped("renamed", true);
    finish(jobId, "retry");
    claimed(jobId, 2);

    for (String name : List.of("fits", "renamed")) {
      driver.send(Driver.order("step").put("job_id", jobId).put("name", name).put("typed", true).set("value", message("quotient: 0, remainder: 0")));
    }

    assertThat(stepped("fits", false).get("value")).isEqualTo(message("quotient: 3, remainder: 1"));
    stepError("renamed");
    assertThat(deadDespitePassing(jobId, "invalid_step")).contains("renamed", "remainder").doesNotContain("4242");
  }

  @Test
  @DisplayName("`children` waits for a running step before it releases the claim")
  void children_wait_for_a_running_step(@TempDir Path directory) throws IOException {
    String jobId = running();
    Path finish = directory.resolve("finish");
    ObjectNode order = Driver.order("step_beside_children").put("job_id", jobId).put("name", "charge").put("until", finish.toString());
    order.putArray("jobs").add(child("payload: {}"));

    driver.send(order);
    driver.await("step_started");
    await().during(Duration.ofMillis(500)).atMost(WITHIN).until(() -> proxy.count(SAVE) == 0);
    Files.createFile(finish);

    assertWaitsWithoutReport(jobId);
    assertThat(client.listJobSteps(jobId).getSteps()).extracting(Step::getName).containsExactlyInAnyOrder("charge", "parts");
  }

  /** Has the job enqueue these children, and cancels them. Returns their IDs in request order, once the job runs again. */
  private List<String> finishChildren(String jobId, String... jobs) {
    children(jobId, "parts", jobs);
    driver.await("released");
    List<String> ids = client.listJobSteps(jobId).getSteps().get(0).getChildren();
    ids.forEach(client::cancelJob);
    claimed(jobId, 2);
    return ids;
  }

  /** Lets the handler pass, although it has caught a fatal error. Returns the message of the dead job. */
  private String deadDespitePassing(String jobId, String reason) {
    long attempts = client.getJob(jobId).getAttempts();
    finish(jobId, "passed");
    Job job = client.awaitJob(jobId, WITHIN);
    assertThat(job.getState()).isEqualTo("dead");
    assertThat(job.getAttempts()).isEqualTo(attempts);
    assertThat(job.getLastError().getReason()).isEqualTo(reason);
    return job.getLastError().getMessage();
  }

  private void children(String jobId, String name, String... jobs) {
    ObjectNode order = Driver.order("children").put("job_id", jobId).put("name", name).put("swallow", false);
    order.putArray("jobs").addAll(Stream.of(jobs).map(this::child).toList());
    driver.send(order);
  }

  private ObjectNode child(String fields) {
    return message(fields).put("queue", childQueue());
  }

  /** Starts a job whose lease is too long for a heartbeat to interfere. */
  private String running() {
    String jobId = enqueue();
    start(600);
    claimed(jobId, 1);
    return jobId;
  }

  private void step(String jobId, String name, JsonNode value) {
    driver.send(Driver.order("step").put("job_id", jobId).put("name", name).set("value", value));
  }

  private JsonNode stepped(String name, boolean ran) {
    return driver.await("stepped", event -> event.get("name").asText().equals(name) && event.get("ran").asBoolean() == ran);
  }

  private String stepError(String name) {
    return driver.await("step_error", event -> event.get("name").asText().equals(name)).get("message").asText();
  }

  private void children(String jobId, String name, int count, boolean swallow) {
    ObjectNode order = Driver.order("children").put("job_id", jobId).put("name", name).put("swallow", swallow);
    order.putArray("jobs").addAll(
        IntStream.range(0, count).mapToObj(i -> message("queue: " + childQueue() + ", max_attempts: 1, payload: {part: " + i + "}")).toList());
    driver.send(order);
  }

  private String childQueue() {
    return queue + ".parts";
  }

  /** Checks the number of children, and returns their IDs in request order. */
  private List<String> childIds(int count) {
    List<Job> jobs = client.listJobs(new ListJobsQuery().queue(childQueue())).getJobs();
    assertThat(jobs).hasSize(count);
    return IntStream.range(0, count)
        .mapToObj(i -> jobs.stream().filter(job -> Integer.valueOf(i).equals(job.getPayload().get("part"))).findFirst().orElseThrow().getJobId())
        .toList();
  }

  private void assertWaitsWithoutReport(String jobId) {
    driver.await("released", event -> event.get("job_id").asText().equals(jobId));
    JsonNode job = call("getJob", "job_id: " + jobId);
    assertThat(job.path("waiting_for").asText()).isEqualTo("children");
    assertThat(job.has("last_error")).isFalse();
    assertThat(proxy.seen()).noneMatch(request -> request.line().matches(".*/(complete|fail|release) .*"));
    assertThat(driver.events()).extracting(event -> event.get("event").asText()).doesNotContain("lost", "reported", "step_error", "collected");
    assertThat(driver.errorLinesWith(jobId)).isEmpty();
  }
}
