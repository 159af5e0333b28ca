package dev.agwp.sdk.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.testing.SharedServer;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The processes of a command end when ag-worker or ag-lease gets SIGKILL. */
@EnabledOnOs(OS.LINUX)
@Execution(ExecutionMode.CONCURRENT)
@CiTier
final class KilledSupervisorTest {
  private static final Duration WITHIN = Duration.ofMinutes(1);
  private static final int PROCESSES_PER_COMMAND = 4;

  private final String name = SharedServer.aName();
  /** A unique argument identifies the processes of this test, also those in another PID namespace. */
  private final String seconds = "300." + ThreadLocalRandom.current().nextLong(Long.MAX_VALUE);
  /** Starts a child that ignores SIGTERM, an orphan without an environment and an orphan in another session. */
  private final String script = "(trap '' TERM; exec SLEEP) & (env -i SLEEP &); (setsid SLEEP &); exec SLEEP".replace("SLEEP", "sleep " + seconds);
  private final AgwpClient client = AgwpClient.builder(SharedServer.uri()).build();
  @TempDir
  private Path directory;
  private Process supervisor;

  @AfterEach
  void stop() {
    supervisor.destroyForcibly();
    sleepers().forEach(ProcessHandle::destroyForcibly);
    client.close();
  }

  @Test
  void all_commands_end_with_ag_worker_despite_a_long_kill_grace() throws IOException {
    client.enqueueJob(new EnqueueJobRequest().queue(name));
    client.enqueueJob(new EnqueueJobRequest().queue(name));
    start(WorkerProcesses.of(AgWorker.class, directory, "--queue", name, "--concurrency", "2", "--kill-grace", "10m", "--", "sh", "-c", script), 2);

    supervisor.destroyForcibly();

    awaitSleepers(0);
  }

  @Test
  void command_can_clean_up_when_the_process_group_of_ag_lease_is_killed() throws IOException {
    ProcessBuilder lease = WorkerProcesses.of(AgLease.class, directory, "--repo", name, "--path", "a", "--", "sh", "-c",
        "trap 'touch cleaned; exit' TERM; (" + script + ") & wait");
    lease.command().add(0, "setsid");
    start(lease, 1);

    Command.run(directory, List.of("bash", "-c", "kill -KILL -- -" + supervisor.pid())).orThrow();

    awaitSleepers(0);
    assertThat(directory.resolve("cleaned")).exists();
  }

  @ParameterizedTest
  @ValueSource(strings = {"none", "bubblewrap"})
  void check_ends_with_ag_worker(String sandbox) throws IOException {
    Command.installed("bwrap", "bubblewrap");
    client.enqueueJob(new EnqueueJobRequest().queue(name).subject(WorkerProcesses.createRepository(directory))
        .payload(Map.of("agwp_run_v1", Map.of("script", script, "timeout_seconds", 300))));
    ProcessBuilder worker = WorkerProcesses.of(AgWorker.class, directory, "--queue", name, "--run-checks", "--checkout", "origin", "--sandbox",
        sandbox, "--kill-grace", "10m");
    // A killed worker cannot remove its workspace.
    worker.environment().put("TMPDIR", directory.toString());
    start(worker, 1);

    supervisor.destroyForcibly();

    awaitSleepers(0);
  }

  private void start(ProcessBuilder builder, int commands) throws IOException {
    supervisor = builder.redirectOutput(ProcessBuilder.Redirect.DISCARD).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    awaitSleepers(commands * PROCESSES_PER_COMMAND);
  }

  private void awaitSleepers(int count) {
    await().atMost(WITHIN).untilAsserted(() -> assertThat(sleepers()).hasSize(count));
  }

  private List<ProcessHandle> sleepers() {
    return ProcessHandle.allProcesses().filter(process -> List.of(process.info().arguments().orElse(new String[0])).equals(List.of(seconds)))
        .toList();
  }
}
