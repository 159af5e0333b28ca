package dev.agwp.sdk.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.JobState;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.testing.SharedServer;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Which exit statuses of a command are a failed outcome, and which are retried. */
@Execution(ExecutionMode.CONCURRENT)
@CiTier
final class ExitStatusTest {
  private final String queue = SharedServer.aName();
  private final AgwpClient client = AgwpClient.builder(SharedServer.uri()).build();
  @TempDir
  private Path directory;

  @AfterEach
  void close() {
    client.close();
  }

  @Test
  void failure_or_crash_is_a_failed_outcome_after_one_attempt() throws IOException {
    List<Job> jobs = run(List.of(), "exit 2", "exit 101", "no-such-program-anywhere", "exit 255", "kill -ABRT $$", "kill -SEGV $$");

    assertThat(jobs).allSatisfy(job -> assertThat(job).returns("failed", Job::getOutcome).returns(1L, Job::getAttempts));
    assertThat(jobs.get(5).getSummary()).isEqualTo("The command exited with status 139 (signal 11).");
  }

  @Test
  void temporary_failure_and_stop_signals_are_retried() throws IOException {
    List<Job> jobs = run(List.of(), "exit 75", "exit 129", "exit 130", "kill -KILL $$", "kill -TERM $$");

    assertThat(jobs).extracting(job -> job.getLastError().getReason())
        .containsExactly("exit_status_75", "killed_by_signal_1", "killed_by_signal_2", "killed_by_signal_9", "killed_by_signal_15");
    assertThat(jobs).extracting(Job::getAttempts).containsOnly(2L);
  }

  @Test
  void options_add_and_remove_retried_statuses() throws IOException {
    List<Job> jobs = run(List.of("--retry-exit-codes=1,7", "--failed-exit-codes=137"), "exit 7", "exit 75", "exit 2", "kill -KILL $$");

    assertThat(jobs).extracting(Job::getAttempts).containsExactly(2L, 2L, 1L, 1L);
    assertThat(jobs).extracting(Job::getOutcome).containsExactly(null, null, "failed", "failed");
  }

  @Test
  void script_without_its_interpreter_is_retried() throws IOException {
    Path script = Files.writeString(directory.resolve("check"), "#!/no/such/interpreter -e\n");
    assertThat(script.toFile().setExecutable(true)).isTrue();
    String jobId = client.enqueueJob(new EnqueueJobRequest().queue(queue)).getJobId();

    Command.run(WorkerProcesses.of(AgWorker.class, directory, "--queue", queue, "--once", "--", "./check"));

    Job job = client.getJob(jobId);
    assertThat(job.getState()).isEqualTo(JobState.QUEUED);
    assertThat(job.getLastError().getReason()).isEqualTo("command_not_started");
    assertThat(job.getLastError().getMessage()).contains("/no/such/interpreter");
  }

  /** Runs each script as a job with two attempts, and returns the finished jobs. */
  private List<Job> run(List<String> options, String... scripts) throws IOException {
    List<String> jobIds = Stream.of(scripts).map(script -> client
        .enqueueJob(new EnqueueJobRequest().queue(queue).maxAttempts(2L).retryDelaySeconds(1).payload(Map.of("script", script))).getJobId()).toList();
    ProcessBuilder builder = WorkerProcesses.of(AgWorker.class, directory, "--queue", queue, "--concurrency", "6");
    builder.command().addAll(options);
    builder.command().addAll(List.of("--", "sh", "-c", "ulimit -c 0; eval \"$AGWP_PAYLOAD_SCRIPT\""));
    Process worker = builder.redirectOutput(ProcessBuilder.Redirect.DISCARD).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    try {
      return jobIds.stream().map(jobId -> client.awaitJob(jobId, Duration.ofMinutes(1))).toList();
    } finally {
      worker.destroy();
      worker.onExit().join();
    }
  }
}
