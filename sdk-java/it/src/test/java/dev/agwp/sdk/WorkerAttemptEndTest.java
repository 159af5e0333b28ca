package dev.agwp.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.model.UpdateQueueRequest;
import dev.agwp.sdk.testing.FaultProxy.Fault;
import dev.agwp.sdk.testing.JobLogs;
import dev.agwp.testing.CiTier;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Attempts that end without a report: by a timeout, a postponement or a cancellation. */
@Execution(ExecutionMode.CONCURRENT)
final class WorkerAttemptEndTest extends WorkerOnServer {
  @Test
  void timeout_interrupts_the_handler_and_reports_nothing() {
    String jobId = enqueue(new EnqueueJobRequest().timeoutSeconds(2).maxAttempts(1L));

    run(builder(3600).handler(job -> {
      job.log().print("hanging");
      return workUntilFinish(job);
    }));

    await().until(() -> heard.contains("lost " + jobId));
    assertThat(whyLost).containsExactly("it exceeded its timeout of 2 s");
    assertThat(awaitState(jobId, JobState.DEAD).getLastError().getReason()).isEqualTo("timeout");
    assertThat(JobLogs.read(producer, jobId, 1)).isEqualTo("hanging");
    assertThat(proxy.seen()).allMatch(CLAIM.or(request -> request.line().contains("/log ")));
  }

  @Test
  @CiTier
  void stalled_log_upload_does_not_turn_an_outcome_into_a_timeout() {
    enqueue(new EnqueueJobRequest().timeoutSeconds(4));
    proxy.faults(request -> request.line().contains("/log ") ? Fault.STALLED_BODY : Fault.PASS);
    worker = builder(60).handler(job -> {
      job.log().print("done");
      return Outcome.passed(null);
    });

    assertThat(worker.runOne()).isEqualTo(Outcome.passed(null));
  }

  @Test
  void postponed_job_waits_and_uses_no_attempt() {
    String jobId = enqueue(new EnqueueJobRequest().maxAttempts(1L));

    run(builder(60).handler(job -> job.id().equals(jobId) ? Outcome.postpone(Duration.ofHours(1)) : Outcome.passed(null)));

    await().until(() -> heard.contains("released " + jobId));
    awaitState(enqueue(1).get(0), JobState.SUCCEEDED);
    assertThat(producer.getJob(jobId)).returns(JobState.QUEUED, Job::getState).returns(1L, Job::getAttempts).returns(0L, Job::getAttemptsUsed);
  }

  @Test
  void postponement_is_rounded_up_and_limited_to_30_days() {
    assertThat(Outcome.postpone(Duration.ofMillis(1))).isEqualTo(Outcome.postpone(Duration.ofSeconds(1))).hasToString("Outcome[postpone 1 s]")
        .isNotEqualTo(Outcome.postpone(Duration.ZERO));
    assertThatIllegalArgumentException().isThrownBy(() -> Outcome.postpone(Duration.ofDays(31)));
    assertThatIllegalArgumentException().isThrownBy(() -> Outcome.postpone(Duration.ofSeconds(-1)));
  }

  @Test
  void cancelled_job_frees_its_concurrency_key_after_the_handler_returns() {
    String jobId = enqueue(new EnqueueJobRequest().concurrencyKey("deploy"));
    producer.updateQueue(producer.getJob(jobId).getQueue(), new UpdateQueueRequest().keepKeyAfterCancel(true));
    CountDownLatch interrupted = new CountDownLatch(1);
    run(builder(3).handler(job -> {
      try {
        return workUntilFinish(job);
      } finally {
        interrupted.countDown();
        finish.await();
      }
    }));
    await().until(() -> !handled.isEmpty());

    producer.cancelJob(jobId);
    awaitLatch(interrupted);
    assertThat(proxy.count("/release")).isZero();
    finish.countDown();

    await().until(() -> heard.contains("lost " + jobId));
    assertThat(proxy.count(jobId + "/release")).isOne();
  }

  @Test
  void cancellation_that_the_report_detects_frees_the_key_and_only_if_there_is_one() {
    String withKey = enqueue(new EnqueueJobRequest().concurrencyKey("deploy"));
    String withoutKey = enqueue(new EnqueueJobRequest());

    run(builder(3600).handler(job -> {
      producer.cancelJob(job.id());
      return Outcome.passed(null);
    }));

    await().until(() -> heard.size() == 2);
    assertThat(proxy.count(withKey + "/release")).isOne();
    assertThat(proxy.count(withoutKey + "/release")).isZero();
  }
}
