package dev.agwp.sdk.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.JobState;
import dev.agwp.sdk.Queries.ListLeasesQuery;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.model.Lease;
import dev.agwp.sdk.testing.FaultProxy;
import dev.agwp.sdk.testing.FaultProxy.Fault;
import dev.agwp.sdk.testing.SharedServer;
import dev.agwp.sdk.worker.process.ProcessTreeTest;
import dev.agwp.testing.Command;
import dev.agwp.testing.Thorough;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** ag-worker --once as a step of a pipeline, which may be broken off at any moment. */
@Execution(ExecutionMode.CONCURRENT)
@Thorough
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
      assertThat(folder.resolve("said")).content().contains(jobId + ": no response to the reported outcome");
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
  @EnabledOnOs(OS.LINUX)
  void what_a_leftover_of_the_command_starts_as_its_last_act_is_killed_too() throws IOException {
    Command.run(folder, List.of("mkfifo", "begun", "go", "gone")).orThrow();
    // Between the search for leftovers and their end the worker runs kill.
    Path kill = Files.writeString(folder.resolve("kill"), "#!/bin/sh\n[ -e pid ] || { echo > go; read x < gone; }; exit 1\n");
    assertThat(kill.toFile().setExecutable(true)).isTrue();
    Files.writeString(folder.resolve("leftover"), "echo > begun; read x < go; sleep 600 & echo $! > pid");
    // Its parent is not of the tree, and sees its end at once, as the first process of most systems does.
    String parent = "env -u AGWP_PROCESS_TREE setsid sh -c 'AGWP_PROCESS_TREE=$1 sh leftover; echo > gone' - \"$AGWP_PROCESS_TREE\"";

    start(SharedServer.uri(), List.of("--", "sh", "-c", parent + " > /dev/null 2>&1 & read x < begun"));

    assertEndsWith(0);
    await().until(() -> ProcessTreeTest.isGone(Files.readString(folder.resolve("pid")).strip()));
  }

  @Test
  void stopped_while_it_ends_for_a_refusal_it_hands_its_job_back_and_tells_of_the_refusal() throws IOException {
    try (FaultProxy proxy = new FaultProxy(SharedServer.uri())) {
      proxy.faults(request -> {
        if (!request.line().contains("/claim") || proxy.count("/claim") == 1) {
          return Fault.PASS;
        }
        await().atMost(WITHIN).until(() -> Files.exists(folder.resolve("begun")));
        return Fault.ANSWER_400;
      });

      // Asked to end, the command stops the worker, and outlasts that.
      startForMany(proxy.uri(), List.of("--concurrency", "2", "--", "sh", "-c", "trap 'kill $PPID' TERM; touch begun; sleep 60 & wait; sleep 60"));

      assertEndsWith(4);
      assertThat(client.getJob(jobId).getState()).isEqualTo(JobState.QUEUED);
    }
  }

  @Test
  void ag_lease_that_is_stopped_while_its_lease_is_on_the_way_gives_that_back() throws IOException {
    try (FaultProxy proxy = new FaultProxy(SharedServer.uri())) {
      CompletableFuture<Process> leasing = new CompletableFuture<>();
      proxy.beforeAnswers(request -> {
        if (proxy.seen().size() == 1) {
          leasing.join().destroy();
          leasing.join().onExit().join();
        }
      });

      run(program("AgLease"), List.of("--server", proxy.uri().toString(), "--repo", queue, "--path", "a", "--", "touch", "begun"));
      leasing.complete(worker);

      assertEndsWith(143);
      assertThat(client.listLeases(new ListLeasesQuery().repo(queue)).getLeases()).singleElement().returns("released", Lease::getState);
      assertThat(folder.resolve("begun")).doesNotExist();
      assertThat(proxy.seen().get(1).body()).as("what may be given a lease that nobody hears of").containsPattern("\"ttl_seconds\":1\\b");
    }
  }

  @Test
  void a_token_may_come_through_a_pipe_that_is_written_once() throws IOException {
    Command.run(folder, List.of("mkfifo", "token")).orThrow();
    start(SharedServer.uri(), List.of("--token-file", "token", "--", "true"));

    Command.run(folder, List.of("sh", "-c", "echo any > token")).orThrow();

    assertEndsWith(0);
  }

  private void start(URI server, List<String> more) throws IOException {
    startForMany(server, joined(List.of("--once"), more));
  }

  private void startForMany(URI server, List<String> more) throws IOException {
    run(program("AgWorker"), joined(List.of("--server", server.toString(), "--queue", queue), more));
  }

  private void run(List<String> program, List<String> args) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(joined(program, args)).directory(folder.toFile()).redirectOutput(folder.resolve("said").toFile());
    builder.environment().put("PATH", folder + File.pathSeparator + System.getenv("PATH"));
    worker = builder.start();
  }

  private static List<String> joined(List<String> first, List<String> more) {
    return Stream.concat(first.stream(), more.stream()).toList();
  }

  private static List<String> program(String name) {
    return Command.java("-cp", System.getProperty("java.class.path"), "dev.agwp.sdk.worker." + name);
  }

  private void assertEndsWith(int status) {
    assertThat(worker.onExit()).succeedsWithin(WITHIN).extracting(Process::exitValue).isEqualTo(status);
  }
}
