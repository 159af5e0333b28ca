package dev.agwp.compat.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.compat.Driver;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.testing.FaultProxy.Fault;
import dev.agwp.sdk.testing.ServerProcess;
import dev.agwp.testing.Thorough;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** What every SDK reports when a handler fails or hangs, when the server is unreachable, and when a result arrives during shutdown. */
@ParameterizedClass
@MethodSource("languages")
@Execution(ExecutionMode.CONCURRENT)
@Thorough
public final class FailuresConformanceTest extends DrivenWorker {
  private static final String UNREACHABLE = "the server is unreachable";
  private static final String STILL_RUNNING = "the handler is still running";
  private static final String DISCARDED = "outcome was discarded";

  FailuresConformanceTest(String language) {
    super(language);
  }

  @Test
  void the_stack_trace_and_causes_of_a_failed_handler_are_in_the_log() {
    start(60);

    assertThat(logAfter("throw")).startsWith("working\nThe handler failed:\n").contains("disk full");
    assertThat(logAfter("panic")).containsPattern("(?i)(driver|main)\\.(java|kt|py|js|go|rs)\\b");
  }

  @Test
  void stack_traces_can_be_kept_out_of_the_log() {
    start(startAt(proxy.uri(), 60).put("log_stack_traces", false));

    assertThat(List.of(logAfter("throw"), logAfter("panic"))).containsOnly("working");
  }

  @Test
  void an_idle_worker_warns_once_of_an_unreachable_server() {
    int before = warnings(UNREACHABLE);
    proxy.faults(request -> Fault.DROP_REQUEST);

    start(60);

    await().atMost(WITHIN).until(() -> driver.events().stream().filter(event -> event.get("event").asText().equals("unavailable")).count() >= 3);
    assertThat(warnings(UNREACHABLE) - before).isEqualTo(1);
  }

  @Test
  void a_busy_worker_warns_once_of_an_unreachable_server() {
    List<String> jobs = enqueue(2);
    start(15, 2);
    jobs.forEach(jobId -> claimed(jobId, 1));
    int before = warnings(UNREACHABLE);

    proxy.faults(request -> Fault.DROP_REQUEST);

    awaitMoreHeartbeats(jobs.get(0), 5);
    assertThat(warnings(UNREACHABLE) - before).isEqualTo(1);
  }

  @Test
  void a_handler_that_outlasts_its_timeout_causes_a_warning_and_keeps_its_slot() {
    String hung = enqueueWithTimeout();
    start(startAt(proxy.uri(), 60).put("blocking", true));
    claimed(hung, 1);
    String next = enqueue();

    assertThat(awaitWarning(STILL_RUNNING, hung)).contains("timeout of 2 s", "occupies a slot");
    assertThat(client.getJob(next).getAttempts()).isZero();

    finish(hung, "passed");
    claimed(next, 1);
    assertKeptUntilReported(next);
  }

  @Test
  @DisplayName("Up to `max_abandoned_handlers` hung handlers are abandoned and do not delay shutdown")
  void hung_handlers_are_abandoned_up_to_the_bound_and_do_not_delay_shutdown() {
    String first = enqueueWithTimeout();
    start(startAt(proxy.uri(), 60).put("blocking", true).put("max_abandoned_handlers", 1).put("grace_seconds", 60));
    claimed(first, 1);
    String second = enqueueWithTimeout();

    claimed(second, 1);
    String third = enqueue();
    assertThat(awaitWarning(STILL_RUNNING, first)).contains("was abandoned");
    assertThat(awaitWarning(STILL_RUNNING, second)).contains("occupies a slot");
    assertThat(client.getJob(third).getAttempts()).isZero();

    finish(first, "passed");
    claimed(third, 1);
    assertKeptUntilReported(third);
    assertThat(driver.events()).filteredOn(event -> event.get("event").asText().equals("lost")).extracting(event -> event.get("job_id").asText())
        .containsExactly(first, second);
    driver.send(Driver.order("close"));
    driver.await("closed");
    finish(second, "passed");
  }

  @Test
  void a_result_after_the_grace_period_is_reported_if_the_handler_never_observed_the_cancellation() {
    Job job = finishAfterGracePeriod(startAt(proxy.uri(), 6).put("blocking", true), "passed");

    assertThat(job.getState() + " " + job.getAttempts() + " " + job.getOutcome()).isEqualTo("succeeded 1 passed");
    assertThat(driver.errorLinesWith(job.getJobId())).noneMatch(line -> line.contains(DISCARDED));
  }

  @Test
  void a_result_after_an_observed_cancellation_is_discarded_with_a_warning() {
    Job job = finishAfterGracePeriod(startAt(proxy.uri(), 6).put("blocking", true).put("stubborn", true), "passed");

    assertThat(job.getState() + " " + job.getAttemptsUsed()).isEqualTo("queued 0");
    awaitWarning(DISCARDED, job.getJobId());
  }

  @Test
  void an_error_after_the_grace_period_uses_no_attempt() {
    Job job = finishAfterGracePeriod(startAt(proxy.uri(), 6).put("blocking", true), "throw");

    assertThat(job.getState() + " " + job.getAttemptsUsed()).isEqualTo("queued 0");
  }

  @Test
  @DisplayName("`await_job` survives a server restart")
  void awaiting_outlasts_a_server_restart(@TempDir Path directory) {
    ServerProcess server = ServerProcess.start(directory);
    try (AgwpClient own = AgwpClient.builder(server.uri()).build()) {
      String jobId = own.enqueueJob(new EnqueueJobRequest().queue(queue)).getJobId();
      int before = warnings(UNREACHABLE);
      ObjectNode order = awaitOrder(server.uri(), jobId, 60);
      CompletableFuture<JsonNode> awaited = CompletableFuture.supplyAsync(() -> driver.ask(order), task -> new Thread(task).start());

      server.close();
      await().atMost(WITHIN).until(() -> awaited.isDone() || warnings(UNREACHABLE) > before);
      server = ServerProcess.startWith(directory, "--port", String.valueOf(server.uri().getPort()));
      own.cancelJob(jobId);

      assertThat(awaited.join().at("/body/state").asText()).as("%s", awaited.join()).isEqualTo("cancelled");
    } finally {
      server.close();
    }
  }

  @Test
  @DisplayName("`await_job` fails if the server is unreachable at the timeout or rejects the request")
  void awaiting_fails_if_the_server_is_unreachable_at_its_timeout_or_rejects_the_request() {
    String jobId = enqueue();
    assertThat(driver.ask(awaitOrder(proxy.uri(), "no-such-job", 60)).get("event").asText()).isEqualTo("invalid");

    proxy.faults(request -> Fault.PAGE_404);

    assertThat(driver.ask(awaitOrder(proxy.uri(), jobId, 4)).get("event").asText()).isEqualTo("invalid");
    assertThat(proxy.count("GET /v1/jobs/" + jobId)).as("requests").isBetween(2L, 6L);
  }

  private String logAfter(String outcome) {
    String jobId = client.enqueueJob(new EnqueueJobRequest().queue(queue).maxAttempts(1L)).getJobId();
    claimed(jobId, 1);
    driver.send(Driver.order("log").put("job_id", jobId).put("text", "working"));
    finish(jobId, outcome);
    reported(jobId);
    assertThat(client.getJob(jobId).getLastError().getReason()).isEqualTo("handler_failed");
    return new String(client.getJobLog(jobId).getData(), UTF_8);
  }

  private String enqueueWithTimeout() {
    return client.enqueueJob(new EnqueueJobRequest().queue(queue).timeoutSeconds(2).maxAttempts(1L)).getJobId();
  }

  private void assertKeptUntilReported(String jobId) {
    finish(jobId, "passed");
    reported(jobId);
    assertThat(client.getJob(jobId).getOutcome()).isEqualTo("passed");
  }

  private Job finishAfterGracePeriod(ObjectNode start, String outcome) {
    String jobId = client.enqueueJob(new EnqueueJobRequest().queue(queue).maxAttempts(1L)).getJobId();
    start(start);
    claimed(jobId, 1);
    driver.send(Driver.order("close"));
    // The grace period is 0, and a blocking handler cannot emit that it has ended.
    awaitMoreHeartbeats(jobId, 2);
    finish(jobId, outcome);
    driver.await("closed");
    return client.getJob(jobId);
  }

  private static ObjectNode awaitOrder(URI server, String jobId, int seconds) {
    return Driver.order("await_job").put("server", server.toString()).put("job_id", jobId).put("timeout_seconds", seconds);
  }

  /** Includes the warnings of the driver's earlier scenarios. */
  private int warnings(String text) {
    return driver.errorLinesWith(text).size();
  }

  private String awaitWarning(String text, String jobId) {
    return await(text).atMost(WITHIN)
        .until(() -> driver.errorLinesWith(text).stream().filter(line -> line.contains(jobId)).toList(), lines -> !lines.isEmpty()).get(0);
  }
}
