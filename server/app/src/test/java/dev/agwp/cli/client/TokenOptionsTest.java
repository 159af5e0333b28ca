package dev.agwp.cli.client;

import static dev.agwp.app.AgwpCommand.here;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agwp.server.caller.Scope;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;

/** The options from which {@code agwp} gets its token. GateInCiTest has the renewal of OIDC tokens. */
final class TokenOptionsTest {
  private final TestDatabase database = TestDatabase.sqlite();
  private final String first = database.aToken("ci", Scope.READ);
  private final String second = database.aToken("ci", Scope.READ);
  private final Api api = database.serve();
  private final Path file;

  TokenOptionsTest(@TempDir Path directory) {
    file = directory.resolve("token");
  }

  @AfterEach
  void stop() {
    database.close();
  }

  @Test
  void each_request_uses_the_current_token() throws IOException {
    Files.writeString(file, first);
    Server server = connectWithFile();
    database.revoke(first);
    assertThatThrownBy(() -> server.readOnly(server.api()::listQueues)).isInstanceOf(CallFailed.class).hasMessageContaining("valid token");

    Files.writeString(file, second + "\n");

    assertAuthenticated(server);
  }

  @Test
  void last_token_is_used_while_the_file_is_being_replaced() throws IOException {
    Files.writeString(file, first);
    Server server = connectWithFile();
    Files.writeString(file, second);
    assertAuthenticated(server);
    database.revoke(first);

    Files.writeString(file, "");
    assertAuthenticated(server);
    Files.delete(file);
    assertAuthenticated(server);
  }

  @Test
  void token_file_may_have_a_byte_order_mark_and_crlf() throws IOException {
    Files.writeString(file, "\uFEFF" + first + "\r\n");

    assertAuthenticated(connectWithFile());
  }

  @Test
  void unusable_token_file_is_reported_with_its_name_and_the_cause() throws IOException {
    assertThatThrownBy(this::connectWithFile).hasMessage("--token-file: " + file + ": does not exist");
    Files.writeString(file, first, StandardCharsets.UTF_16);
    assertThatThrownBy(this::connectWithFile).hasMessageStartingWith("--token-file: " + file + ": is not UTF-8 text");
    Files.writeString(file, "\n");
    assertThatThrownBy(this::connectWithFile).hasMessage("--token-file: there is no token in " + file);
    Files.writeString(file, "token: " + first);
    assertThatThrownBy(this::connectWithFile).hasMessageContaining(file + " does not contain a token").hasMessageNotContaining(first);
  }

  @Test
  @CiTier
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void pipe_is_read_once() throws IOException {
    Command.run(file.getParent(), List.of("mkfifo", "token")).orThrow();
    new ProcessBuilder("sh", "-c", "echo \"$0\" > \"$1\"", first, file.toString()).start();

    assertAuthenticated(connectWithFile());
  }

  @Test
  void oidc_audience_is_rejected_if_ambiguous_empty_or_unencrypted() {
    String server = "--server=" + api.base();

    assertThat(here("queues", server, "--github-oidc-audience=agwp", "--token-file=" + file).err()).contains("either --token-file or");
    assertThat(here("queues", server, "--github-oidc-audience=").err()).contains("is empty");
    assertThatThrownBy(() -> connect("--server=http://agwp.example", "--github-oidc-audience=agwp")).hasMessageContaining("use https");
  }

  private static void assertAuthenticated(Server server) {
    assertThat(server.api().listQueues().getQueues()).isEmpty();
  }

  private Server connectWithFile() {
    return connect("--server=" + api.base(), "--token-file=" + file);
  }

  /** Sends no request. */
  private static Server connect(String... arguments) {
    return CommandLine.populateCommand(new Options(), arguments).server.connect();
  }

  private static final class Options {
    @Mixin
    private ServerOption server;
  }
}
