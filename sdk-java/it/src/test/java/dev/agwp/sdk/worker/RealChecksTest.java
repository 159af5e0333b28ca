package dev.agwp.sdk.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.JobState;
import dev.agwp.sdk.Queries.GetJobLogQuery;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.testing.FaultProxy;
import dev.agwp.sdk.testing.FaultProxy.Fault;
import dev.agwp.sdk.testing.JobLogs;
import dev.agwp.sdk.testing.ServerProcess;
import dev.agwp.sdk.testing.SharedServer;
import dev.agwp.sdk.worker.process.ProcessTreeTest;
import dev.agwp.testing.Checkout;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import dev.agwp.testing.Command.Finished;
import dev.agwp.testing.Thorough;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** ag-worker as a CI runner: timeouts, logs, secrets and shutdown. */
@Execution(ExecutionMode.CONCURRENT)
@CiTier
final class RealChecksTest {
  private static final Duration WITHIN = Duration.ofMinutes(1);
  private static final String SMALL_HEAP = "-Xmx256m";
  /** Absolute, because the worker runs in another directory. */
  private static final String CLASS_PATH = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
      .map(entry -> Path.of(entry).toAbsolutePath().toString()).collect(Collectors.joining(File.pathSeparator));

  private final String queue = SharedServer.aName();
  private final AgwpClient client = AgwpClient.builder(SharedServer.uri()).build();
  private final List<Process> started = new ArrayList<>();
  @TempDir
  private Path directory;

  @AfterEach
  void stop() {
    started.forEach(Process::destroy);
    started.forEach(process -> process.onExit().join());
    client.close();
  }

  @Test
  void make_build_hangs_once_fails_once_and_passes_on_a_rerun() throws IOException {
    Files.writeString(directory.resolve("Makefile"), """
        # make deletes the target of an interrupted recipe unless it is precious.
        .PRECIOUS: hung
        test: failed
        \t@echo all tests passed
        failed: | hung
        \t@touch $@; echo 'error: the first error' >&2; seq 5000; exit 1
        hung:
        \t@touch $@; echo waiting for a lock; sleep 600 & echo $$! > pid; wait
        """);
    String jobId = enqueue(new EnqueueJobRequest().timeoutSeconds(5).retryDelaySeconds(1));
    start(worker("--", Command.installed("make", "make"), "test"));

    assertThat(client.awaitJob(jobId, WITHIN)).returns("failed", Job::getOutcome).returns(2L, Job::getAttempts);
    String rerunId = client.rerunJob(jobId).getJobId();
    assertThat(client.awaitJob(rerunId, WITHIN)).returns("passed", Job::getOutcome).returns(jobId, Job::getRerunOf);

    assertThat(JobLogs.read(client, jobId, 1)).contains("waiting for a lock\n").doesNotContain("the first error");
    assertThat(client.getJobLog(jobId, new GetJobLogQuery().attempt(1L)).getError().getReason()).isEqualTo("timeout");
    assertThat(JobLogs.read(client, jobId, 2)).contains("error: the first error\n1\n2\n", "\n5000\n").doesNotContain("waiting for a lock");
    assertThat(JobLogs.read(client, rerunId, 1)).contains("all tests passed\n").doesNotContain("the first error");
    assertThat(client.getJob(jobId).getOutcome()).isEqualTo("failed");
    await().until(() -> ProcessTreeTest.isGone(Files.readString(directory.resolve("pid")).strip()));
  }

  @Test
  void secrets_are_masked_in_the_log_the_error_message_and_the_printed_output() throws IOException {
    String jobId = enqueue(new EnqueueJobRequest().payload(Map.of("password", "payload-secret")));
    Files.writeString(directory.resolve("token"), "file-secret\n");
    ProcessBuilder worker = worker("--once", "--print-output", "--token-file", "token", "--redact", "API_KEY,AGWP_PAYLOAD_PASSWORD", "--", "sh", "-c",
        "printf key=key-; sleep 0.3; echo secret $AGWP_PAYLOAD_PASSWORD env-secret >&2; cat token; echo end; exit 75");
    worker.environment().putAll(Map.of("API_KEY", "key-secret", "AGWP_TOKEN", "env-secret"));

    Finished finished = Command.run(worker);

    String masked = "key=*** *** ***\n***\nend";
    assertThat(finished.output()).contains(masked).doesNotContain("secret");
    assertThat(JobLogs.read(client, jobId, 1)).isEqualTo(masked + "\n");
    assertThat(client.getJob(jobId).getLastError().getMessage()).isEqualTo(masked);
    assertThat(client.getJob(jobId).getLastError().getReason()).isEqualTo("exit_status_75");
  }

  @Test
  void no_log_stores_no_output() {
    String jobId = enqueue(new EnqueueJobRequest());

    Finished finished = Command.run(worker("--once", "--no-log", "--", "printf", "first\\nlast\\n"));

    assertThat(finished.output()).doesNotContain("first", "last");
    assertThat(client.getJob(jobId).getSummary()).isEqualTo("The command exited with status 0.");
    assertThat(client.getJobLog(jobId).getSize()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"STALLED_BODY, 'the log could not be uploaded in time, so up to 67232 bytes before its end'",
      "ANSWER_400, the server rejected the log"})
  void lost_output_causes_a_warning_and_keeps_the_outcome(Fault fault, String warning) throws IOException {
    String jobId = enqueue(new EnqueueJobRequest());
    Path errors = directory.resolve("errors");
    try (FaultProxy proxy = new FaultProxy(SharedServer.uri())) {
      AtomicBoolean first = new AtomicBoolean(true);
      proxy.faults(request -> request.line().contains("/log ") && first.getAndSet(false) ? fault : Fault.PASS);
      Process worker = worker(proxy.uri(), "--once", "--json", "--", "sh", "-c", "yes | head -c 100000")
          .redirectOutput(ProcessBuilder.Redirect.DISCARD).redirectError(errors.toFile()).start();
      started.add(worker);

      assertThat(worker.onExit()).succeedsWithin(WITHIN).returns(0, Process::exitValue);
    }

    assertThat(errors).content().contains("WARN job " + jobId + ": " + warning);
  }

  @Test
  void drain_lets_the_running_command_finish_and_claims_nothing_more() throws IOException {
    String running = enqueue(new EnqueueJobRequest());
    String waiting = enqueue(new EnqueueJobRequest());
    Process worker = start(worker("--drain", "1m", "--", "sh", "-c", "kill $PPID; sleep 2; echo finished"));

    assertThat(worker.onExit()).succeedsWithin(WITHIN).returns(0, Process::exitValue);

    assertThat(client.getJob(running)).returns("passed", Job::getOutcome).returns("finished", Job::getSummary);
    assertThat(client.getJob(waiting)).returns(JobState.QUEUED, Job::getState).returns(0L, Job::getAttempts);
  }

  @Test
  void command_that_outlasts_the_drain_gets_the_kill_grace_and_is_released_with_its_log() throws IOException {
    String jobId = enqueue(new EnqueueJobRequest());
    Process worker = start(worker("--drain", "1s", "--kill-grace", "20s", "--", "sh", "-c",
        "trap 'sleep 3; echo cleaned up; exit' TERM; echo started; sleep 600 & wait"));
    await().atMost(WITHIN).until(() -> client.getJobLog(jobId).getSize() > 0);

    worker.destroy();

    assertThat(worker.onExit()).succeedsWithin(WITHIN).returns(0, Process::exitValue);
    assertThat(client.getJob(jobId)).returns(JobState.QUEUED, Job::getState).returns(null, Job::getLastError);
    assertThat(JobLogs.read(client, jobId, 1)).isEqualTo("started\ncleaned up\n");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      --failed-exit-codes=0,1 | must be 1..255, got 0
      --retry-exit-codes=256  | must be 1..255, got 256
      --drain=10              | followed by s, m, h or d
      --redact=PATH,MISSPELT  | variable 2 of 2 is not set
      """)
  void invalid_option_is_a_usage_error(String option, String message) {
    Finished finished = Command.run(worker(option, "--", "true"));

    assertThat(finished.status()).isEqualTo(2);
    assertThat(finished.output()).contains(message);
  }

  @Test
  @Thorough
  void command_prints_a_gigabyte_with_small_heaps() {
    List<String> program = new ArrayList<>(ServerProcess.program(Checkout.path("server/app/target/agwp-server.jar")));
    program.addAll(1, List.of(SMALL_HEAP, "-XX:+ExitOnOutOfMemoryError"));
    try (ServerProcess server = ServerProcess.start(program, "jdbc:sqlite:" + directory.resolve("agwp.db"));
        AgwpClient own = AgwpClient.builder(server.uri()).build()) {
      String jobId = own.enqueueJob(new EnqueueJobRequest().queue(queue)).getJobId();

      Command.run(worker(server.uri(), "--once", "--redact", "PATH", "--", "sh", "-c", "echo first; yes filler | head -c 1000000000; echo last"))
          .orThrow();

      assertThat(own.getJobLog(jobId).getSize()).isEqualTo(1_000_000_011L);
      String kept = JobLogs.read(own, jobId, 1);
      assertThat(kept.length()).isBetween(9 * 1024 * 1024, 11 * 1024 * 1024);
      assertThat(kept.substring(0, 13)).isEqualTo("first\nfiller\n");
      assertThat(kept.substring(kept.length() - 5)).isEqualTo("last\n");
      assertThat(own.getJob(jobId).getSummary()).endsWith("last");
    }
  }

  private String enqueue(EnqueueJobRequest request) {
    return client.enqueueJob(request.queue(queue)).getJobId();
  }

  private Process start(ProcessBuilder worker) throws IOException {
    Process process = worker.redirectOutput(ProcessBuilder.Redirect.DISCARD).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    started.add(process);
    return process;
  }

  private ProcessBuilder worker(String... arguments) {
    return worker(SharedServer.uri(), arguments);
  }

  private ProcessBuilder worker(URI server, String... arguments) {
    List<String> command = new ArrayList<>(Command.java(SMALL_HEAP, "-XX:+ExitOnOutOfMemoryError", "-cp", CLASS_PATH,
        AgWorker.class.getName(), "--server", server.toString(), "--queue", queue));
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command).directory(directory.toFile());
  }
}
