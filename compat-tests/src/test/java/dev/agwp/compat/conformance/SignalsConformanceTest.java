package dev.agwp.compat.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.compat.Driver;
import dev.agwp.sdk.AgwpException;
import dev.agwp.sdk.model.ClaimJobRequest;
import dev.agwp.sdk.model.CompleteJobRequest;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.model.JobOutcome;
import dev.agwp.sdk.model.SequenceMode;
import dev.agwp.sdk.model.SignalJobRequest;
import dev.agwp.sdk.model.Step;
import dev.agwp.sdk.testing.FaultProxy.Fault;
import dev.agwp.sdk.testing.JobLogs;
import dev.agwp.testing.CiTier;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Sleeps, signals, typed schedules and the results of debounced jobs in every language. */
@ParameterizedClass
@MethodSource("languages")
@Execution(ExecutionMode.CONCURRENT)
@CiTier
public final class SignalsConformanceTest extends DrivenWorker {
  private static final long SHORT_MS = 300;
  private static final long HOUR_MS = 3_600_000;

  SignalsConformanceTest(String language) {
    super(language);
  }

  @Test
  @DisplayName("A sleep uses no attempt and keeps its wake time on replay")
  void a_sleep_uses_no_attempt_and_keeps_its_wake_time_on_replay() {
    String jobId = running(new EnqueueJobRequest().maxAttempts(1L));
    driver.send(Driver.order("log").put("job_id", jobId).put("text", "resting\n"));

    driver.send(command("sleep", jobId, "rest").put("milliseconds", SHORT_MS));
    claimed(jobId, 2);
    assertReleasedWithoutReport(jobId);
    driver.send(command("sleep", jobId, "rest").put("milliseconds", HOUR_MS));

    event("slept", "rest");
    Step sleep = client.listJobSteps(jobId).getSteps().get(0);
    assertThat(Duration.between(sleep.getSavedAt(), sleep.getWakeAt())).hasMillis(SHORT_MS);
    assertThat(client.getJob(jobId).getClaimedAt()).isAfterOrEqualTo(sleep.getWakeAt());
    assertThat(JobLogs.read(client, jobId, 1)).isEqualTo("resting\n");
    assertPasses(jobId);
  }

  @Test
  @DisplayName("The worker reports nothing if a handler catches the unwinding of a sleep")
  void a_handler_that_swallows_a_sleep_reports_nothing() {
    String jobId = running(new EnqueueJobRequest());
    long nowMs = System.currentTimeMillis();
    driver.send(command("sleep", jobId, "past").put("until_ms", nowMs - HOUR_MS));
    event("slept", "past");

    driver.send(command("sleep", jobId, "rest").put("until_ms", nowMs + HOUR_MS).put("swallow", true));

    assertReleasedWithoutReport(jobId);
    Job job = client.getJob(jobId);
    assertThat(List.of(job.getWaitingFor(), job.getWaitingStep())).containsExactly("sleep", "rest");
    assertThat(job.getRunAt().toInstant().toEpochMilli()).isEqualTo(nowMs + HOUR_MS);
  }

  @Test
  @DisplayName("Typed signals arrive before or during the wait, by job ID or unique key, despite lost responses")
  void typed_signals_arrive_before_or_during_the_wait() {
    String jobId = running(new EnqueueJobRequest().uniqueKey("order-7").maxAttempts(1L));
    faults("/v1/signals ", Fault.DROP_ANSWER);
    assertThat(send(signal("early", 3, 1).put("job_id", jobId))).isEqualTo(jobId);
    assertThat(jsonBodies("/v1/signals ")).hasSize(2).extracting(body -> body.path("request_id").asText()).doesNotContain("")
        .containsOnly(jsonBodies("/v1/signals ").get(0).path("request_id").asText());

    driver.send(waitFor(jobId, "early", HOUR_MS));
    assertThat(event("signalled", "early").get("value")).isEqualTo(message("quotient: 3, remainder: 1"));
    driver.send(waitFor(jobId, "late", HOUR_MS));
    assertReleasedWithoutReport(jobId);
    assertThat(client.getJob(jobId).getWaitingFor()).isEqualTo("signal");
    assertThat(send(signal("late", 4, 2).put("queue", queue).put("unique_key", "order-7"))).isEqualTo(jobId);
    claimed(jobId, 2);
    driver.send(waitFor(jobId, "late", HOUR_MS));

    assertThat(event("signalled", "late").get("value")).isEqualTo(message("quotient: 4, remainder: 2"));
    assertThat(client.listJobSteps(jobId).getSteps()).extracting(Step::getValue)
        .containsExactly(Map.of("quotient", 3, "remainder", 1), Map.of("quotient", 4, "remainder", 2));
    assertPasses(jobId);
  }

  @Test
  @DisplayName("A handler can catch a signal's timeout, and every replay sees the timeout")
  void a_handler_can_catch_a_timeout_and_every_replay_sees_it() {
    String jobId = running(new EnqueueJobRequest());
    driver.send(waitFor(jobId, "payment", SHORT_MS));
    claimed(jobId, 2);
    driver.send(waitFor(jobId, "payment", SHORT_MS));
    event("signal_timeout", "payment");

    assertThatThrownBy(() -> client.signalJob(new SignalJobRequest().jobId(jobId).name("payment"))).isInstanceOf(AgwpException.class)
        .hasMessageContaining("timed out");
    finish(jobId, "retry");
    claimed(jobId, 3);
    driver.send(waitFor(jobId, "payment", HOUR_MS));

    await().atMost(WITHIN).until(() -> jobsOf("signal_timeout").size() == 2);
    assertPasses(jobId);
  }

  @Test
  @DisplayName("An uncaught timeout makes the job dead with `signal_timeout`")
  void an_uncaught_timeout_makes_the_job_dead() {
    String jobId = running(new EnqueueJobRequest());

    driver.send(waitFor(jobId, "payment", 0).put("uncaught", true));

    assertThat(deadAfter(1, jobId, "signal_timeout")).contains("payment");
  }

  @Test
  @DisplayName("A signal that does not fit its type is an error; uncaught, it makes the job dead with `invalid_signal`")
  void a_signal_that_does_not_fit_its_type_is_an_error() {
    String caught = running(new EnqueueJobRequest());
    String uncaught = enqueue();
    for (String jobId : List.of(caught, uncaught)) {
      client.signalJob(new SignalJobRequest().jobId(jobId).name("payment").value(Map.of("quotient", 3, "rest", "secret")));
    }

    driver.send(waitFor(caught, "payment", HOUR_MS));
    event("step_error", "payment");
    assertPasses(caught);
    claimed(uncaught, 1);
    driver.send(waitFor(uncaught, "payment", HOUR_MS).put("uncaught", true));

    assertThat(deadAfter(1, uncaught, "invalid_signal")).contains("remainder").doesNotContain("secret");
  }

  @Test
  @DisplayName("A job is dead if a replay uses a step's name for a sleep, or a sleep's name for a step")
  void a_job_is_dead_if_a_replay_changes_the_kind_of_a_step() {
    start(600);
    for (boolean sleepsFirst : List.of(true, false)) {
      String jobId = enqueue();
      String name = "changed-" + sleepsFirst;
      ObjectNode sleep = command("sleep", jobId, name).put("milliseconds", 0);
      ObjectNode step = command("step", jobId, name).put("value", 1);
      claimed(jobId, 1);
      driver.send(sleepsFirst ? sleep : step);
      event(sleepsFirst ? "slept" : "stepped", name);
      finish(jobId, "retry");
      claimed(jobId, 2);

      driver.send(sleepsFirst ? step : sleep);

      event("step_error", name);
      finish(jobId, "passed");
      assertThat(deadAfter(2, jobId, "invalid_step")).contains(name);
    }
  }

  @Test
  @DisplayName("A schedule accepts a typed job, whose handler reads the same scheduled time on a retry")
  void a_schedule_accepts_a_typed_job_whose_handler_reads_the_scheduled_time() {
    JsonNode saved = ask(Driver.order("schedule_sum").put("queue", queue).put("schedule", queue).put("cron", "0 9 29 2 *").put("a", 1).put("b", 2));
    assertThat(saved.path("schedule").asText()).isEqualTo(queue);
    Job job = client.runSchedule(queue);
    client.removeSchedule(queue);
    assertThat(job.getPayload()).isEqualTo(Map.of("a", 1, "b", 2));
    assertThat(job.getPriority() + " " + job.getMaxAttempts()).isEqualTo("7 3");
    long scheduledForMs = job.getScheduledFor().toInstant().toEpochMilli();

    start(600);

    assertThat(claimed(job.getJobId(), 1).path("scheduled_for_ms").asLong()).isEqualTo(scheduledForMs);
    finish(job.getJobId(), "retry");
    assertThat(claimed(job.getJobId(), 2).path("scheduled_for_ms").asLong()).isEqualTo(scheduledForMs);
  }

  @Test
  @DisplayName("`await_result` follows a debounced job to its successor, but not a job that the mode `cancel` superseded")
  void awaiting_a_result_follows_a_debounce_but_not_a_cancellation() {
    String cancelled = product(SequenceMode.WAIT);
    String debounced = product(SequenceMode.CANCEL);
    product(SequenceMode.REPLACE);
    String last = product(SequenceMode.REPLACE);
    assertThat(awaitResult(debounced, 0).path("error").asText()).isEqualTo("timeout");

    client.claimJob(new ClaimJobRequest().worker(LABEL).queues(List.of(queue)));
    client.completeJob(last, new CompleteJobRequest().worker(LABEL).fencingToken(1L).outcome(JobOutcome.PASSED).result(Map.of("value", 14)));

    assertThat(awaitResult(debounced, 20)).isEqualTo(message("result: 14"));
    assertThat(awaitResult(cancelled, 20).path("error").asText()).isEqualTo("not_passed");
    assertThat(ask(Driver.order("await_job").put("job_id", debounced).put("timeout_seconds", 20)).path("state").asText()).isEqualTo("cancelled");
  }

  /** Starts a job whose lease is too long for a heartbeat to interfere. */
  private String running(EnqueueJobRequest request) {
    String jobId = client.enqueueJob(request.queue(queue)).getJobId();
    start(600);
    claimed(jobId, 1);
    return jobId;
  }

  private String product(SequenceMode mode) {
    return client.enqueueJob(
        new EnqueueJobRequest().queue(queue).type("product").payload(Map.of("a", 7, "b", 2)).sequenceKey("total").sequenceMode(mode)).getJobId();
  }

  private JsonNode awaitResult(String jobId, int seconds) {
    return ask(Driver.order("await_result").put("queue", queue).put("type", "product").put("job_id", jobId).put("timeout_seconds", seconds));
  }

  private static ObjectNode command(String action, String jobId, String name) {
    return Driver.order(action).put("job_id", jobId).put("name", name);
  }

  private static ObjectNode waitFor(String jobId, String name, long milliseconds) {
    return command("wait_for_signal", jobId, name).put("milliseconds", milliseconds);
  }

  private static ObjectNode signal(String name, int quotient, int remainder) {
    return Driver.order("send_signal").put("name", name).put("quotient", quotient).put("remainder", remainder);
  }

  /** Returns the ID of the job that received the signal. */
  private String send(ObjectNode signal) {
    return ask(signal).path("job_id").asText();
  }

  private JsonNode ask(ObjectNode command) {
    JsonNode event = driver.ask(command.put("server", proxy.uri().toString()));
    assertThat(event.get("event").asText()).as("%s", event).isEqualTo("answer");
    return event.get("body");
  }

  private JsonNode event(String kind, String name) {
    return driver.await(kind, event -> event.get("name").asText().equals(name));
  }

  private void assertReleasedWithoutReport(String jobId) {
    driver.await("released", event -> event.get("job_id").asText().equals(jobId));
    assertThat(client.getJob(jobId).getLastError()).isNull();
    assertThat(proxy.seen()).noneMatch(request -> request.line().matches(".*/(complete|fail|release) .*"));
    assertThat(driver.events()).extracting(event -> event.get("event").asText()).doesNotContain("lost", "reported", "step_error");
    assertThat(driver.errorLinesWith(jobId)).isEmpty();
  }

  private void assertPasses(String jobId) {
    finish(jobId, "passed");
    assertThat(client.awaitJob(jobId, WITHIN).getOutcome()).isEqualTo("passed");
  }

  /** Returns the error message of the job, which must die although it has attempts left. */
  private String deadAfter(long claims, String jobId, String reason) {
    Job job = client.awaitJob(jobId, WITHIN);
    assertThat(job.getState()).isEqualTo("dead");
    assertThat(job.getAttempts()).isEqualTo(claims).isLessThan(job.getMaxAttempts());
    assertThat(job.getLastError().getReason()).isEqualTo(reason);
    return job.getLastError().getMessage();
  }
}
