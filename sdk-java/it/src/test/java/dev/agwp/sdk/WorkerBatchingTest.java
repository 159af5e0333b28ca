package dev.agwp.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.testing.FaultProxy.Fault;
import dev.agwp.sdk.testing.FaultProxy.Seen;
import dev.agwp.testing.Thorough;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Adaptive batching, and batches of more than 100 jobs. */
final class WorkerBatchingTest extends WorkerOnServer {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final int JOBS = 400;

  @Test
  void quick_handlers_are_claimed_for_in_batches_and_run_each_job_once() {
    List<String> jobs = enqueueBatch(JOBS, new EnqueueJobRequest());

    run(builder(60).adaptiveBatching().handler(this::pass));

    assertAllSucceededInOneAttempt(jobs);
    assertThat(seen(CLAIM)).anyMatch(claim -> size(claim) > 10);
  }

  @Test
  void slow_handlers_claim_no_job_ahead() {
    List<String> jobs = enqueueBatch(4, new EnqueueJobRequest());

    run(builder(60).adaptiveBatching().handler(job -> {
      Thread.sleep(200);
      return pass(job);
    }));

    assertAllSucceededInOneAttempt(jobs);
    assertThat(seen(CLAIM)).allMatch(claim -> size(claim) == 1);
  }

  @Test
  void jobs_behind_a_blocked_handler_are_released_without_using_an_attempt() {
    List<String> jobs = enqueueBatch(JOBS, new EnqueueJobRequest().timeoutSeconds(60).maxAttempts(1L));
    AtomicBoolean hasBlocked = new AtomicBoolean();

    run(builder(60).adaptiveBatching().handler(job -> {
      // Blocks once the job after this one is claimed too.
      boolean blocks = handled.size() > 20 && !hasBlocked.get() && isClaimed(jobs.get(jobs.indexOf(job.id()) + 1));
      hasBlocked.compareAndSet(false, blocks);
      return blocks ? workUntilFinish(job) : pass(job);
    }));

    await().atMost(PATIENCE).until(() -> heard.stream().anyMatch(event -> event.startsWith("released")));
    await().atMost(PATIENCE).until(() -> jobs.stream().filter(this::isClaimed).count() == 1);
    finish.countDown();
    assertAllSucceededInOneAttempt(jobs);
  }

  @Test
  @Thorough
  void burst_of_jobs_with_short_timeouts_is_released_before_any_times_out() throws InterruptedException {
    List<String> jobs = new ArrayList<>(enqueueBatch(1_000, new EnqueueJobRequest()));
    String blocking = enqueue(new EnqueueJobRequest());
    jobs.add(blocking);
    jobs.addAll(enqueueBatch(1_000, new EnqueueJobRequest().timeoutSeconds(3).maxAttempts(1L)));

    run(Worker.builder(producer, "w1", List.of(queue)).adaptiveBatching()
        .handler(job -> job.id().equals(blocking) ? workUntilFinish(job) : pass(job)));

    await().atMost(PATIENCE).until(() -> handled.contains(blocking));
    Thread.sleep(4_000);
    assertThat(producer.getJob(jobs.get(1_001)).getAttempts()).as("claimed ahead").isPositive();
    finish.countDown();
    assertAllSucceededInOneAttempt(jobs);
  }

  @Test
  void one_claim_and_one_report_can_exceed_100_jobs() {
    List<String> jobs = enqueueBatch(JOBS, new EnqueueJobRequest());

    runWithDelayedReports();

    assertAllSucceededInOneAttempt(jobs);
    assertThat(size(seen(CLAIM).get(0))).isEqualTo(JOBS + 1);
    assertThat(seen(CLAIM.negate())).anyMatch(report -> size(report) > 100);
  }

  @Test
  void batch_of_reports_is_split_after_413() {
    List<String> jobs = enqueueBatch(JOBS, new EnqueueJobRequest());
    proxy.faults(request -> !CLAIM.test(request) && size(request) > 50 ? Fault.ANSWER_413 : Fault.PASS);

    runWithDelayedReports();

    assertAllSucceededInOneAttempt(jobs);
    assertThat(seen(CLAIM.negate())).anyMatch(report -> size(report) > 100).hasSizeLessThan(JOBS / 4);
  }

  @Test
  void adaptive_batching_cannot_be_combined_with_fixed_sizes() {
    assertThatIllegalArgumentException().isThrownBy(() -> builder(60).adaptiveBatching().prefetch(1).handler(this::pass))
        .withMessageContaining("adaptiveBatching replaces prefetch");
  }

  /** No report is acknowledged until every handler has run, so that the reports accumulate. */
  private void runWithDelayedReports() {
    proxy.beforeAnswers(request -> {
      if (!CLAIM.test(request)) {
        await().atMost(PATIENCE).until(() -> handled.size() == JOBS);
      }
    });
    run(builder(60).prefetch(JOBS).maxPendingReports(JOBS).handler(job -> {
      // Handlers start when every job is claimed, so that the reports arrive together.
      if (handled.isEmpty()) {
        await().atMost(PATIENCE).until(() -> producer.getQueue(queue).getDepth().getClaimed() == JOBS);
      }
      return pass(job);
    }));
  }

  private Outcome pass(ClaimedJob job) {
    handled.add(job.id());
    return Outcome.passed(null);
  }

  private boolean isClaimed(String jobId) {
    return "claimed".equals(producer.getJob(jobId).getState());
  }

  private List<String> enqueueBatch(int count, EnqueueJobRequest request) {
    return producer.enqueueJobs(Collections.nCopies(count, request.queue(queue))).stream().map(Job::getJobId).toList();
  }

  private void assertAllSucceededInOneAttempt(List<String> jobs) {
    await().atMost(PATIENCE).until(() -> producer.getQueue(queue).getDepth().getSucceeded() == jobs.size());
    assertThat(handled).containsExactlyInAnyOrderElementsOf(jobs);
    assertThat(jobs).allSatisfy(jobId -> assertThat(producer.getJob(jobId).getAttemptsUsed()).isEqualTo(1));
  }

  /** The number of jobs that a request claims or completes. */
  private static int size(Seen request) {
    try {
      JsonNode body = JSON.readTree(request.body());
      return body.path("max_jobs").asInt(Math.max(1, body.path("completions").size()));
    } catch (JsonProcessingException malformed) {
      throw new IllegalStateException(malformed);
    }
  }
}
