package dev.agwp.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.testing.AgwpCommand;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.Signer;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.Command;
import dev.agwp.testing.Command.Finished;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Machines as operators have set them up. */
final class HostTest {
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
      assertThat(database.rows("select payload from job")).singleElement().asString().contains("caf\u00e9");
    }
  }

  @Test
  void checkpoints_have_the_same_names_in_a_locale_with_digits_of_its_own() throws IOException, NoSuchAlgorithmException {
    byte[] key = KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPrivate().getEncoded();
    Files.writeString(folder.resolve("key.pem"), Signer.pem("PRIVATE KEY", key));
    AgwpCommand agwp = new AgwpCommand(folder);
    ProcessBuilder command = agwp.command("serve", "--port", "0", "--audit-key", "key.pem", "--audit-checkpoints", "checkpoints");
    command.environment().put("JDK_JAVA_OPTIONS", "-Duser.language=ar -Duser.country=EG");

    try (AgwpCommand.Running server = agwp.start(command)) {
      Api.at(server.address()).aQueuedJob();
      server.process().destroy();
      await().atMost(Duration.ofMinutes(1)).until(() -> !server.process().isAlive());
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
  void a_temporary_folder_from_which_sqlite_cannot_be_run_is_named_as_the_cause() {
    ProcessBuilder command = new AgwpCommand(folder).command("serve", "--port", "0");
    command.environment().put("JDK_JAVA_OPTIONS", "-Dorg.sqlite.tmpdir=" + folder.resolve("none"));

    assertThat(Command.run(command).output()).contains("Could not start", "is not noexec: -Dorg.sqlite.tmpdir=DIR");
  }
}
