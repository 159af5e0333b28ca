package dev.agwp.sdk.worker.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** How ag-worker and ag-lease end a command. Each of these says a line when it is ready for that. */
@EnabledOnOs(OS.LINUX)
@Execution(ExecutionMode.CONCURRENT)
@CiTier
public final class ProcessTreeTest {
  @TempDir
  private Path folder;

  @Test
  void a_command_is_asked_to_end_once_and_may_clean_up() throws IOException {
    // A second signal ends bash in the middle of its trap.
    assertThat(saidUntilItsEnd("trap 'echo begun; sleep 0.5; echo cleaned' EXIT; echo ready; read -r")).containsExactly("ready", "begun", "cleaned");
  }

  @Test
  void what_it_starts_in_another_session_as_it_is_asked_to_end_is_killed_too() throws IOException {
    // It ends with its input, or it would spin for ever once a build is broken off.
    List<String> said = saidUntilItsEnd(
        "trap 'setsid sleep 600 > /dev/null 2>&1 & echo $!; read -r' TERM; echo ready; while read -rt 0.05; [ $? -gt 128 ]; do :; done");

    await().until(() -> isGone(said.get(1)));
  }

  @Test
  void an_orphan_of_its_session_is_killed_though_it_has_another_group_and_no_environment() throws IOException {
    List<String> said = saidUntilItsEnd("pid=$(set -m; env -i sh -c 'echo $$; exec sleep 600 > /dev/null 2>&1' &); echo $pid; read -r");

    await().until(() -> isGone(said.get(0)));
  }

  @Test
  void one_that_starts_its_successor_and_ends_faster_than_it_can_be_found_is_killed() throws IOException, InterruptedException {
    // Each holds the lock, and there are a few thousand at most.
    Path lock = folder.resolve("lock");
    saidUntilItsEnd("trap '' TERM; exec 9> " + lock + "; flock 9; "
        + "hop() { (($1 < 3000)) && { sleep 0.01; hop $(($1 + 1)) & }; }; hop 0; echo ready; read -r");

    assertThat(new ProcessBuilder("flock", "-w", "2", lock.toString(), "true").start().waitFor()).isZero();
  }

  @Test
  void ps_finds_a_process_by_the_mark_in_its_environment_but_not_in_its_arguments() throws IOException {
    Command.installed("ps", "procps");
    String mark = UUID.randomUUID().toString();
    ProcessBuilder builder = new ProcessBuilder("cat");
    builder.environment().put(ProcessTree.MARK, UUID.randomUUID() + " " + mark);
    Process marked = builder.start();
    Process other = new ProcessBuilder("grep", mark).start();
    try {
      assertThat(TreeKiller.markedAccordingToPs(mark)).containsExactly(marked.toHandle());
    } finally {
      marked.destroy();
      other.destroy();
    }
  }

  private List<String> saidUntilItsEnd(String script) throws IOException {
    Path log = folder.resolve("said");
    ProcessTree tree = ProcessTree.start(List.of("bash", "-c", script), builder -> builder.redirectOutput(log.toFile()));
    try (tree) {
      await().until(() -> Files.readString(log).contains("\n"));
    }
    return Files.readAllLines(log);
  }

  public static boolean isGone(String pid) {
    return ProcessHandle.of(Long.parseLong(pid)).isEmpty();
  }
}
