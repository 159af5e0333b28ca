package dev.agwp.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.sdk.testing.FaultProxy.Fault;
import dev.agwp.sdk.testing.FaultProxy.Seen;
import dev.agwp.sdk.testing.JobLogs;
import dev.agwp.testing.CiTier;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Execution(ExecutionMode.CONCURRENT)
final class WorkerLogTest extends WorkerOnServer {
  private static boolean isAppend(Seen request) {
    return request.line().contains("/log ");
  }

  @Test
  void output_is_uploaded_while_the_handler_runs_and_flushed_before_the_report() {
    String jobId = enqueue(1).get(0);
    String rest = "x".repeat(1_500_000);
    run(builder(60).handler(job -> {
      job.log().print("über\n");
      job.log().close();
      finish.await();
      job.log().print(rest);
      return Outcome.passed(null);
    }));
    awaitState(jobId, JobState.CLAIMED);
    await().until(() -> JobLogs.read(producer, jobId, 1).equals("über\n"));

    finish.countDown();

    awaitState(jobId, JobState.SUCCEEDED);
    assertThat(JobLogs.read(producer, jobId, 1)).isEqualTo("über\n" + rest);
  }

  @Test
  void output_is_flushed_before_a_closing_worker_releases_the_job() {
    String jobId = enqueue(1).get(0);
    run(builder(60).handler(job -> {
      try {
        return workUntilFinish(job);
      } finally {
        job.log().print("stopping");
      }
    }));
    await().until(() -> !handled.isEmpty());

    worker.close();

    assertThat(heard).containsExactly("released " + jobId);
    assertThat(JobLogs.read(producer, jobId, 1)).isEqualTo("stopping");
  }

  @ParameterizedTest
  @EnumSource(names = {"DROP_ANSWER", "UNSENT_503"})
  void failed_upload_is_retried_without_duplicating_output(Fault fault) {
    String jobId = enqueue(1).get(0);
    proxy.faults(request -> isAppend(request) && seen(WorkerLogTest::isAppend).size() == 1 ? fault : Fault.PASS);

    runOneThatLogs("once");

    assertThat(seen(WorkerLogTest::isAppend)).hasSize(2);
    assertThat(JobLogs.read(producer, jobId, 1)).isEqualTo("once");
  }

  @ParameterizedTest
  @EnumSource(names = {"ANSWER_405", "PAGE_404", "ANSWER_400"})
  void rejected_upload_is_not_retried_and_keeps_the_outcome(Fault fault) {
    enqueue(1);
    proxy.faults(request -> isAppend(request) ? fault : Fault.PASS);

    assertThat(runOneThatLogs("x".repeat(2 * LogBuffer.PIECE_BYTES_MAX))).isEqualTo(Outcome.passed(null));

    assertThat(seen(WorkerLogTest::isAppend)).hasSize(1);
  }

  @Test
  @CiTier
  void stalled_upload_blocks_neither_writes_nor_the_report() {
    String jobId = enqueue(1).get(0);
    proxy.faults(request -> isAppend(request) ? Fault.STALLED_BODY : Fault.PASS);

    run(builder(3).handler(job -> {
      job.log().write(new byte[30_000_000]);
      return Outcome.passed(null);
    }));

    assertThat(producer.awaitJob(jobId, Duration.ofSeconds(18)).getOutcome()).isEqualTo("passed");
    assertThat(seen(WorkerLogTest::isAppend)).as("the first piece and the end").hasSize(2);
  }

  @Test
  void job_without_output_sends_no_log_request() {
    enqueue(1);

    assertThat(runOneThatLogs("")).isEqualTo(Outcome.passed(null));

    assertThat(seen(WorkerLogTest::isAppend)).isEmpty();
  }

  private Outcome runOneThatLogs(String text) {
    worker = builder(60).handler(job -> {
      job.log().print(text);
      return Outcome.passed(null);
    });
    return worker.runOne();
  }
}
