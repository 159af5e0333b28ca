package dev.agwp.sdk.worker.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.JobState;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.testing.SharedServer;
import dev.agwp.testing.Command;
import dev.agwp.testing.NoThreads;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** ag-worker while the system gives it no thread. */
@EnabledOnOs(OS.LINUX)
@Execution(ExecutionMode.CONCURRENT)
@Thorough
final class NoThreadsTest {
  private static final Duration WITHIN = Duration.ofMinutes(1);
  private static final int LEASE_SECONDS = 9;

  private final String queue = SharedServer.aName();
  private final AgwpClient client = AgwpClient.builder(SharedServer.uri()).build();
  private final String jobId = aJob();
  @TempDir
  private Path folder;
  private Process worker;

  @BeforeEach
  void workOnAJobAndTakeAllThreads() throws IOException {
    List<String> line = Command.java(NoThreads.JVM_OPTION, "-cp", System.getProperty("java.class.path"), "dev.agwp.sdk.worker.AgWorker",
        "--server", SharedServer.uri().toString(), "--queue", queue, "--lease", String.valueOf(LEASE_SECONDS), "--concurrency", "2",
        "--", "sh", "-c", "head -c 100000 /dev/zero; touch begun; until [ -e finish ] || [ ! -e begun ]; do sleep 0.1; done");
    worker = new ProcessBuilder(line).directory(folder.toFile()).redirectErrorStream(true).redirectOutput(folder.resolve("said").toFile()).start();
    // More output than a pipe holds: the last thread for this job has begun to read it.
    await().atMost(WITHIN).until(() -> Files.exists(folder.resolve("begun")));
    NoThreads.fromNowOn(worker);
  }

  @AfterEach
  void stop() {
    worker.destroyForcibly();
    client.close();
  }

  @Test
  void a_worker_that_gets_no_thread_keeps_its_claim_and_reports() throws IOException {
    OffsetDateTime firstEnd = client.getJob(jobId).getLeaseExpiresAt();

    await().atMost(WITHIN).until(() -> client.getJob(jobId).getLeaseExpiresAt().isAfter(firstEnd.plusSeconds(LEASE_SECONDS / 2)));
    Files.createFile(folder.resolve("finish"));

    assertThat(client.awaitJob(jobId, WITHIN)).returns(JobState.SUCCEEDED, Job::getState).returns(1L, Job::getAttempts);
  }

  @Test
  void a_job_for_which_there_is_no_thread_is_handed_back_and_the_worker_goes_on() {
    String second = aJob();

    await().atMost(WITHIN).until(() -> client.getJob(second).getAttempts() > 1);

    assertThat(client.getJob(second).getLastError()).isNull();
    await().atMost(WITHIN).untilAsserted(() -> assertThat(folder.resolve("said")).content().contains("raise the process limit"));
  }

  /** With more input than a pipe holds: had the thread that writes it ended, the next would get its stack. */
  private String aJob() {
    return client.enqueueJob(new EnqueueJobRequest().queue(queue).payload(Map.of("unread", "a".repeat(100_000)))).getJobId();
  }
}
