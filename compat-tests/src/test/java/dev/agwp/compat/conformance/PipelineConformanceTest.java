package dev.agwp.compat.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.compat.Driver;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.JobState;
import dev.agwp.sdk.model.ClaimJobRequest;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.testing.FaultProxy.Fault;
import dev.agwp.sdk.testing.ServerProcess;
import dev.agwp.testing.Thorough;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** The options prefetch and max_pending_reports in every language. Each worker has a concurrency of 1. */
@ParameterizedClass
@MethodSource("languages")
@Execution(ExecutionMode.CONCURRENT)
@Thorough
public final class PipelineConformanceTest extends DrivenWorker {
  /** What the proxy does with the completions that it has been holding. */
  private final CompletableFuture<Fault> heldCompletions = new CompletableFuture<>();

  PipelineConformanceTest(String language) {
    super(language);
  }

  @AfterEach
  void releaseCompletions() {
    heldCompletions.complete(Fault.PASS);
  }

  @Test
  @DisplayName("Queued reports keep their leases, and occupy no slot until the report queue is full")
  void a_slot_is_free_until_the_report_queue_is_full_and_queued_reports_keep_their_leases() {
    List<String> jobs = enqueueInOrder(4);
    queueReports(4, jobs.subList(0, 2));
    claimed(jobs.get(2), 1);
    finish(jobs.get(2), "passed");

    // Four heartbeats span more than one lease.
    awaitMoreHeartbeats(jobs.get(0), 4);
    assertThat(client.getJob(jobs.get(3)).getAttempts()).isZero();
    heldCompletions.complete(Fault.PASS);

    jobs.subList(0, 3).forEach(this::reported);
    finishAndAwait(jobs.subList(3, 4));
    assertSucceededOnce(jobs);
  }

  @Test
  void the_listener_learns_of_a_rejected_report_and_the_others_are_stored() {
    List<String> jobs = enqueueInOrder(3);
    queueReports(60, jobs);
    client.cancelJob(jobs.get(1));

    heldCompletions.complete(Fault.PASS);

    driver.await("lost", event -> event.get("job_id").asText().equals(jobs.get(1)));
    List.of(jobs.get(0), jobs.get(2)).forEach(this::reported);
    assertThat(client.getJob(jobs.get(1)).getState()).isEqualTo(JobState.CANCELLED);
  }

  @Test
  void shutdown_flushes_queued_reports_even_without_a_grace_period() {
    List<String> jobs = enqueueInOrder(2);
    queueReports(4, jobs);
    await().atMost(WITHIN).until(() -> bodies("/complete ").toString().contains(jobs.get(1)) || proxy.count(jobs.get(1) + "/complete ") > 0);

    driver.send(Driver.order("close"));
    awaitMoreHeartbeats(jobs.get(1), 2);
    assertThat(driver.told("closed")).isFalse();
    heldCompletions.complete(Fault.PASS);

    driver.await("closed");
    assertSucceededOnce(jobs);
    jobs.forEach(this::reported);
  }

  @Test
  @DisplayName("Another worker reruns the jobs whose reports were queued in a killed worker")
  void the_queued_reports_of_a_killed_worker_are_redone_by_another() {
    List<String> jobs = enqueueInOrder(2);
    queueReports(4, jobs);

    driver.kill();
    heldCompletions.complete(Fault.DROP_REQUEST);
    proxy.faults(request -> Fault.PASS);
    driver = Driver.of(language);
    start(startAt(proxy.uri(), 60).put("max_pending_reports", 2).put("concurrency", 2));

    jobs.forEach(jobId -> claimed(jobId, 2));
    jobs.forEach(jobId -> finish(jobId, "failed"));
    jobs.forEach(this::reported);
    assertThat(jobs).extracting(client::getJob).extracting(job -> job.getAttempts() + " " + job.getOutcome()).containsOnly("2 failed");
  }

  @Test
  void the_queued_reports_of_a_worker_that_was_paused_past_its_leases_are_rejected() {
    List<String> jobs = enqueueInOrder(2);
    queueReports(4, jobs);
    List<Job> successors = pauseUntilOthersHold(2);

    heldCompletions.complete(Fault.PASS);
    driver.signal("CONT");

    jobs.forEach(jobId -> driver.await("lost", event -> event.get("job_id").asText().equals(jobId)));
    assertThat(driver.told("reported")).isFalse();
    assertStillHeld(successors);
  }

  @Test
  void queued_reports_outlast_a_server_restart(@TempDir Path directory) {
    ServerProcess server = ServerProcess.start(directory);
    try (AgwpClient own = AgwpClient.builder(server.uri()).build()) {
      List<String> jobs = IntStream.range(0, 3).mapToObj(i -> own.enqueueJob(request(-i)).getJobId()).toList();
      start(startAt(server.uri(), 120).put("max_pending_reports", 3).put("prefetch", 2));
      claimed(jobs.get(0), 1);

      server.close();
      for (String jobId : jobs) {
        claimed(jobId, 1);
        finish(jobId, "passed");
      }
      server = ServerProcess.startWith(directory, "--port", String.valueOf(server.uri().getPort()));

      jobs.forEach(this::reported);
      assertThat(jobs).extracting(own::getJob).extracting(job -> job.getAttempts() + " " + job.getOutcome()).containsOnly("1 passed");
      driver.reset();
    } finally {
      server.close();
    }
  }

  @Test
  void one_request_claims_more_than_100_jobs() {
    enqueue(150);

    start(startAt(proxy.uri(), 60).put("prefetch", 149));

    await().atMost(WITHIN).until(() -> client.getQueue(queue).getDepth().getClaimed() == 150);
    assertThat(claimSizes()).containsExactly("1+149");
  }

  @Test
  @DisplayName("Prefetched jobs keep their leases, start in order and are released on shutdown")
  void prefetched_jobs_keep_their_leases_start_in_order_and_are_released_on_shutdown() {
    List<String> jobs = enqueueInOrder(4);
    start(startAt(proxy.uri(), 4).put("prefetch", 2).put("grace_seconds", 30));
    claimed(jobs.get(0), 1);
    awaitHeartbeats(jobs.get(2), 4);
    assertThat(jobsOf("claimed")).containsExactly(jobs.get(0));
    assertThat(client.getJob(jobs.get(3)).getAttempts()).isZero();

    finish(jobs.get(0), "passed");
    claimed(jobs.get(1), 1);
    awaitHeartbeats(jobs.get(3), 1);
    driver.send(Driver.order("close"));

    // Other workers get the prefetched jobs without waiting for the grace period.
    jobs.subList(2, 4).forEach(jobId -> driver.await("released", event -> event.get("job_id").asText().equals(jobId)));
    finish(jobs.get(1), "passed");
    driver.await("closed");
    assertSucceededOnce(jobs.subList(0, 2));
    assertThat(jobsOf("claimed")).isEqualTo(jobs.subList(0, 2));
    assertThat(jobs.subList(2, 4)).extracting(client::getJob).extracting(job -> job.getState() + " " + job.getAttemptsUsed())
        .containsOnly("queued 0");
  }

  @Test
  void a_prefetched_job_never_starts_after_its_cancellation() {
    List<String> jobs = enqueueInOrder(3);
    start(startAt(proxy.uri(), 4).put("prefetch", 2));
    claimed(jobs.get(0), 1);
    client.cancelJob(jobs.get(1));
    awaitMoreHeartbeats(jobs.get(2), 3);

    finish(jobs.get(0), "passed");

    finishAndAwait(jobs.subList(2, 3));
    driver.await("lost", event -> event.get("job_id").asText().equals(jobs.get(1)));
    assertThat(jobsOf("claimed")).containsExactly(jobs.get(0), jobs.get(2));
  }

  @Test
  @DisplayName("A job with a timeout is not prefetched, and the worker then waits for a free slot")
  void a_job_with_a_timeout_is_not_prefetched() {
    List<String> jobs = enqueueInOrder(
        List.of(new EnqueueJobRequest(), new EnqueueJobRequest(), new EnqueueJobRequest().timeoutSeconds(600), new EnqueueJobRequest()));
    start(startAt(proxy.uri(), 4).put("prefetch", 3));
    claimed(jobs.get(0), 1);

    await().atMost(WITHIN).until(() -> proxy.count("/claim ") >= 2);
    awaitMoreHeartbeats(jobs.get(1), 2);

    assertThat(claimSizes()).containsExactly("1+3", "+2");
    assertThat(jobs).extracting(client::getJob).extracting(Job::getAttempts).containsExactly(1L, 1L, 0L, 0L);
    jobs.forEach(jobId -> finishAndAwait(List.of(jobId)));
  }

  @Test
  @DisplayName("The result of a last attempt keeps its slot although the report queue has room")
  void the_result_of_a_last_attempt_does_not_join_the_report_queue() {
    List<String> jobs = enqueueInOrder(List.of(new EnqueueJobRequest().maxAttempts(1L), new EnqueueJobRequest()));
    queueReports(4, 2, jobs.subList(0, 1));

    await().atMost(WITHIN).until(() -> proxy.count("/complete ") > 0);
    awaitMoreHeartbeats(jobs.get(0), 2);
    assertThat(client.getJob(jobs.get(1)).getAttempts()).isZero();
    heldCompletions.complete(Fault.PASS);

    finishAndAwait(jobs.subList(1, 2));
    assertSucceededOnce(jobs);
  }

  @Test
  void a_prefetched_job_never_starts_after_a_pause_that_outlasted_its_lease() {
    List<String> jobs = enqueueInOrder(2);
    start(startAt(proxy.uri(), 4).put("prefetch", 1).put("max_pending_reports", 1));
    claimed(jobs.get(0), 1);
    // A worker counts the first lease from the claim's response, so by its clock that lease ends later than on the server. A renewed one does not.
    awaitHeartbeats(jobs.get(1), 2);
    List<Job> successors = pauseUntilOthersHold(2);
    // The slot becomes free before any heartbeat can report the loss.
    proxy.faults(request -> request.line().contains("/heartbeat ") ? heldCompletions.join() : Fault.PASS);
    finish(jobs.get(0), "passed");

    driver.signal("CONT");

    driver.await("lost", event -> event.get("job_id").asText().equals(jobs.get(1)));
    assertThat(jobsOf("claimed")).containsExactly(jobs.get(0));
    assertStillHeld(successors);
  }

  /** Starts a worker with room for as many reports as there are jobs, and finishes the jobs while the proxy holds their completions. */
  private void queueReports(int leaseSeconds, List<String> jobs) {
    queueReports(leaseSeconds, jobs.size(), jobs);
  }

  private void queueReports(int leaseSeconds, int maxPendingReports, List<String> jobs) {
    proxy.faults(request -> request.line().contains("/complete ") ? heldCompletions.join() : Fault.PASS);
    start(startAt(proxy.uri(), leaseSeconds).put("max_pending_reports", maxPendingReports));
    for (String jobId : jobs) {
      claimed(jobId, 1);
      finish(jobId, "passed");
    }
  }

  /** Suspends the worker, and claims its jobs under its own label when their leases have expired. */
  private List<Job> pauseUntilOthersHold(int jobs) {
    driver.signal("STOP");
    List<Job> claimed = new ArrayList<>();
    await().atMost(WITHIN).pollInSameThread().until(() -> {
      claimed.addAll(client.claimJob(new ClaimJobRequest().queues(List.of(queue)).worker(LABEL).waitSeconds(5).leaseSeconds(600).maxJobs(jobs)));
      return claimed.size() == jobs;
    });
    return claimed;
  }

  private void assertStillHeld(List<Job> claims) {
    assertThat(claims).allSatisfy(claim -> {
      assertThat(client.getJob(claim.getJobId()).getState()).isEqualTo(JobState.CLAIMED);
      assertThat(client.getJob(claim.getJobId()).getAttempts()).isEqualTo(claim.getAttempts());
    });
  }

  private void assertSucceededOnce(List<String> jobs) {
    assertThat(jobs).extracting(client::getJob).extracting(job -> job.getAttempts() + " " + job.getOutcome()).containsOnly("1 passed");
    assertThat(driver.told("lost")).isFalse();
  }

  private EnqueueJobRequest request(int priority) {
    return new EnqueueJobRequest().queue(queue).priority(priority);
  }

  /** Each claim's max_jobs and max_jobs_ahead, joined by a plus sign. */
  private List<String> claimSizes() {
    return jsonBodies("/claim ").stream().map(claim -> claim.path("max_jobs").asText() + "+" + claim.path("max_jobs_ahead").asText()).toList();
  }
}
