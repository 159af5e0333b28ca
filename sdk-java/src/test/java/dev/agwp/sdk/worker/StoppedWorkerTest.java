package dev.agwp.sdk.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.JobState;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.testing.FaultProxy;
import dev.agwp.sdk.testing.FaultProxy.Fault;
import dev.agwp.sdk.testing.SharedServer;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** ag-worker --once as a step of a pipeline, which may be broken off at any moment. */
@Execution(ExecutionMode.CONCURRENT)
final class StoppedWorkerTest {
  private static final Duration WITHIN = Duration.ofMinutes(1);
  private static final int MORE_THAN_A_CALL_TRIES = 8;

  private final String queue = SharedServer.aName();
  private final AgwpClient client = AgwpClient.builder(SharedServer.uri()).build();
  private final String jobId = client.enqueueJob(new EnqueueJobRequest().queue(queue)).getJobId();
  @TempDir
  private Path folder;
  private Process worker;

  @AfterEach
  void stop() {
    worker.destroyForcibly();
    client.close();
  }

  @Test
  void a_job_that_was_broken_off_does_not_pass_for_one_that_passed() throws IOException {
    start(SharedServer.uri(), List.of("--", "sh", "-c", "touch begun; sleep 600"));
    await().atMost(WITHIN).until(() -> Files.exists(folder.resolve("begun")));

    worker.destroy();

    assertEndsWith(3);
  }

  @Test
  void a_stop_that_reaches_the_command_before_the_worker_costs_the_job_no_attempt() throws IOException {
    start(SharedServer.uri(), List.of("--", "sh", "-c", "(sleep 0.3; kill $PPID) & kill $$"));

    assertEndsWith(3);
    assertThat(client.getJob(jobId)).returns(JobState.QUEUED, Job::getState).returns(null, Job::getLastError);
  }

  @Test
  void a_verdict_that_has_not_got_through_yet_is_still_delivered_and_is_the_exit_status() throws IOException {
    try (FaultProxy proxy = new FaultProxy(SharedServer.uri())) {
      AtomicLong dropped = new AtomicLong(Long.MAX_VALUE);
      proxy.faults(request -> request.line().contains("/complete") && proxy.count("/complete") <= dropped.get() ? Fault.DROP_REQUEST : Fault.PASS);
      start(proxy.uri(), List.of("--", "false"));
      await().atMost(WITHIN).until(() -> proxy.count("/complete") > 0);

      worker.destroy();
      dropped.set(proxy.count("/complete") + MORE_THAN_A_CALL_TRIES);

      assertEndsWith(1);
      assertThat(client.getJob(jobId).getOutcome()).isEqualTo("failed");
    }
  }

  @Test
  void where_the_server_hangs_it_says_before_it_ends_that_the_verdict_is_not_delivered() throws IOException {
    try (FaultProxy proxy = new FaultProxy(SharedServer.uri())) {
      proxy.faults(request -> request.line().contains(jobId) ? Fault.STALLED_BODY : Fault.PASS);
      start(proxy.uri(), List.of("--", "true"));
      await().atMost(WITHIN).until(() -> proxy.count("/complete") > 0);

      worker.destroy();

      assertEndsWith(3);
      assertThat(folder.resolve("said")).content().contains(jobId + ": no answer to its outcome");
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void what_an_ag_lease_of_the_command_has_left_when_it_was_killed_is_killed_too() throws IOException {
    List<String> line = new ArrayList<>(List.of("--"));
    line.addAll(program("AgLease"));
    line.addAll(
        List.of("--server", SharedServer.uri().toString(), "--repo", queue, "--path", "a"));
    line.addAll(List.of("--", "sh", "-c", "echo $$ > pid; kill -9 $PPID; sleep 600"));

    start(SharedServer.uri(), line);

    assertEndsWith(3);
    await().until(() -> ProcessTreeTest.isGone(Files.readString(folder.resolve("pid")).strip()));
  }

  @Test
  void a_token_may_come_through_a_pipe_that_is_written_once() throws IOException {
    Command.run(folder, List.of("mkfifo", "token")).orThrow();
    start(SharedServer.uri(), List.of("--token-file", "token", "--", "true"));

    Command.run(folder, List.of("sh", "-c", "echo any > token")).orThrow();

    assertEndsWith(0);
  }

  private void start(URI server, List<String> more) throws IOException {
    List<String> line = new ArrayList<>(program("AgWorker"));
    line.addAll(List.of("--server", server.toString(), "--queue", queue, "--once"));
    line.addAll(more);
    worker = new ProcessBuilder(line).directory(folder.toFile()).redirectOutput(folder.resolve("said").toFile()).start();
  }

  private static List<String> program(String name) {
    return Command.java("-cp", System.getProperty("java.class.path"), "dev.agwp.sdk.worker." + name);
  }

  private void assertEndsWith(int status) {
    assertThat(worker.onExit()).succeedsWithin(WITHIN).extracting(Process::exitValue).isEqualTo(status);
  }
}
