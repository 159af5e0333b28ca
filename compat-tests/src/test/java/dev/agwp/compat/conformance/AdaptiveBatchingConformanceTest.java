package dev.agwp.compat.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.compat.Driver;
import dev.agwp.sdk.JobState;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.testing.FaultProxy.Fault;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Thorough;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Workers with default options. On a busy machine even an empty handler can be slow, so a scenario adds jobs until its worker has batched. */
@ParameterizedClass
@MethodSource("languages")
@Execution(ExecutionMode.CONCURRENT)
@CiTier
public final class AdaptiveBatchingConformanceTest extends DrivenWorker {
  private static final int WARM_UP_JOBS = 40;
  private static final int LARGE_BACKLOG = 1_000;
  private static final ConditionFactory SOON = await().atMost(WITHIN).pollInSameThread();
  private static final ConditionFactory IN_SOME_ROUND = await().atMost(Duration.ofMinutes(3)).pollInSameThread();

  private final List<String> enqueued = new ArrayList<>();

  /** The jobs that follow the quick ones: one that blocks the only slot, an ordinary one, and several with a single attempt. */
  private record Blockade(String held, String ahead, List<String> singleAttempt) {}

  AdaptiveBatchingConformanceTest(String language) {
    super(language);
  }

  @Test
  @DisplayName("A worker that is killed after it has claimed ahead loses no unstarted job")
  void a_killed_worker_loses_no_unstarted_job() {
    startQuick(4, 1);
    Blockade blockade = blockWithJobAhead();

    driver.kill();
    assertThat(client.getJob(blockade.ahead()).getState()).isEqualTo(JobState.CLAIMED);
    assertThat(jobsOf("claimed")).doesNotContain(blockade.ahead()).doesNotContainAnyElementsOf(blockade.singleAttempt());
    assertThat(blockade.singleAttempt()).extracting(client::getJob).extracting(Job::getAttempts).containsOnly(0L);
    proxy.faults(request -> Fault.PASS);
    driver = Driver.of(language);
    startQuick(60, 2);

    awaitStart(blockade.held());
    finish(blockade.held(), "passed");
    awaitAllSucceeded();
    assertThat(jobsOf("claimed")).contains(blockade.ahead()).containsAll(blockade.singleAttempt());
  }

  @Test
  @Thorough
  void a_job_that_waits_behind_a_stuck_handler_is_released_without_using_an_attempt() {
    startQuick(60, 1);
    Blockade blockade = blockWithJobAhead();

    proxy.faults(request -> Fault.PASS);

    SOON.until(() -> JobState.QUEUED.equals(client.getJob(blockade.ahead()).getState()));
    driver.await("released", event -> event.get("job_id").asText().equals(blockade.ahead()));
    assertThat(client.getJob(blockade.ahead()).getAttemptsUsed()).isZero();
    assertThat(jobsOf("claimed")).doesNotContain(blockade.ahead());
    finish(blockade.held(), "passed");
    awaitAllSucceeded();
    assertThat(client.getJob(blockade.ahead()).getAttemptsUsed()).isEqualTo(1);
  }

  @Test
  @Thorough
  @DisplayName("Quick jobs need few requests, and one request can report more than 100 results")
  void quick_jobs_are_claimed_and_reported_in_large_batches() {
    // Results accumulate while requests are in flight.
    proxy.beforeAnswers(request -> {
      if (request.line().contains("/complete ")) {
        await().pollDelay(Duration.ofMillis(200)).until(() -> true);
      }
    });
    startQuick(60, 16);

    IN_SOME_ROUND.until(() -> {
      int requestsBefore = proxy.seen().size();
      enqueued.addAll(enqueue(LARGE_BACKLOG));
      enqueued.addAll(enqueue(LARGE_BACKLOG));
      awaitAllSucceeded();
      return proxy.seen().size() - requestsBefore < 2 * LARGE_BACKLOG / 10
          && jsonBodies(COMPLETE_MANY).stream().anyMatch(body -> body.get("completions").size() > 100);
    });

    SOON.until(() -> jobsOf("reported").size() >= enqueued.size());
    assertThat(jobsOf("claimed").stream().sorted().toList()).isEqualTo(enqueued.stream().sorted().toList());
    assertThat(jobsOf("reported").stream().sorted().toList()).isEqualTo(enqueued.stream().sorted().toList());
    assertThat(jsonBodies(COMPLETE_MANY)).allMatch(body -> body.path("omit_jobs").asBoolean());
  }

  @Test
  @Thorough
  void slow_handlers_claim_nothing_ahead() {
    int slots = 4;
    List<String> jobs = enqueueInOrder(5 * slots);
    start(60, slots);

    for (int first = 0; first < jobs.size(); first += slots) {
      List<String> running = jobs.subList(first, first + slots);
      runSlowly(running);
      assertThat(client.getQueue(queue).getDepth().getQueued()).isEqualTo(jobs.size() - first - slots);
      running.forEach(jobId -> finish(jobId, "passed"));
    }

    jobs.forEach(this::reported);
    assertThat(jsonBodies("/claim ")).noneMatch(AdaptiveBatchingConformanceTest::claimsAhead);
    assertThat(String.join("", bodies("/complete ")).split("\"claim_next\"", -1)).hasSize(jobs.size() + 1);
  }

  @Test
  @Thorough
  void the_result_of_a_last_attempt_keeps_its_slot() {
    startQuick(6, 1);

    IN_SOME_ROUND.until(() -> {
      int claimsBefore = bodies("/claim ").size();
      CompletableFuture<Fault> acknowledged = new CompletableFuture<>();
      List<String> jobs = enqueueBehindQuickJobs(Stream.of(held().maxAttempts(1L), new EnqueueJobRequest()));
      String last = jobs.get(0);
      proxy.faults(request -> request.line().contains("/complete ") && (request.line() + request.body()).contains(last) ? acknowledged.join()
          : Fault.PASS);
      try {
        awaitStart(last);
        finish(last, "passed");
        awaitMoreHeartbeats(last, 2);
        assertThat(jobsOf("claimed")).doesNotContain(jobs.get(1));
      } finally {
        acknowledged.complete(Fault.PASS);
      }
      boolean hasBatched = jsonBodies("/claim ").stream().skip(claimsBefore).anyMatch(AdaptiveBatchingConformanceTest::claimsAhead);
      awaitAllSucceeded();
      return hasBatched;
    });
  }

  private void startQuick(int leaseSeconds, int concurrency) {
    start(startAt(proxy.uri(), leaseSeconds).put("concurrency", concurrency).put("quick", true));
  }

  /** Returns when a handler is blocked and the next job is claimed. That job stays claimed, because the proxy drops its release. */
  private Blockade blockWithJobAhead() {
    return IN_SOME_ROUND.until(() -> {
      List<String> jobs = enqueueBehindQuickJobs(Stream.concat(Stream.of(held(), new EnqueueJobRequest()),
          Stream.generate(() -> new EnqueueJobRequest().maxAttempts(1L)).limit(10)));
      Blockade blockade = new Blockade(jobs.get(0), jobs.get(1), jobs.subList(2, jobs.size()));
      proxy.faults(request -> request.line().contains(blockade.ahead() + "/release ") ? Fault.DROP_REQUEST : Fault.PASS);
      awaitStart(blockade.held());
      if (JobState.CLAIMED.equals(client.getJob(blockade.ahead()).getState())) {
        return List.of(blockade);
      }
      proxy.faults(request -> Fault.PASS);
      finish(blockade.held(), "passed");
      awaitAllSucceeded();
      return List.<Blockade>of();
    }, found -> !found.isEmpty()).get(0);
  }

  /** Returns the IDs of the given jobs. */
  private List<String> enqueueBehindQuickJobs(Stream<EnqueueJobRequest> following) {
    List<String> jobs = enqueueInOrder(Stream.concat(Stream.generate(EnqueueJobRequest::new).limit(WARM_UP_JOBS), following).toList());
    enqueued.addAll(jobs);
    return jobs.subList(WARM_UP_JOBS, jobs.size());
  }

  private static EnqueueJobRequest held() {
    return new EnqueueJobRequest().payload(Map.of("hold", true));
  }

  private static boolean claimsAhead(JsonNode claim) {
    return claim.has("max_jobs_ahead");
  }

  private void awaitStart(String jobId) {
    driver.await("claimed", event -> event.get("job_id").asText().equals(jobId));
  }

  private void awaitAllSucceeded() {
    await().atMost(Duration.ofMinutes(2)).pollInSameThread().failFast("a job is dead", () -> client.getQueue(queue).getDepth().getDead() > 0)
        .until(() -> client.getQueue(queue).getDepth().getSucceeded() == enqueued.size());
  }
}
