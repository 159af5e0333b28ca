package dev.agwp.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.sdk.testing.ServerProcess;
import dev.agwp.testing.Checkout;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import dev.agwp.testing.Command.Finished;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code agwp.jar} as a process of its own. */
@CiTier
final class CommandJarTest {
  private static final Path JAR = Checkout.path("server/cli/target/agwp.jar");
  private static final long BYTES_MAX = 6 * 1024 * 1024;

  private static ServerProcess server;

  @BeforeAll
  static void serve(@TempDir Path folder) {
    server = ServerProcess.start(folder);
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @Test
  void agwp_on_its_own_steers_a_server_and_goes_by_its_own_name() {
    String job = run("jobs", "enqueue", "alone", "{\"priority\": 3}").orThrow().strip();

    assertThat(run("jobs", "show", job, "--json").orThrow()).contains("\"priority\":3");
    assertThat(run("audit", "list").orThrow()).startsWith("TIME ");
    assertThat(run("doctor").orThrow()).containsPattern("ok +server");
    assertThat(run("queues", "pause", "typo").output()).contains("See agwp jobs list");
    assertThat(run("queues", "--db", "jdbc:sqlite:agwp.db").output()).endsWith("See agwp queues --help.\n");
    assertThat(run("--version").orThrow()).matches("agwp \\d\\S+\n");
    assertThat(run("completion", "bash").orThrow()).contains("_complete_agwp").doesNotContain("agwp-server");
  }

  @Test
  void agwp_enqueues_a_job_from_standard_input() {
    Stream<String> pipe = Stream.of("sh", "-c", "echo '{\"queue\": \"piped\"}' | \"$@\"", "sh");

    String job = run(Stream.concat(pipe, agwp("jobs", "enqueue", "--file", "-").stream()).toList()).orThrow().strip();

    assertThat(run("jobs", "show", job, "--json").orThrow()).contains("\"queue\":\"piped\"");
  }

  @Test
  void agwp_is_small() throws IOException {
    assertThat(Files.size(JAR)).isLessThan(BYTES_MAX);
  }

  @Test
  @Thorough
  void colours_and_a_bar_are_for_a_terminal_alone() {
    run("jobs", "enqueue", "shown").orThrow();

    assertThat(onATerminal("jobs", "cancel", "--queue", "shown", "--yes")).contains("#] 1 of 1 jobs");
    assertThat(onATerminal("doctor")).contains("\u001b[32mok");
    assertThat(run("doctor").orThrow()).doesNotContain("\u001b");
    assertThat(run("jobs", "retry", "--queue", "shown", "--state", "cancelled", "--yes").orThrow()).doesNotContain("#]");
  }

  private static Finished run(String... arguments) {
    return run(agwp(arguments));
  }

  private static String onATerminal(String... arguments) {
    String line = agwp(arguments).stream().map(word -> "'" + word + "'").collect(Collectors.joining(" "));
    String script = Command.installed("script", "bsdutils");
    boolean isOfBsd = System.getProperty("os.name").startsWith("Mac");
    return run(isOfBsd ? List.of(script, "-q", "/dev/null", "sh", "-c", line) : List.of(script, "-qec", line, "/dev/null")).orThrow();
  }

  private static List<String> agwp(String... arguments) {
    return Stream.concat(Command.java("-jar", JAR.toString()).stream(), Stream.of(arguments)).toList();
  }

  private static Finished run(List<String> command) {
    ProcessBuilder process = new ProcessBuilder(command);
    process.environment().keySet().removeAll(List.of("NO_COLOR", "CLICOLOR", "CLICOLOR_FORCE", "AGWP_TOKEN"));
    process.environment().put("AGWP_SERVER", server.uri().toString());
    return Command.run(process);
  }
}
