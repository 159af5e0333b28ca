package dev.agwp.compat.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.compat.Driver;
import dev.agwp.sdk.Queries.GetJobLogQuery;
import dev.agwp.sdk.model.JobLog;
import dev.agwp.sdk.testing.FaultProxy.Fault;
import dev.agwp.sdk.testing.JobLogs;
import dev.agwp.testing.Thorough;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.Base64;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Timeouts, logs, postponement and cancellation, by the client and the worker of every language. */
@ParameterizedClass
@MethodSource("languages")
@Execution(ExecutionMode.CONCURRENT)
@Thorough
public final class AttemptsConformanceTest extends DrivenWorker {
  private static final String APPEND = "/log ";
  private static final String RELEASE = "/release ";
  private static final int MIB = 1 << 20;
  private static final int END_BYTES = 32 << 10;

  AttemptsConformanceTest(String language) {
    super(language);
  }

  @Test
  void a_timeout_stops_the_handler_and_keeps_its_log() {
    String jobId = enqueueWith("timeout_seconds: 4, max_attempts: 1");
    start(600);
    claimed(jobId, 1);
    log(jobId, "hanging\n");

    driver.await("stopped");
    driver.await("lost");

    assertThat(call("getJob", "wait_seconds: 20, job_id: " + jobId).at("/last_error/reason").asText()).isEqualTo("timeout");
    assertThat(logOf(jobId, 0)).isEqualTo("hanging\n");
    assertThat(proxy.seen()).noneMatch(request -> request.line().matches(".*/(complete|fail|release|heartbeat) .*"));
  }

  @Test
  void output_is_uploaded_once_while_the_handler_runs_and_before_its_report() {
    String jobId = running();
    faults(APPEND, Fault.DROP_ANSWER);

    log(jobId, "größe\n");
    await().atMost(WITHIN).until(() -> proxy.count(APPEND) >= 2);
    log(jobId, "done\n");
    assertKeptToItsEnd(jobId);

    assertThat(logOf(jobId, 0)).isEqualTo("größe\ndone\n");
  }

  @Test
  void output_that_outruns_the_upload_keeps_its_start_and_its_end() {
    String jobId = enqueue();
    start(9);
    claimed(jobId, 1);
    proxy.faults(request -> request.line().contains(APPEND) ? Fault.UNSENT_503 : Fault.PASS);

    log(jobId, "first\n");
    await().atMost(WITHIN).until(() -> proxy.count(APPEND) > 0);
    for (int i = 0; i < 14; i++) {
      log(jobId, "x".repeat(MIB));
    }
    log(jobId, "last\n");
    progress(jobId, 100, "written");
    await().atMost(WITHIN).until(() -> "written".equals(client.getJob(jobId).getStatusMessage()));
    proxy.faults(request -> Fault.PASS);

    await().atMost(WITHIN).pollInterval(Duration.ofMillis(500)).until(() -> logOf(jobId, 14 * MIB + 6).equals("last\n"));
    assertThat(logOf(jobId, 0)).startsWith("first\nxxx");
    // 10 MiB are 13.3 MiB in Base64.
    assertThat(bodies(APPEND).stream().distinct().mapToInt(String::length).sum()).isBetween(10 * MIB, 15 * MIB);
  }

  @Test
  void a_slow_upload_finishes_before_the_report() {
    String jobId = running();
    delayAppends();
    String output = numberedLines(2 * MIB);

    log(jobId, output);
    assertKeptToItsEnd(jobId);

    assertThat(client.getJobLog(jobId).getSize()).isEqualTo(output.length());
    assertThat(JobLogs.read(client, jobId, 1).equals(output)).as("the log has no gap").isTrue();
    assertThat(driver.errorLinesWith(jobId)).noneMatch(line -> line.contains("could not be uploaded"));
  }

  @Test
  void a_stalled_upload_skips_to_the_end_of_the_log_and_warns() {
    String jobId = running();
    log(jobId, "first\n");
    await().atMost(WITHIN).until(() -> logOf(jobId, 0).equals("first\n"));
    proxy.faults(request -> request.body().length() > 2 * END_BYTES ? Fault.STALLED_BODY : Fault.PASS);
    // This fits in one append, so the end of the log is part of the stalled request.
    String output = numberedLines(MIB / 4);

    log(jobId, output);
    assertKeptToItsEnd(jobId);

    assertThat(logOf(jobId, 0)).isEqualTo("first\n");
    assertEndFollowsGap(jobId, "first\n" + output);
    awaitWarning(jobId, "up to " + (output.length() - END_BYTES) + " bytes before its end");
  }

  @Test
  void an_upload_that_outlasts_its_limit_skips_to_the_end_of_the_log_and_warns() {
    String jobId = running();
    delayAppends();
    String output = numberedLines(9 * MIB);

    log(jobId, output);
    assertKeptToItsEnd(jobId);

    assertEndFollowsGap(jobId, output);
    awaitWarning(jobId, "bytes before its end");
  }

  @Test
  @DisplayName("The end of the log and the report are sent before the job's timeout")
  void the_end_of_a_log_and_the_report_precede_the_timeout() {
    String jobId = enqueueWith("timeout_seconds: 14, max_attempts: 1");
    start(60);
    claimed(jobId, 1);
    delayAppends();
    // The end straddles the first 5 MiB and the rest, which workers buffer separately.
    String output = numberedLines(5 * MIB + END_BYTES / 2);

    log(jobId, output);
    assertKeptToItsEnd(jobId);

    assertEndFollowsGap(jobId, output);
  }

  @Test
  void an_upload_that_keeps_failing_does_not_change_the_outcome() {
    String jobId = running();
    proxy.faults(request -> request.line().contains(APPEND) ? Fault.UNSENT_503 : Fault.PASS);

    log(jobId, "lost\n");
    assertKeptToItsEnd(jobId);

    assertThat(proxy.count(APPEND)).isPositive();
    assertThat(call("getJob", "job_id: " + jobId).path("outcome").asText()).isEqualTo("passed");
    awaitWarning(jobId, "up to 5 bytes at its end");
  }

  @Test
  void a_server_without_logs_gets_one_upload_per_attempt() {
    String jobId = running();
    faults(APPEND, Fault.ANSWER_405);

    log(jobId, "one\n");
    await().atMost(WITHIN).until(() -> proxy.count(APPEND) > 0);
    log(jobId, "two\n");
    assertKeptToItsEnd(jobId);

    assertThat(proxy.count(APPEND)).isEqualTo(1);
  }

  @Test
  void a_postponed_job_keeps_its_log_and_uses_no_attempt() {
    String jobId = running();

    log(jobId, "not yet\n");
    driver.send(Driver.order("postpone").put("job_id", jobId).put("delay_seconds", 3600));
    driver.await("released");

    JsonNode job = call("getJob", "job_id: " + jobId);
    assertThat(job.path("state").asText()).isEqualTo("queued");
    assertThat(job.path("attempts_used").asInt()).isZero();
    assertThat(OffsetDateTime.parse(job.path("run_at").asText())).isAfter(OffsetDateTime.parse(job.path("created_at").asText()).plusMinutes(59));
    assertThat(logOf(jobId, 0)).isEqualTo("not yet\n");
  }

  @Test
  @DisplayName("The concurrency key of a cancelled job is released after its handler returns")
  void the_key_of_a_cancelled_job_is_released_after_its_handler_returns() {
    call("updateQueue", "queue: QUEUE, keep_key_after_cancel: true");
    String cancelled = enqueueWith("concurrency_key: deploy");
    String next = enqueueWith("concurrency_key: deploy");
    start(startAt(proxy.uri(), 9).put("concurrency", 2).put("stubborn", true));
    claimed(cancelled, 1);

    client.cancelJob(cancelled);
    driver.await("stopped");
    assertThat(proxy.count(RELEASE)).isZero();
    finish(cancelled, "passed");

    claimed(next, 1);
    finish(next, "passed");
    reported(next);
    assertThat(proxy.count(cancelled + RELEASE)).isEqualTo(1);
    assertThat(proxy.count(APPEND)).isZero();
  }

  @Test
  @DisplayName("The client runs a schedule, lists workers, appends bytes to a log and reruns a job")
  void the_client_runs_a_schedule_lists_workers_appends_bytes_and_reruns() {
    call("updateSchedule", "schedule: QUEUE, cron: '0 9 1 1 *', paused: true, job: {queue: QUEUE}");
    String jobId = call("runSchedule", "schedule: QUEUE").path("job_id").asText();
    call("removeSchedule", "schedule: QUEUE");
    call("claimJob", "queues: [QUEUE], worker: QUEUE");

    await().atMost(WITHIN).until(() -> call("listWorkers", "queue: QUEUE").at("/workers/0/claims").asInt() == 1);
    assertThat(call("appendJobLog", "worker: QUEUE, fencing_token: 1, offset: 0, data: AP/+, job_id: " + jobId).path("size").asInt()).isEqualTo(3);
    assertThat(call("getJobLog", "attempt: 1, job_id: " + jobId).path("data").asText()).isEqualTo("AP/+");
    call("completeJob", "worker: QUEUE, fencing_token: 1, outcome: failed, job_id: " + jobId);
    assertThat(call("rerunJob", "job_id: " + jobId).path("rerun_of").asText()).isEqualTo(jobId);
    assertThat(call("listJobs", "queue: QUEUE, is_rerun: true").findValuesAsText("rerun_of")).containsExactly(jobId);
    assertThat(call("listJobs", "queue: QUEUE, is_rerun: false").findValuesAsText("job_id")).containsExactly(jobId);
    assertThat(call("getPermissions", "").path("queues")).map(JsonNode::asText).containsExactly("*");
  }

  private String enqueueWith(String fields) {
    return call("enqueueJob", "queue: QUEUE, " + fields).path("job_id").asText();
  }

  private String running() {
    String jobId = enqueue();
    start(60);
    claimed(jobId, 1);
    return jobId;
  }

  private void log(String jobId, String text) {
    driver.send(Driver.order("log").put("job_id", jobId).put("text", text));
  }

  /** Simulates a slow link, on which each large append takes 2 seconds. */
  private void delayAppends() {
    proxy.beforeAnswers(request -> {
      if (request.body().length() > 2 * END_BYTES) {
        await().pollDelay(Duration.ofSeconds(2)).until(() -> true);
      }
    });
  }

  private static String numberedLines(int bytes) {
    return IntStream.range(0, bytes / 8).mapToObj(line -> (1_000_000 + line) + "\n").collect(Collectors.joining());
  }

  private void assertEndFollowsGap(String jobId, String output) {
    int endOffset = output.length() - END_BYTES;
    JobLog end = client.getJobLog(jobId, new GetJobLogQuery().offset(endOffset - 1L));
    assertThat(end.getSize()).isEqualTo(output.length());
    assertThat(end.getOffset()).isEqualTo(endOffset);
    assertThat(end.getData()).asString(StandardCharsets.UTF_8).isEqualTo(output.substring(endOffset));
  }

  private void awaitWarning(String jobId, String detail) {
    await().atMost(WITHIN).untilAsserted(() -> assertThat(driver.errorLinesWith(jobId)).filteredOn(line -> line.contains("could not be uploaded"))
        .singleElement().asString().contains(detail));
  }

  private String logOf(String jobId, int offset) {
    String data = call("getJobLog", "offset: " + offset + ", job_id: " + jobId).path("data").asText("");
    return new String(Base64.getDecoder().decode(data), StandardCharsets.UTF_8);
  }
}
