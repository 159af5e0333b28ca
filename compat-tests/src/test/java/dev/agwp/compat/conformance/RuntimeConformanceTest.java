package dev.agwp.compat.conformance;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.compat.Driver;
import dev.agwp.compat.TomorrowServer;
import dev.agwp.sdk.JobState;
import dev.agwp.sdk.model.ClaimJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.testing.FaultProxy.Fault;
import dev.agwp.sdk.testing.SharedServer;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Extended;
import dev.agwp.testing.Thorough;
import dev.agwp.testing.WallClock;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** What every worker runtime promises, whatever its language: the same scenarios for all, through real processes and a real server. */
@ParameterizedClass
@MethodSource("languages")
@Execution(ExecutionMode.CONCURRENT)
@CiTier
@Order(2)
public final class RuntimeConformanceTest extends DrivenWorker {
  RuntimeConformanceTest(String language) {
    super(language);
  }

  @Test
  @DisplayName("A worker in the background logs an error when the server rejects its token")
  void a_worker_logs_why_it_stopped() {
    proxy.faults(request -> Fault.ANSWER_401);

    start(startAt(proxy.uri(), 60).put("label", queue));

    driver.await("ended", event -> event.has("error"));
    await().atMost(WITHIN).untilAsserted(
        () -> assertThat(driver.errorLinesWith("worker " + queue + " stopped: ")).singleElement().asString().containsPattern("unauthenticated|401"));
  }

  @Test
  @DisplayName("Heartbeats, completions and failure reports carry the claim's fencing token")
  void every_call_carries_the_token_of_its_claim() {
    String jobId = enqueue();
    start(3);
    assertThat(claimed(jobId, 1).get("fencing_token").asLong()).isEqualTo(1);
    progress(jobId, 40, "half way");
    await().until(() -> Integer.valueOf(40).equals(client.getJob(jobId).getProgress()));
    finish(jobId, "retry");
    claimed(jobId, 2);
    finish(jobId, "passed");
    driver.await("reported", event -> event.get("outcome").asText().equals("passed"));

    assertThat(bodies(jobId + "/heartbeat")).isNotEmpty().allMatch(body -> body.contains("\"fencing_token\""));
    assertThat(bodies(jobId + "/fail")).hasSize(1).allMatch(body -> body.matches(".*\"fencing_token\": ?1\\b.*"));
    assertThat(bodies(jobId + "/complete")).hasSize(1).allMatch(body -> body.matches(".*\"fencing_token\": ?2\\b.*"));
    assertThat(client.getQueue(queue).getUnfencedCalls()).isNullOrEmpty();
  }

  @Test
  @DisplayName("U+0000 in a progress message is replaced, so the heartbeat succeeds")
  void a_message_of_progress_that_no_server_stores_costs_no_heartbeat() {
    String jobId = enqueue();
    start(3);
    claimed(jobId, 1);

    progress(jobId, 40, "a\0b \uD83D\uDE00");

    await().untilAsserted(() -> assertThat(client.getJob(jobId).getStatusMessage()).isEqualTo("a\uFFFDb \uD83D\uDE00"));
  }

  @Test
  @Thorough
  @DisplayName("With `wait_seconds` 0, a worker polls at most ten times a second")
  void a_worker_that_lets_no_claim_wait_asks_ten_times_a_second_at_most() {
    long began = System.nanoTime();
    start(startAt(proxy.uri(), 60).put("wait_seconds", 0));

    await().until(() -> proxy.count("/claim") > 50);

    assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThan(Duration.ofMillis(50 * 95));
  }

  @Test
  @DisplayName("A completion whose response was lost is stored once")
  void a_completion_whose_answer_was_lost_is_taken_once() {
    faults("/complete", Fault.DROP_ANSWER);
    String jobId = enqueue();
    start(60);
    claimed(jobId, 1);

    driver.send(Driver.order("finish").put("job_id", jobId).put("outcome", "passed").put("summary", "once").put("attestation", "evidence"));

    driver.await("reported");
    Job job = client.getJob(jobId);
    assertThat(job.getSummary()).isEqualTo("once");
    assertThat(client.getAttestation(jobId)).isEqualTo("evidence".getBytes(java.nio.charset.StandardCharsets.UTF_8));
    assertThat(driver.told("lost")).isFalse();
  }

  @Test
  @DisplayName("A worker that has reached the server keeps claiming after a 404 response from a proxy")
  void a_worker_that_was_answered_before_outlives_the_404_of_a_proxy() {
    faults("/claim", Fault.PASS, Fault.PAGE_404);
    start(startAt(proxy.uri(), 60).put("wait_seconds", 0));
    await().until(() -> proxy.count("/claim") >= 2);

    claimed(enqueue(), 1);
  }

  @Test
  @DisplayName("A completion is retried after a 404 response from a proxy")
  void a_completion_that_meets_the_404_of_a_proxy_is_sent_again_as_it_was() {
    assertPassesThough(Fault.PAGE_404);
  }

  @Test
  @DisplayName("A completion is retried after a 408 response from a proxy")
  void a_completion_that_came_too_slowly_for_a_proxy_is_sent_again_as_it_was() {
    // Twice: the library below may send it once more by itself.
    assertPassesThough(Fault.PAGE_408, Fault.PAGE_408);
  }

  @Test
  @DisplayName("A claim is retried if the server times out reading the request")
  void a_claim_that_came_too_slowly_for_the_server_ends_no_worker() {
    faults("/claim", Fault.SLOW_BODY);
    String jobId = enqueue();

    start(60);

    claimed(jobId, 1);
  }

  @Test
  @DisplayName("A completion is retried if the server times out reading the request")
  void a_completion_that_came_too_slowly_for_the_server_is_sent_again_as_it_was() {
    assertPassesThough(Fault.SLOW_BODY);
  }

  @Test
  @DisplayName("A completion is retried after a 200 response that came from a gateway")
  void a_completion_that_a_gateway_answers_with_200_is_sent_again_as_it_was() {
    assertPassesThough(Fault.JSON_200);
  }

  private void assertPassesThough(Fault... ofCompletions) {
    faults("/complete", ofCompletions);
    String jobId = enqueue();
    start(60);
    claimed(jobId, 1);

    finish(jobId, "passed");

    reported(jobId);
    assertThat(client.getJob(jobId).getOutcome()).isEqualTo("passed");
    assertThat(driver.told("lost")).isFalse();
  }

  @Test
  @DisplayName("A failure report whose response was lost is not sent twice")
  void a_fail_whose_answer_was_lost_is_not_repeated() {
    faults("/fail", Fault.DROP_ANSWER);
    String jobId = enqueue();
    start(60);
    claimed(jobId, 1);

    driver.send(Driver.order("finish").put("job_id", jobId).put("outcome", "retry").put("retry_delay_seconds", 3600));

    driver.await("reported");
    assertThat(client.getJob(jobId).getState()).isEqualTo(JobState.QUEUED);
    assertThat(proxy.count("/fail")).isEqualTo(1);
  }

  @Test
  @DisplayName("A claim whose response was lost is recovered without using another attempt")
  void a_claim_whose_answer_was_lost_strands_no_job() {
    faults("/claim", Fault.DROP_ANSWER);
    String jobId = enqueue();
    start(60);

    claimed(jobId, 1);
    finish(jobId, "failed");

    driver.await("reported", event -> event.get("outcome").asText().equals("failed"));
    assertThat(client.getJob(jobId).getOutcome()).isEqualTo("failed");
  }

  /** In one worker leases differ in what is left of them: a claim whose answer was lost is answered again as it was, and not renewed. */
  @Test
  @Extended
  @DisplayName("A lease that arrives almost expired is renewed in time, independently of a new lease")
  void a_lease_that_comes_nearly_spent_and_a_whole_one_in_one_worker_each_have_their_pace() {
    Duration lease = Duration.ofSeconds(9);
    String spent = enqueue();
    CountDownLatch answered = new CountDownLatch(1);
    loseTheFirstClaimAndHoldItsRepeat(answered);
    // A wait that is longer than the lease, in which the job may have been given at any time.
    start(startAt(proxy.uri(), (int) lease.toSeconds()).put("concurrency", 3).put("wait_seconds", 20));
    OffsetDateTime runsOut = await().atMost(WITHIN).until(() -> client.getJob(spent).getLeaseExpiresAt(), Objects::nonNull);
    await("less is left than from one heartbeat to the next").atMost(WITHIN)
        .until(() -> OffsetDateTime.now().plus(lease.dividedBy(3)).isAfter(runsOut));

    long beforeWholeNanos = System.nanoTime();
    String whole = enqueue();
    answered.countDown();

    claimed(spent, 1);
    claimed(whole, 1);
    Job renewed = await().atMost(WITHIN).until(() -> client.getJob(spent), job -> !runsOut.equals(job.getLeaseExpiresAt()));
    WallClock.check(() -> assertThat(renewed.getLeaseExpiresAt().minus(lease)).as("when the spent lease was renewed").isBefore(runsOut));
    awaitHeartbeats(whole, 1);
    WallClock.check(() -> assertThat(Duration.ofNanos(heartbeats(whole).get(0).nanos() - beforeWholeNanos)).isGreaterThan(lease.dividedBy(6)));
    assertKeptToItsEnd(spent);
    assertKeptToItsEnd(whole);
  }

  private void loseTheFirstClaimAndHoldItsRepeat(CountDownLatch until) {
    proxy.faults(request -> {
      if (request.equals(proxy.seen().get(0))) {
        return Fault.DROP_ANSWER;
      }
      awaitLatch(until);
      return Fault.PASS;
    });
  }

  @Test
  @DisplayName("A heartbeat without a response is not treated as a lost claim")
  void a_heartbeat_without_an_answer_is_unknown_and_not_a_loss() {
    String jobId = enqueue();
    AtomicInteger dropped = new AtomicInteger();
    proxy.faults(request -> request.line().contains("/heartbeat") && dropped.getAndIncrement() < 2 ? Fault.DROP_REQUEST : Fault.PASS);
    start(6);
    claimed(jobId, 1);
    await().atMost(Duration.ofSeconds(20)).until(() -> proxy.count("/heartbeat") >= 3);

    finish(jobId, "passed");

    driver.await("reported");
    assertThat(driver.told("lost")).isFalse();
  }

  @Test
  @DisplayName("A heartbeat that races the job's completion is not treated as a lost claim")
  void a_heartbeat_that_races_its_own_completion_is_no_loss() {
    CountDownLatch completed = new CountDownLatch(1);
    CountDownLatch held = new CountDownLatch(1);
    proxy.faults(request -> {
      if (request.line().contains("/heartbeat")) {
        held.countDown();
        awaitLatch(completed);
      }
      return Fault.PASS;
    });
    String jobId = enqueue();
    start(3);
    claimed(jobId, 1);
    awaitLatch(held);
    finish(jobId, "passed");
    driver.await("reported");
    completed.countDown();

    String next = enqueue();
    claimed(next, 1);
    finish(next, "passed");
    driver.await("reported", event -> event.get("job_id").asText().equals(next));
    assertThat(driver.told("lost")).isFalse();
  }

  @Test
  @DisplayName("A worker that was paused past its lease cannot complete its successor's claim")
  void a_worker_that_was_paused_past_its_lease_can_do_no_harm() {
    String jobId = enqueue();
    start(2);
    claimed(jobId, 1);
    driver.signal("STOP");
    List<Job> restart = client.claimJob(new ClaimJobRequest().queues(List.of(queue)).worker(LABEL).waitSeconds(20).leaseSeconds(600));
    assertThat(restart).singleElement().satisfies(job -> assertThat(job.getAttempts()).isEqualTo(2));

    driver.signal("CONT");
    finish(jobId, "passed");

    driver.await("lost");
    Job job = client.getJob(jobId);
    assertThat(job.getState()).isEqualTo(JobState.CLAIMED);
    assertThat(job.getAttempts()).isEqualTo(2);
    assertThat(driver.told("reported")).isFalse();
  }

  @Test
  @DisplayName("Cancelling a job stops its handler, and the worker reports nothing")
  void a_cancelled_job_stops_its_handler_and_nothing_is_reported() {
    String jobId = enqueue();
    start(3);
    claimed(jobId, 1);

    client.cancelJob(jobId);

    driver.await("stopped");
    driver.await("lost");
    assertThat(client.getJob(jobId).getState()).isEqualTo(JobState.CANCELLED);
    assertThat(proxy.count("/complete") + proxy.count("/fail") + proxy.count("/release")).isZero();
  }

  @Test
  @DisplayName("A draining worker releases its claims")
  void a_draining_worker_hands_its_claims_back() {
    String jobId = enqueue();
    start(60);
    claimed(jobId, 1);

    driver.send(Driver.order("close"));

    driver.await("released");
    driver.await("closed");
    Job job = client.getJob(jobId);
    assertThat(job.getState()).isEqualTo(JobState.QUEUED);
    assertThat(job.getAttempts()).isEqualTo(1);
  }

  @Test
  @DisplayName("A handler's error fails the attempt with `handler_failed`")
  void a_handler_that_fails_ends_in_fail() {
    String jobId = enqueue();
    start(60);
    claimed(jobId, 1);

    finish(jobId, "throw");

    await().until(() -> client.getJob(jobId).getLastError() != null);
    assertThat(client.getJob(jobId).getLastError().getReason()).isEqualTo("handler_failed");
  }

  /** A claim that its worker cannot read holds all its jobs until their leases run out, and again at each attempt. */
  @Test
  @DisplayName("Payloads with extreme numbers, keys or nesting reach their handlers and do not block other jobs")
  void a_payload_at_the_limits_of_json_reaches_its_handler_and_so_do_the_jobs_beside_it() throws IOException, InterruptedException {
    String keysOfOneHash = IntStream.range(512, 1024)
        .mapToObj(bits -> "\"" + Integer.toBinaryString(bits).replace("0", "Aa").replace("1", "B@") + "\":1").collect(joining(",", "{", "}"));
    List<String> payloads = List.of("{\"beyond a double\":1e400}", "{\"longer as it is stored\":" + "1".repeat(998) + "e9}",
        "{\"whole\":-" + "9".repeat(1000) + "}", "{\"beyond a scale\":10e2147483647}", "{\"" + "k".repeat(200_000) + "\":1}",
        "{\"deep\":".repeat(64) + "1" + "}".repeat(64), "{\"\":null,\"__proto__\":{\"job_id\":1}}", keysOfOneHash);
    List<String> jobs = new ArrayList<>(enqueue(1));
    for (String payload : payloads) {
      jobs.add(enqueueAsItIs(payload));
    }

    start(60, jobs.size());

    finishAndAwait(jobs);
  }

  private String enqueueAsItIs(String payload) throws IOException, InterruptedException {
    HttpRequest call = HttpRequest.newBuilder(SharedServer.uri().resolve("/v1/jobs")).header("Content-Type", "application/json")
        .POST(BodyPublishers.ofString("{\"queue\":\"" + queue + "\",\"payload\":" + payload + "}")).build();
    HttpResponse<String> answer = HttpClient.newHttpClient().send(call, BodyHandlers.ofString());
    assertThat(answer.statusCode()).as(answer::body).isEqualTo(201);
    return answer.body().replaceFirst("(?s).*?\"job_id\":\"([^\"]+)\".*", "$1");
  }

  @Test
  @DisplayName("A worker tolerates unknown fields and values from a newer server")
  void a_worker_survives_answers_of_tomorrow() {
    try (TomorrowServer tomorrow = new TomorrowServer(SharedServer.uri())) {
      String jobId = enqueue();

      driver.send(startAt(tomorrow.uri(), 60));

      claimed(jobId, 1);
      finish(jobId, "passed");
      driver.await("reported");
      assertThat(client.getJob(jobId).getOutcome()).isEqualTo("passed");
    }
  }
}
