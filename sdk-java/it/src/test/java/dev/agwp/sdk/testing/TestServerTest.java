package dev.agwp.sdk.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.agwp.sdk.NoAnswerException;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How the test kit finds a server, and what it leaves. With a jar it is run by the example of the README. */
final class TestServerTest {
  @TempDir
  private Path folder;

  @Test
  void a_test_server_from_the_path_leaves_no_process_and_no_file() throws IOException {
    Path told = folder.resolve("database");
    String server = "'" + String.join("' '", ServerProcess.program(ServerProcess.jar())) + "'";
    // The script does not become the server, and outlives it.
    TestServer started = TestServer.start(onThePath("echo \"${3#jdbc:sqlite:}\" > '" + told + "'\n" + server + " \"$@\"\ntrue"),
        List.of("--log-level", "debug"));
    Path database = Path.of(Files.readString(told).strip());
    try (started) {
      assertThat(started.client().listQueues().getQueues()).isEmpty();
      assertThat(database).isRegularFile();
      await().untilAsserted(() -> assertThat(started.log()).contains("GET v1/queues 200"));
    }

    assertThatThrownBy(started.client()::listQueues).isInstanceOf(NoAnswerException.class).hasMessageContaining("the connection was refused");
    assertThat(database.getParent()).doesNotExist();
    started.close();
  }

  @Test
  void a_test_server_that_does_not_start_is_told_in_its_own_words() throws IOException {
    Map<String, String> environment = onThePath("echo \"Unknown option: $4\" >&2");

    assertThatIllegalStateException().isThrownBy(() -> TestServer.start(environment, List.of("--typo")))
        .withMessage("agwp-server did not start; its output:\nUnknown option: --typo\n");
  }

  @Test
  void without_a_server_the_test_kit_says_how_to_give_it_one() {
    assertThatIllegalStateException().isThrownBy(() -> TestServer.start(Map.of("PATH", folder.toString()), List.of()))
        .withMessage("no server to test with: set AGWP_SERVER_JAR to the path of agwp-server.jar, or put agwp-server on the PATH");
    assertThatIllegalStateException().isThrownBy(() -> TestServer.start(Map.of("AGWP_SERVER_JAR", "typo.jar"), List.of()))
        .withMessage("AGWP_SERVER_JAR must be the path of agwp-server.jar, and there is no file " + Path.of("typo.jar").toAbsolutePath());
  }

  @Test
  void test_server_inherits_no_server_variables() throws IOException {
    ProcessBuilder tests = new ProcessBuilder(Command.java("-cp", System.getProperty("java.class.path"), StartsTestServer.class.getName()));
    tests.environment().putAll(onThePath("echo config=$AGWP_CONFIG otel=$OTEL_SERVICE_NAME other=$MY_AGWP_SETTING pid=$AGWP_STOP_WITH_PID >&2"));
    tests.environment()
        .putAll(Map.of("AGWP_SERVER_JAR", "", "AGWP_CONFIG", "production.yaml", "OTEL_SERVICE_NAME", "production", "MY_AGWP_SETTING", "kept"));

    assertThat(Command.run(tests).output()).containsPattern("config= otel= other=kept pid=\\d+");
  }

  /** Runs in a separate process, because a JVM cannot change its own environment. */
  static final class StartsTestServer {
    public static void main(String[] args) {
      TestServer.start().close();
    }
  }

  private Map<String, String> onThePath(String script) throws IOException {
    assertThat(Files.writeString(folder.resolve("agwp-server"), "#!/bin/sh\n" + script + "\n").toFile().setExecutable(true)).isTrue();
    return Map.of("PATH", folder.toString());
  }
}
