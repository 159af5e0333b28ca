package dev.agwp.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.testing.SharedServer;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The conformance tests cover a single signal. */
@CiTier
final class RunUntilSignalTest {
  private static final Duration WITHIN = Duration.ofSeconds(30);

  private final AgwpClient client = AgwpClient.builder(SharedServer.uri()).build();
  private final String queue = SharedServer.aName();
  private Process process;

  @TempDir
  private Path directory;

  /** Takes the server, the queue and the grace period in seconds. Its handler never finishes. */
  static final class Service {
    public static void main(String[] args) throws InterruptedException {
      Worker.builder(AgwpClient.builder(URI.create(args[0])).build(), "w", List.of(args[1])).grace(Duration.ofSeconds(Long.parseLong(args[2])))
          .handler(job -> {
            System.out.println("handling");
            Thread.sleep(Long.MAX_VALUE);
            return Outcome.passed(null);
          }).runUntilSignal();
      System.out.println("returned");
      Thread.sleep(Long.MAX_VALUE);
    }
  }

  /** Takes the same arguments. Its handler cannot be interrupted. */
  static final class StuckService {
    public static void main(String[] args) {
      Worker.builder(AgwpClient.builder(URI.create(args[0])).build(), "w", List.of(args[1])).grace(Duration.ZERO).handler(job -> {
        System.out.println("handling");
        return new CompletableFuture<Outcome>().join();
      }).runUntilSignal();
    }
  }

  @AfterEach
  void stop() {
    if (process != null) {
      process.destroyForcibly();
    }
    client.close();
  }

  @Test
  void a_second_signal_ends_the_grace_period_and_a_signal_after_the_return_ends_the_jvm() throws IOException {
    String jobId = start(Service.class, "--limit-modules=java.net.http,java.sql,jdk.unsupported", 3600);

    Command.signal("TERM", process.toHandle());
    Command.signal("INT", process.toHandle());

    awaitOutput("returned");
    assertThat(client.getJob(jobId).getState()).isEqualTo(JobState.QUEUED);
    Command.signal("TERM", process.toHandle());
    assertThat(process.onExit()).succeedsWithin(WITHIN).extracting(Process::exitValue).isEqualTo(143);
  }

  @Test
  void a_shutdown_hook_drains_the_worker_if_the_jvm_has_no_signal_api() throws IOException {
    String jobId = start(Service.class, "--limit-modules=java.net.http,java.sql", 0);

    Command.signal("TERM", process.toHandle());

    assertThat(process.onExit()).succeedsWithin(WITHIN);
    assertThat(client.getJob(jobId).getState()).isEqualTo(JobState.QUEUED);
  }

  @Test
  void a_signal_after_the_grace_period_abandons_the_handler_and_fails_the_process() throws IOException {
    String jobId = start(StuckService.class, "--limit-modules=java.net.http,java.sql,jdk.unsupported", 0);
    Path output = directory.resolve("output");

    Command.signal("TERM", process.toHandle());
    await().atMost(WITHIN).untilAsserted(() -> assertThat(output).content().contains("worker w is waiting for handlers"));
    Command.signal("TERM", process.toHandle());

    assertThat(process.onExit()).succeedsWithin(WITHIN).extracting(Process::exitValue).isEqualTo(1);
    assertThat(output).content().contains("job " + jobId + ": the handler is still running after the shutdown");
  }

  @Test
  void a_fatal_error_reaches_the_caller() {
    try (AgwpClient misdirected = AgwpClient.builder(SharedServer.uri().resolve("/wrong-prefix")).build()) {
      Worker worker = Worker.builder(misdirected, "w", List.of(queue)).handler(job -> Outcome.passed(null));

      assertThat(CompletableFuture.runAsync(worker::runUntilSignal)).failsWithin(WITHIN).withThrowableThat().havingCause()
          .isInstanceOfSatisfying(AgwpException.class, rejected -> assertThat(rejected.status()).isEqualTo(404));
    }
  }

  /** Returns the ID of the job that the new process is handling. */
  private String start(Class<?> main, String jvmOption, int graceSeconds) throws IOException {
    String jobId = client.enqueueJob(new EnqueueJobRequest().queue(queue)).getJobId();
    List<String> service = Command.java(jvmOption, "-cp", System.getProperty("java.class.path"), main.getName(),
        SharedServer.uri().toString(), queue, String.valueOf(graceSeconds));
    process =
        new ProcessBuilder(Command.interruptible(service)).redirectErrorStream(true).redirectOutput(directory.resolve("output").toFile()).start();
    awaitOutput("handling");
    return jobId;
  }

  private void awaitOutput(String line) {
    await().atMost(WITHIN).untilAsserted(() -> assertThat(Files.readAllLines(directory.resolve("output"))).contains(line));
  }
}
