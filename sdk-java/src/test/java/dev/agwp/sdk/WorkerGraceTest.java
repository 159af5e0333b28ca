package dev.agwp.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A worker that is closed twice. */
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
}
