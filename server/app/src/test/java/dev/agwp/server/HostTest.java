package dev.agwp.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.app.AgwpCommand;
import dev.agwp.app.Main;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.Command;
import dev.agwp.testing.Command.Finished;
import dev.agwp.testing.SmallDisk;
import dev.agwp.testing.Thorough;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Machines as operators have set them up. */
@Thorough
final class HostTest {
  private static final Duration SOON = Duration.ofMinutes(1);

  @TempDir
  private Path folder;

  @Test
  void a_payload_that_the_locale_cannot_read_is_refused_and_not_stored_damaged() {
    try (TestDatabase database = TestDatabase.sqlite()) {
      ProcessBuilder command = new AgwpCommand(folder).command("jobs", "enqueue", "--db", database.url(), "q");
      command.command(new ArrayList<>(command.command())).command()
          .addAll(0, List.of("sh", "-c", "exec \"$@\" \"$(printf '{\"payload\": {\"path\": \"caf\\303\\251\"}}')\"", "sh"));
      command.environment().put("LC_ALL", "C");

      Finished refused = Command.run(command);
      command.environment().put("LC_ALL", "C.UTF-8");
      Command.run(command).orThrow();

      assertThat(refused.status()).isEqualTo(2);
      assertThat(refused.output()).contains("LC_ALL=C.UTF-8");
      assertThat(database.rows("select payload from job_definition")).singleElement().asString().contains("caf\u00e9");
    }
  }

  @Test
  void so_is_one_in_a_file_of_arguments() throws IOException {
    // No Java reads this in the locale C: 17 expects ASCII, later ones UTF-8.
    Files.writeString(folder.resolve("args"), "'{\"payload\": {\"path\": \"caf\u00e9\"}}'", StandardCharsets.ISO_8859_1);
    try (TestDatabase database = TestDatabase.sqlite()) {
      ProcessBuilder command = new AgwpCommand(folder).command("jobs", "enqueue", "--db", database.url(), "q", "@args");
      command.environment().put("LC_ALL", "C");

      assertThat(Command.run(command).output()).contains("An argument contains characters");
      assertThat(database.rows("select payload from job_definition")).isEmpty();
    }
  }

  @Test
  void a_working_folder_that_the_locale_cannot_name_is_warned_of() {
    ProcessBuilder command = new AgwpCommand(folder).command("--version");
    command.command(new ArrayList<>(command.command())).command()
        .addAll(0, List.of("sh", "-c", "d=$(printf 'caf\\303\\251'); mkdir $d; (cd $d; LC_ALL=C \"$@\"); rmdir $d", "sh"));

    assertThat(Command.run(command).output()).contains("the working directory or AGWP_DB contains characters", "LC_ALL=C.UTF-8");
  }

  @Test
  void fri_is_friday_in_a_locale_with_another_capital_i() {
    try (TestDatabase database = TestDatabase.sqlite()) {
      ProcessBuilder command = new AgwpCommand(folder).command("schedules", "set", "--db", database.url(), "n", "0 3 * * fri", "{\"queue\": \"q\"}");
      command.environment().put("JDK_JAVA_OPTIONS", "-Duser.language=tr");

      Command.run(command).orThrow();

      assertThat(database.rows("select cron from schedule")).singleElement().asString().contains("fri");
    }
  }

  @Test
  void checkpoints_have_the_same_names_in_a_locale_with_digits_of_its_own() throws IOException, NoSuchAlgorithmException {
    AgwpCommand agwp = new AgwpCommand(folder);
    ProcessBuilder command = agwp.command("serve", "--port", "0", "--audit-key", agwp.auditKey(), "--audit-checkpoints", "checkpoints");
    command.environment().put("JDK_JAVA_OPTIONS", "-Duser.language=ar -Duser.country=EG");

    try (AgwpCommand.Running server = agwp.start(command)) {
      Api.at(server.address()).aQueuedJob();
      server.process().destroy();
      await().atMost(SOON).until(() -> !server.process().isAlive());
    }

    assertThat(folder.resolve("checkpoints").toFile().list()).containsExactly("0000000000000000001.checkpoint");
  }

  @Test
  void a_server_keeps_no_temporary_file_and_so_leaves_none_however_it_ends(@TempDir Path temporary) throws IOException {
    AgwpCommand agwp = new AgwpCommand(folder);
    ProcessBuilder command = agwp.command("serve", "--port", "0");
    command.environment().put("JDK_JAVA_OPTIONS", "-Djava.io.tmpdir=" + temporary);

    try (AgwpCommand.Running server = agwp.start(command)) {
      Api.at(server.address()).aQueuedJob();

      assertThat(temporary).isEmptyDirectory();
    }
  }

  @Test
  void a_checkpoint_that_finds_the_disk_full_leaves_no_draft() throws Exception {
    AgwpCommand agwp = new AgwpCommand(folder);
    try (SmallDisk disk = new SmallDisk(folder.resolve("disk"))) {
      Path checkpoints = Files.createDirectory(disk.folderFromOutside().resolve("checkpoints"));
      disk.fill();
      try (AgwpCommand.Running server =
          agwp.start("serve", "--port", "0", "--audit-key", agwp.auditKey(), "--audit-checkpoints", checkpoints.toString())) {
        Api.at(server.address()).aQueuedJob();

        await().atMost(SOON).until(() -> Files.readString(server.log()).contains("could not write a checkpoint"));

        assertThat(checkpoints).isEmptyDirectory();
      }
    }
  }

  @Test
  void what_an_agent_or_a_flight_recording_does_at_the_exit_is_not_cut_short() throws IOException {
    Path written = folder.resolve("written");
    ProcessBuilder command = new ProcessBuilder(Command.java("-cp", System.getProperty("java.class.path"), WithAgent.class.getName()));

    try (AgwpCommand.Running server = new AgwpCommand(folder).start(command.directory(folder.toFile()))) {
      server.process().destroy();

      assertThat(server.process().onExit()).succeedsWithin(SOON).extracting(Process::exitValue).isEqualTo(0);
    }
    assertThat(written).exists();
  }

  /** A server with another hook, which takes longer than its own. */
  static final class WithAgent {
    private WithAgent() {}

    public static void main(String[] args) {
      Thread main = Thread.currentThread();
      Runtime.getRuntime().addShutdownHook(new Thread(() -> {
        await().atMost(SOON).until(() -> Stream.of(main.getStackTrace()).anyMatch(frame -> frame.getMethodName().equals("exit"))
            && Thread.getAllStackTraces().keySet().stream().noneMatch(thread -> thread.getName().equals("agwp-stop")));
        new File("written").mkdir();
      }));
      Main.main(new String[] {"serve", "--port", "0"});
    }
  }

  @Test
  void a_server_stops_with_the_process_that_it_is_told_of_and_runs_on_where_it_sees_none() throws IOException {
    Process tests = new ProcessBuilder("cat").start();
    AgwpCommand agwp = new AgwpCommand(folder);
    ProcessBuilder command = agwp.command("serve", "--port", "0");
    command.environment().put("AGWP_STOP_WITH_PID", String.valueOf(tests.pid()));

    try (AgwpCommand.Running server = agwp.start(command)) {
      Api.at(server.address()).aQueuedJob();
      tests.destroyForcibly();

      assertThat(server.process().onExit()).succeedsWithin(SOON).extracting(Process::exitValue).isEqualTo(0);
    }
    try (AgwpCommand.Running server = agwp.start(command)) {
      Api.at(server.address()).aQueuedJob();

      assertThat(server.log()).content().contains("process " + tests.pid() + " is not visible");
    }
    assertThat(AgwpCommand.here("serve", "--stop-with-pid=0").err()).contains("must be a process ID");
  }

  @Test
  void a_temporary_folder_from_which_sqlite_cannot_be_run_is_named_as_the_cause() {
    ProcessBuilder command = new AgwpCommand(folder).command("serve", "--port", "0");
    command.environment().put("JDK_JAVA_OPTIONS", "-Dorg.sqlite.tmpdir=" + folder.resolve("none"));

    assertThat(Command.run(command).output()).contains("Could not start", "is not mounted noexec: -Dorg.sqlite.tmpdir=DIR");
  }
}
