package dev.agwp.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.testing.FaultProxy.Fault;
import dev.agwp.sdk.testing.FaultProxy.Seen;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Large batches. AdaptiveBatchingConformanceTest has the scenarios that all SDKs share. */
final class WorkerBatchingTest extends WorkerOnServer {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final int JOBS = 400;

  @Test
  void quick_handlers_are_claimed_for_in_batches_and_run_each_job_once() {
    List<String> jobs = enqueueBatch(JOBS, new EnqueueJobRequest());

    run(builder(60).handler(this::pass));

    assertAllSucceededInOneAttempt(jobs);
    assertThat(seen(CLAIM)).anyMatch(claim -> size(claim) > 10);
  }

  @Test
  void quick_failures_are_batched_and_a_batch_whose_response_was_lost_is_not_sent_twice() {
    List<String> jobs = enqueueBatch(JOBS, new EnqueueJobRequest());
    AtomicBoolean hasDropped = new AtomicBoolean();
    proxy.faults(request -> request.line().contains("/v1/jobs/fail ") && !hasDropped.getAndSet(true) ? Fault.DROP_ANSWER : Fault.PASS);

    run(builder(60).handler(job -> Outcome.giveUp("broken", null)));

    await().atMost(PATIENCE).until(() -> producer.getQueue(queue).getDepth().getDead() == JOBS);
    worker.close();
    assertThat(hasDropped).isTrue();
    assertThat(whyLost).isEmpty();
    List<Seen> failures = seen(request -> request.line().contains("/fail "));
    assertThat(jobs).allSatisfy(jobId -> assertThat(failures).filteredOn(request -> (request.line() + request.body()).contains(jobId)).hasSize(1));
  }

  @Test
  void at_most_100_reports_of_a_batch_claim_a_next_job() {
    int slots = 250;
    List<String> jobs = enqueueBatch(slots, new EnqueueJobRequest());
    proxy.beforeAnswers(request -> {
      if (!CLAIM.test(request)) {
        await().atMost(PATIENCE).until(() -> seen(CLAIM.negate()).stream().mapToInt(WorkerBatchingTest::size).sum() >= slots);
      }
    });
    run(builder(60).concurrency(slots).maxPendingReports(0).handler(this::workUntilFinish));
    await().atMost(PATIENCE).until(() -> handled.size() == slots);

    finish.countDown();

    assertAllSucceededInOneAttempt(jobs);
    assertThat(seen(CLAIM.negate())).allMatch(report -> size(report) <= 100);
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
  void adaptive_batching_unsets_fixed_sizes() {
    List<String> jobs = enqueueBatch(1, new EnqueueJobRequest());

    run(builder(60).prefetch(10).adaptiveBatching().handler(this::pass));

    assertAllSucceededInOneAttempt(jobs);
    assertThat(size(seen(CLAIM).get(0))).isEqualTo(1);
  }

  @Test
  void pause_releases_the_jobs_that_were_claimed_ahead() {
    List<String> jobs = enqueueBatch(JOBS, new EnqueueJobRequest());
    int pauseAt = 100;
    run(builder(60).handler(job -> {
      if (handled.size() == pauseAt - 1) {
        worker.pause();
      }
      return pass(job);
    }));

    await().atMost(PATIENCE).until(() -> handled.size() >= pauseAt && producer.getQueue(queue).getDepth().getClaimed() == 0);

    // A claim request in flight may still fill the slot.
    assertThat(handled).hasSizeBetween(pauseAt, pauseAt + 1);
    worker.resume();
    assertAllSucceededInOneAttempt(jobs);
  }

  @Test
  void close_releases_waiting_jobs_and_those_of_an_aborted_claim_concurrently() {
    enqueueBatch(4, new EnqueueJobRequest());
    CountDownLatch releases = new CountDownLatch(8);
    proxy.faults(request -> {
      if (CLAIM.test(request) && seen(CLAIM).size() == 2) {
        enqueueBatch(4, new EnqueueJobRequest());
      } else if (request.line().contains("/release ")) {
        releases.countDown();
        awaitLatch(releases);
      }
      return Fault.PASS;
    });
    CountDownLatch secondClaim = new CountDownLatch(1);
    proxy.beforeAnswers(request -> {
      if (CLAIM.test(request) && seen(CLAIM).size() == 2) {
        secondClaim.countDown();
        awaitLatch(releases);
      }
    });
    run(builder(60).prefetch(10).handler(this::workUntilFinish));
    awaitLatch(secondClaim);
    await().until(() -> handled.size() == 1);

    worker.close();

    assertThat(heard).hasSize(8).allMatch(event -> event.startsWith("released "));
    assertThat(seen(request -> request.line().contains("/release "))).hasSize(8);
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
      return Math.max(1, body.path("max_jobs").asInt() + body.path("max_jobs_ahead").asInt() + body.path("completions").size());
    } catch (JsonProcessingException malformed) {
      throw new IllegalStateException(malformed);
    }
  }
}
