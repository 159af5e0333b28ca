package dev.agwp.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.testing.FaultProxy.Fault;
import dev.agwp.sdk.testing.JobLogs;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Steps on a real server, beyond the conformance scenarios. */
final class WorkerStepsTest extends WorkerOnServer {
  record Amounts(BigDecimal price, BigInteger id, double ratio, Object untyped) {}

  @Test
  void numbers_are_stored_exactly() {
    Amounts amounts = new Amounts(new BigDecimal("12345678901234567.10"), BigInteger.TEN.pow(30), 0.1, 0.5);
    List<Amounts> returned = new CopyOnWriteArrayList<>();
    String jobId = enqueue(1).get(0);

    run(builder(60).handler(job -> {
      returned.add(job.step("amounts", Amounts.class, () -> job.attempts() == 1 ? amounts : null));
      return job.attempts() == 1 ? Outcome.postpone(Duration.ZERO) : Outcome.passed(null);
    }));

    awaitState(jobId, JobState.SUCCEEDED);
    assertThat(returned).containsExactly(amounts, amounts);
  }

  @Test
  void children_are_collected_from_several_pages_and_the_log_stays_open() {
    String padding = "x".repeat(250_000);
    String jobId = enqueue(1).get(0);

    run(builder(60).handler(job -> {
      if (job.job().getParentId() != null) {
        return Outcome.passed(String.valueOf(job.payload().get("n"))).withResult(Map.of("padding", padding));
      }
      job.log().print("before ");
      List<Job> children = job.children("parts",
          IntStream.range(0, 40).mapToObj(n -> new EnqueueJobRequest().queue(job.job().getQueue()).payload(Map.of("n", n))).toList());
      job.log().print("after");
      return Outcome.passed(children.stream().map(Job::getSummary).toList().toString());
    }));

    assertThat(awaitState(jobId, JobState.SUCCEEDED).getSummary()).isEqualTo(IntStream.range(0, 40).boxed().toList().toString());
    assertThat(proxy.count("/steps/find ")).isGreaterThan(1);
    assertThat(List.of(JobLogs.read(producer, jobId, 1), JobLogs.read(producer, jobId, 2))).containsExactly("before ", "before after");
    assertThat(heard).containsExactly("released " + jobId);
  }

  @Test
  void no_step_runs_after_the_handler_has_swallowed_the_wait() {
    String jobId = enqueue(1).get(0);

    run(builder(60).handler(job -> {
      try {
        job.children("parts", List.of(new EnqueueJobRequest().queue(job.job().getQueue() + ".parts")));
      } catch (WaitingForChildrenException swallowed) {
        job.step("next", () -> handled.add(job.id()));
      }
      return Outcome.passed(null);
    }));

    await().until(() -> heard.contains("released " + jobId));
    assertThat(handled).isEmpty();
    assertThat(producer.getJob(jobId).getWaitingFor()).isEqualTo("children");
  }

  @Test
  void a_claim_that_is_lost_before_the_fan_out_is_reported_as_lost() {
    String jobId = enqueue(1).get(0);

    run(builder(600).handler(job -> {
      producer.cancelJob(jobId);
      job.children("parts", List.of(new EnqueueJobRequest().queue(job.job().getQueue())));
      return Outcome.passed(null);
    }));

    await().until(() -> heard.contains("lost " + jobId));
    assertThat(proxy.count("/fail ")).isZero();
  }

  @Test
  void a_step_is_retried_beyond_the_tries_of_the_client() {
    AtomicInteger failuresLeft = new AtomicInteger(3);
    proxy.faults(request -> request.line().contains("/steps ") && failuresLeft.getAndDecrement() > 0 ? Fault.UNSENT_503 : Fault.PASS);
    String jobId = enqueue(1).get(0);

    run(builder(60).handler(job -> {
      job.step("once", () -> handled.add(job.id()));
      return Outcome.passed(null);
    }));

    assertThat(awaitState(jobId, JobState.SUCCEEDED).getAttempts()).isEqualTo(1);
    assertThat(handled).containsExactly(jobId);
  }

  @Test
  void a_value_that_cannot_be_stored_makes_the_job_dead_without_a_retry() {
    String jobId = enqueue(1).get(0);

    run(builder(60).handler(job -> Outcome.passed(job.step("large", String.class, () -> "x".repeat(70_000)))));

    Job dead = awaitState(jobId, JobState.DEAD);
    assertThat(dead.getLastError().getReason()).isEqualTo("invalid_step");
    assertThat(dead.getAttempts()).isEqualTo(1);
  }

  @Test
  void an_untyped_result_that_cannot_be_stored_makes_the_job_dead_without_a_retry() {
    List<Object> results = List.of(new Object(), new double[] {Double.NaN}, "a\0");
    List<String> jobIds = IntStream.range(0, results.size()).mapToObj(n -> enqueue(new EnqueueJobRequest().payload(Map.of("n", n)))).toList();

    run(builder(60).handler(job -> Outcome.passed(null).withResult(Map.of("value", results.get((int) job.payload().get("n"))))));

    assertThat(jobIds).map(jobId -> awaitState(jobId, JobState.DEAD))
        .allMatch(dead -> dead.getAttempts() == 1 && dead.getLastError().getReason().equals("invalid_result"));
  }

  @Test
  void a_failed_handler_is_reported_after_its_running_step_has_been_saved() {
    String jobId = enqueue(new EnqueueJobRequest().maxAttempts(2L));

    run(builder(60).handler(job -> {
      if (job.attempts() > 1) {
        return Outcome.passed(job.step("slow", String.class, () -> "repeated"));
      }
      CountDownLatch started = new CountDownLatch(1);
      new Thread(new FutureTask<>(() -> job.step("slow", String.class, () -> {
        started.countDown();
        Thread.sleep(500);
        return "once";
      }))).start();
      started.await();
      return Outcome.retry("again", null, Duration.ZERO);
    }));

    assertThat(awaitState(jobId, JobState.SUCCEEDED).getSummary()).isEqualTo("once");
  }

  @Test
  void a_step_can_wait_for_children_itself() {
    String jobId = enqueue(1).get(0);

    run(builder(60).handler(job -> {
      if (job.job().getParentId() == null) {
        job.step("outer", () -> job.children("parts", List.of(new EnqueueJobRequest().queue(queue))));
      }
      return Outcome.passed(null);
    }));

    awaitState(jobId, JobState.SUCCEEDED);
  }
}
