package dev.agwp.sdk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.testing.SharedServer;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** PipelineConformanceTest has the scenarios that all SDKs share. */
final class PipelineTest {
  private static final int JOBS = 20;

  @Test
  void close_stores_each_queued_result_although_the_handler_reuses_its_objects() throws InterruptedException {
    try (AgwpClient client = AgwpClient.builder(SharedServer.uri()).build()) {
      String queue = SharedServer.aName();
      List<Job> jobs = client.enqueueJobs(Collections.nCopies(JOBS, new EnqueueJobRequest().queue(queue)));
      Map<String, Object> result = new HashMap<>();
      byte[] attestation = new byte[jobs.get(0).getJobId().length()];
      CountDownLatch handled = new CountDownLatch(JOBS);
      Worker worker = Worker.builder(client, "w", List.of(queue)).prefetch(JOBS).maxPendingReports(JOBS).cleanupTimeout(Duration.ZERO)
          .grace(Duration.ofSeconds(30)).handler(job -> {
            result.put("id", job.id());
            System.arraycopy(job.id().getBytes(UTF_8), 0, attestation, 0, attestation.length);
            handled.countDown();
            return Outcome.passed(null).withResult(result).withAttestation("text/plain", attestation);
          });
      new Thread(worker::run).start();

      assertThat(handled.await(30, TimeUnit.SECONDS)).isTrue();
      worker.close();

      assertThat(jobs).extracting(Job::getJobId).allSatisfy(jobId -> {
        assertThat(client.getJob(jobId).getResult()).isEqualTo(Map.of("id", jobId));
        assertThat(client.getAttestation(jobId)).asString(UTF_8).isEqualTo(jobId);
      });
    }
  }
}
