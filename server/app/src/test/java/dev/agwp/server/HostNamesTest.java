package dev.agwp.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.app.AgwpCommand;
import dev.agwp.app.AgwpCommand.Running;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.Webhooks;
import dev.agwp.testing.Command;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands among names that a file of the test resolves. */
@Thorough
final class HostNamesTest {
  @TempDir
  private Path folder;

  @BeforeEach
  void name() throws IOException {
    Files.writeString(folder.resolve("hosts"), "10.0.0.1 moves.test\n");
  }

  @Test
  void a_name_that_has_moved_is_followed_sooner_than_java_would() throws IOException {
    ProcessBuilder serve = command("serve", "--port=0", "--webhook-host=moves.test", "--webhook-network=127.0.0.1/32");
    try (Running server = new AgwpCommand(folder).start(serve)) {
      Api api = Api.at(server.address());
      api.patch("/v1/webhooks/ci", "{\"url\": \"https://moves.test:1/\", \"secret\": \"" + Webhooks.SECRET + "\"}").ok();
      await().until(() -> api.get("/v1/webhooks/ci").text().contains("has no public address"));

      Files.writeString(folder.resolve("hosts"), "127.0.0.1 moves.test\n");

      await().atMost(Duration.ofSeconds(25)).until(() -> api.get("/v1/webhooks/ci").text().contains("refused"));
    }
  }

  @Test
  void a_name_that_is_unknown_or_that_java_cannot_take_is_said_to_be() {
    assertThat(Command.run(command("serve", "--db=jdbc:postgresql://typo.test/agwp")).output()).contains("unknown host typo.test");
    assertThat(Command.run(command("queues", "--server=http://typo.test")).output()).contains("unknown host");
    assertThat(AgwpCommand.here("queues", "--server=https://agwp.test.").err()).contains("must not end with a dot");
  }

  private ProcessBuilder command(String... args) {
    ProcessBuilder command = new AgwpCommand(folder).command(args);
    command.environment().put("JDK_JAVA_OPTIONS", "-Djdk.net.hosts.file=hosts");
    return command;
  }
}
