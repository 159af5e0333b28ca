package dev.agwp.sdk.worker.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.JobState;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.testing.SharedServer;
import dev.agwp.testing.Command;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** ag-worker whose output nobody reads, as when a collector of logs hangs. */
@EnabledOnOs(OS.LINUX)
@Execution(ExecutionMode.CONCURRENT)
@Thorough
final class FullPipeTest {
  private static final Duration WITHIN = Duration.ofMinutes(1);
  /** A pipe holds 16 pages. */
  private static final String FILL_AND_RUN = "yes '' | head -c $((16 * $(getconf PAGESIZE))); exec \"$@\"";
  private static final int LINES_OF_A_JOB = 3;
  private static final int WAITING_LINES_MAX = 16;
  /** So long lines are waited for after a signal. */
  private static final Duration LAST_LINES_WITHIN = Duration.ofSeconds(20);

  private final String queue = SharedServer.aName();
  private final AgwpClient client = AgwpClient.builder(SharedServer.uri()).build();
  @TempDir
  private Path folder;
  private Process worker;

  @AfterEach
  void stop() {
    worker.destroyForcibly();
    client.close();
  }

  @Test
  void it_ends_the_jobs_it_has_and_claims_no_more_until_all_its_lines_are_read() throws IOException {
    int jobs = WAITING_LINES_MAX / LINES_OF_A_JOB + 5;
    List<String> jobIds = Stream.generate(this::enqueue).limit(jobs).toList();

    start("--", "true");

    await().atMost(WITHIN).until(() -> stateOf(jobIds.get(jobs - 6)).equals(JobState.SUCCEEDED));
    await().during(Duration.ofSeconds(1)).untilAsserted(() -> assertThat(jobIds.subList(jobs - 5, jobs)).extracting(this::stateOf)
        .doesNotContain(JobState.CLAIMED).endsWith(JobState.QUEUED));
    assertThat(verdictsRead(jobs)).containsExactlyElementsOf(jobIds);
  }

  @Test
  void a_signal_has_it_hand_its_job_back_at_once_and_end_when_a_slow_reader_has_had_its_time() throws IOException {
    String jobId = enqueue();
    start("--", "sh", "-c", "touch begun; sleep 600");
    await().atMost(WITHIN).until(() -> Files.exists(folder.resolve("begun")));

    // Process.destroy() would close the pipe too.
    worker.toHandle().destroy();

    await().atMost(WITHIN).until(() -> stateOf(jobId).equals(JobState.QUEUED));
    await().atMost(WITHIN).during(LAST_LINES_WITHIN.dividedBy(2)).until(worker::isAlive);
    assertThat(worker.onExit()).succeedsWithin(WITHIN).returns(0, Process::exitValue);
    assertThat(client.getJob(jobId)).returns(JobState.QUEUED, Job::getState).returns(null, Job::getLastError);
  }

  @Test
  void by_itself_it_ends_only_when_its_last_line_is_read() throws IOException {
    String jobId = enqueue();

    start("--once", "--", "true");

    await().atMost(WITHIN).until(() -> stateOf(jobId).equals(JobState.SUCCEEDED));
    await().atMost(WITHIN).during(LAST_LINES_WITHIN.plusSeconds(1)).until(worker::isAlive);
    assertThat(verdictsRead(1)).containsExactly(jobId);
    assertThat(worker.onExit()).succeedsWithin(WITHIN).returns(0, Process::exitValue);
  }

  private List<String> verdictsRead(int count) {
    Stream<String> jobIds = worker.inputReader().lines().filter(line -> line.endsWith(" passed")).map(line -> line.split(" ")[1]).limit(count);
    CompletableFuture<List<String>> read = CompletableFuture.supplyAsync(jobIds::toList, task -> new Thread(task).start());
    assertThat(read).succeedsWithin(WITHIN);
    return read.join();
  }

  private String enqueue() {
    return client.enqueueJob(new EnqueueJobRequest().queue(queue)).getJobId();
  }

  private String stateOf(String jobId) {
    return client.getJob(jobId).getState();
  }

  /** What runs a program once its standard output is full. */
  static List<String> behindAFullPipe(String program) {
    List<String> line = new ArrayList<>(List.of("sh", "-c", FILL_AND_RUN, "-"));
    line.addAll(Command.java("-cp", System.getProperty("java.class.path"), "dev.agwp.sdk.worker." + program));
    return line;
  }

  private void start(String... more) throws IOException {
    List<String> line = new ArrayList<>(behindAFullPipe("AgWorker"));
    line.addAll(List.of("--server", SharedServer.uri().toString(), "--queue", queue));
    line.addAll(List.of(more));
    worker = new ProcessBuilder(line).directory(folder.toFile()).start();
  }
}
