package dev.agwp.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.sdk.testing.FaultProxy.Fault;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

/** A worker that is closed twice, by itself, or by somebody who cannot wait. */
final class WorkerGraceTest extends WorkerOnServer {
  @Test
  void a_second_close_cuts_the_grace_time_short() {
    String jobId = enqueue(1).get(0);
    run(builder(60).grace(Duration.ofHours(1)).handler(this::workUntilFinish));
    await().until(() -> handled.contains(jobId));
    Thread patient = new Thread(worker::close);
    patient.setDaemon(true);
    patient.start();
    await().until(() -> !running.isAlive());

    worker.close(Duration.ZERO);

    assertThat(heard).containsExactly("released " + jobId);
    assertThat(producer.getJob(jobId).getState()).isEqualTo(JobState.QUEUED);
    await().until(() -> !patient.isAlive());
  }

  @Test
  void where_nothing_answers_it_asks_for_the_jobs_of_its_last_claim_as_long_as_one_call_may_take() {
    proxy.faults(request -> Fault.STALLED_BODY);
    try (AgwpClient hasty = AgwpClient.builder(proxy.uri()).requestTimeout(Duration.ofSeconds(2)).build()) {
      run(Worker.builder(hasty, "w1", List.of("q")).waitSeconds(60).handler(this::workUntilFinish));
      await().until(() -> seen(CLAIM).size() == 1);

      worker.close();

      assertThat(seen(CLAIM)).hasSize(2);
    }
  }

  @Test
  void a_job_that_it_is_given_as_it_asks_for_those_of_its_last_claim_is_handed_back_though_the_grace_time_ends_just_then() {
    List<String> jobIds = enqueue(2);
    CountDownLatch given = new CountDownLatch(1);
    // The report asks for a next job and is refused, when the worker claims no more.
    proxy.faults(request -> {
      if (request.line().contains("/complete")) {
        producer.cancelJob(jobIds.get(0));
        new Thread(worker::close).start();
        await().until(() -> !running.isAlive());
      }
      return Fault.PASS;
    });
    proxy.beforeAnswers(request -> {
      if (CLAIM.test(request) && seen(CLAIM).size() == 2) {
        given.countDown();
        awaitLatch(finish);
      }
    });
    run(builder(60).grace(Duration.ofHours(1)).handler(job -> Outcome.passed(null)));
    awaitLatch(given);

    worker.close(Duration.ZERO);

    finish.countDown();
    assertThat(heard).contains("released " + jobIds.get(1));
  }

  @Test
  void a_handler_that_outlasts_the_close_finds_its_claim_lost() {
    enqueue(1);
    CompletableFuture<ClaimedJob> held = new CompletableFuture<>();
    CompletableFuture<Outcome> atLast = new CompletableFuture<>();
    worker = builder(60).cleanupTimeout(Duration.ofMillis(100)).handler(job -> {
      held.complete(job);
      return atLast.join();
    });
    // run() fails, and an uncaught exception would fail whichever concurrent test is in Awaitility.
    new Thread(new FutureTask<Void>(worker::run, null)).start();
    ClaimedJob job = held.join();

    worker.close(Duration.ZERO);

    assertThat(job.isLost()).isTrue();
    atLast.complete(Outcome.passed(null));
  }

  @Test
  void whoever_closes_it_too_waits_for_its_handlers() throws InterruptedException {
    String jobId = enqueue(1).get(0);
    run(builder(60).grace(Duration.ofHours(1)).handler(this::workUntilFinish));
    await().until(() -> handled.contains(jobId));
    List<Thread> closers = List.of(new Thread(worker::close), new Thread(worker::close));
    try {
      for (Thread closer : closers) {
        closer.start();
        await().until(() -> !running.isAlive() && closer.getState().name().endsWith("WAITING"));
      }
    } finally {
      finish.countDown();
    }

    closers.get(1).join();

    assertThat(producer.getJob(jobId).getState()).isEqualTo(JobState.SUCCEEDED);
  }

  @Test
  void a_handler_that_closes_its_worker_has_its_outcome_reported() {
    List<String> jobIds = enqueue(2);
    run(builder(60).grace(Duration.ofSeconds(15)).handler(job -> {
      worker.close();
      return Outcome.passed(null);
    }));
    await().until(() -> !running.isAlive());

    worker.close();

    assertThat(jobIds).map(jobId -> producer.getJob(jobId).getState()).containsExactly(JobState.SUCCEEDED, JobState.QUEUED);
  }

  @Test
  void closed_by_an_interrupted_thread_it_hands_its_claims_back_and_fails_none() {
    String jobId = enqueue(1).get(0);
    run(builder(60).grace(Duration.ofHours(1)).handler(this::workUntilFinish));
    await().until(() -> handled.contains(jobId));

    Thread.currentThread().interrupt();
    worker.close();

    assertThat(Thread.interrupted()).isTrue();
    assertThat(awaitState(jobId, JobState.QUEUED).getLastError()).isNull();
  }
}
