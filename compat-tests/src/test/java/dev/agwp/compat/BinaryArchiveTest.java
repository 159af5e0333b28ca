package dev.agwp.compat;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.sdk.testing.PrivateAuthority;
import dev.agwp.sdk.testing.ServerProcess;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import dev.agwp.testing.Command.Finished;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;

/** Uses the unpacked archive from another directory. ManualExamplesTest runs the README tour with it. */
@CiTier
final class BinaryArchiveTest {
  private static final List<String> COMMANDS = List.of("agwp", "agwp-server", "ag-worker", "ag-lease", "contract-diff");
  private static final Path BUILT = Path.of("../server/dist/target/agwp").toAbsolutePath();

  private static Path home;

  @TempDir
  private Path directory;

  @BeforeAll
  static void unpack(@TempDir Path parent) throws IOException {
    home = BinaryArchive.unpack(parent.resolve("path with spaces"));
  }

  @ParameterizedTest
  @FieldSource("COMMANDS")
  void launcher_works_through_a_chain_of_symbolic_links(String name) throws IOException {
    Files.createSymbolicLink(directory.resolve("absolute"), home.resolve("bin/" + name));
    Path link = Files.createSymbolicLink(Files.createDirectory(directory.resolve("bin")).resolve("relative"), Path.of("../absolute"));

    assertThat(run(Map.of(), link.toString(), "--version").orThrow()).startsWith(name + " " + BinaryArchive.VERSION);
  }

  @ParameterizedTest
  @CsvSource({"agwp, doc, doctor", "agwp-server serve, --health, --health-port", "ag-worker, --onc, --once", "ag-lease, --rep, --repo",
      "contract-diff, chang, changelog"})
  void bash_completes_subcommands_and_options(String words, String prefix, String expected) {
    String script = """
        enable -n compopt 2> /dev/null # It works only in an interactive shell.
        COMP_LINE=$2; COMP_WORDS=($2); COMP_CWORD=$((${#COMP_WORDS[@]} - 1))
        source "$1/completions/${COMP_WORDS[0]}.bash"
        "_complete_${COMP_WORDS[0]}"
        echo "${COMPREPLY[@]}"
        """;

    Finished bash = Command.run(directory, List.of(Command.installed("bash", "bash"), "-c", script, "bash", home.toString(), words + " " + prefix));

    assertThat(bash.orThrow().strip()).isEqualTo(expected);
  }

  @Test
  void archive_contains_licences_windows_launchers_and_fish_completions() {
    assertThat(home.resolve("LICENSE")).hasSameBinaryContentAs(Path.of("../LICENSE"));
    assertThat(home.resolve("licenses/THIRD-PARTY.txt")).content().contains("sqlite-jdbc", "slf4j-simple", "snakeyaml").doesNotContain("junit");
    assertThat(home.resolve("licenses")).isDirectoryRecursivelyContaining("glob:**/jackson-core-*/META-INF/NOTICE");
    assertThat(home.resolve("lib")).isDirectoryNotContaining("glob:**.jsa");
    for (String name : COMMANDS) {
      assertThat(home.resolve("bin/" + name + ".cmd")).content().startsWith("@echo off\r\n");
      assertThat(home.resolve("completions/" + name + ".fish")).content().startsWith("complete -c " + name + " ");
    }
  }

  @Test
  void missing_java_is_reported() {
    Command.run(directory, List.of("sh", "-c", "ln -s \"$(command -v readlink)\" .")).orThrow();

    assertCannotStart(Map.of("JAVA_HOME", "", "PATH", directory.toString()), "Java was not found");
    assertCannotStart(Map.of("JAVA_HOME", directory.toString()), "which has no bin/java");
  }

  @Test
  void old_java_is_reported_with_or_without_a_release_file() throws IOException {
    Path java = Files.createDirectory(directory.resolve("bin")).resolve("java");
    Files.writeString(java, "#!/bin/sh\necho 'openjdk version \"1.8.0_402\"' >&2\n");
    Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
    assertCannotStart(Map.of("JAVA_HOME", directory.toString()), "is version 1.8.0_402");

    Files.writeString(directory.resolve("release"), "JAVA_VERSION=\"16.0.2\"\n");
    assertCannotStart(Map.of("JAVA_HOME", directory.toString()), "is version 16.0.2");
  }

  @ParameterizedTest
  @FieldSource("COMMANDS")
  void java_opts_reach_the_jvm_and_the_built_launcher_uses_its_class_data_archive(String name) {
    assertThat(run(Map.of("JAVA_OPTS", "-Xmx256m -Xlog:class+load"), BUILT.resolve("bin/" + name).toString(), "--version").orThrow())
        .contains(" picocli.CommandLine source: shared objects file");
  }

  @Test
  void train_command_writes_a_class_data_archive_that_the_launcher_uses() throws IOException {
    // Java 17 does not archive the classes of a jar whose path contains a space.
    String server = BinaryArchive.unpack(directory.resolve("copy")).resolve("bin/agwp-server").toString();

    run(Map.of(), server, "train").orThrow();

    assertThat(run(Map.of("JAVA_OPTS", "-Xlog:class+load"), server, "--version").orThrow()).contains(" dev.agwp.app.Main source: shared objects");
  }

  @Test
  void server_logs_its_database_and_dashboard_and_stops_on_sigterm() throws IOException, InterruptedException {
    Path log = directory.resolve("server.log");
    Process server = command(Map.of(), "agwp-server", "serve", "--port", "0").redirectError(log.toFile()).start();
    try {
      String firstLine = server.inputReader(UTF_8).readLine();
      assertThat(firstLine).matches("agwp-server \\S+ serves http://127.0.0.1:\\d+");
      String url = firstLine.substring(firstLine.indexOf("http"));
      await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> assertThat(log).content()
          .contains("Database: SQLite, " + directory.toRealPath().resolve("agwp.db"), "Dashboard: " + url + "/ui\n"));
      assertThat(server.children()).as("Java replaces the launcher's process").isEmpty();

      Command.signal("TERM", server.toHandle());

      assertThat(server.waitFor(1, TimeUnit.MINUTES)).isTrue();
      assertThat(server.exitValue()).isZero();
      assertThat(server.inputReader(UTF_8).lines()).isEmpty();
    } finally {
      server.descendants().forEach(ProcessHandle::destroyForcibly);
      server.destroyForcibly();
    }
  }

  @Test
  void clients_read_server_token_and_ca_file_from_the_environment_and_options_override_them() {
    PrivateAuthority tls = PrivateAuthority.in(directory);
    String token = run(Map.of(), "agwp-server", "token", "create", "--db=jdbc:sqlite:agwp.db", "--principal=me", "--scope=enqueue,work,read")
        .orThrow().lines().filter(line -> line.startsWith("agwp_")).findFirst().orElseThrow();
    String ca = tls.ca().toString();
    try (ServerProcess server = ServerProcess.startWith(directory, "--tls-cert=" + tls.certificate(), "--tls-key=" + tls.key())) {
      String url = server.uri().toString();
      Map<String, String> valid = Map.of("AGWP_SERVER", url, "AGWP_TOKEN", token, "AGWP_CA_FILE", ca);
      Map<String, String> invalid = Map.of("AGWP_SERVER", "not a URL", "AGWP_TOKEN", token, "AGWP_CA_FILE", "missing.pem");

      String job = run(valid, "agwp", "jobs", "enqueue", "greet").orThrow().strip();
      assertThat(run(valid, "ag-lease", "--repo", "r", "--path", "p", "--", "printf", "[%s]", "a b", "", "*").orThrow()).isEqualTo("[a b][][*]");
      run(valid, "ag-worker", "--queue", "greet", "--once", "--", "true").orThrow();

      assertThat(run(invalid, "agwp", "jobs", "show", job, "--server", url, "--ca-file", ca).orThrow()).containsPattern("state +passed");
      run(invalid, "ag-lease", "--server", url, "--ca-file", ca, "--repo", "r", "--path", "p", "--", "true").orThrow();
    }
  }

  @ParameterizedTest
  @CsvSource({"'', specify --server URL or set AGWP_SERVER", "not a URL, 'AGWP_SERVER: '"})
  void empty_or_malformed_server_variable_is_a_usage_error(String value, String message) {
    Finished worker = run(Map.of("AGWP_SERVER", value), "ag-worker", "--queue", "greet", "--", "true");

    assertThat(worker.output()).contains(message);
    assertThat(worker.status()).isEqualTo(2);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void dockerfile_makes_every_jar_an_executable_command() throws IOException {
    runDockerfileSteps();

    for (String name : COMMANDS) {
      assertThat(run(Map.of(), directory.resolve("bin/" + name).toString(), "--version").orThrow()).startsWith(name + " " + BinaryArchive.VERSION);
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void server_command_of_the_image_opens_sqlite_without_a_temporary_directory() throws IOException {
    runDockerfileSteps();
    Files.writeString(directory.resolve("arguments"), "--db jdbc:sqlite:image.db");

    run(Map.of("JDK_JAVA_OPTIONS", "-Djava.io.tmpdir=" + directory.resolve("missing")), directory.resolve("bin/agwp-server").toString(),
        "token", "create", "--principal=me", "--scope=read", "@arguments").orThrow();

    assertThat(directory.resolve("image.db")).isNotEmptyFile();
  }

  /** Runs the shell steps of the Dockerfile, with the test's directory as the root of the image. */
  private void runDockerfileSteps() throws IOException {
    List<String> steps = Files.readString(Path.of("../server/deploy/Dockerfile")).replace("\\\n", "").lines()
        .filter(line -> line.startsWith("RUN ") && line.contains("/files/"))
        .map(line -> line.substring("RUN ".length()).replaceAll("(?<!/files)/app\\b", directory + "/app").replace("/files/", "./")).toList();
    String script = "cp -R \"$1/lib\" app; JAVA=$2; " + String.join(" && ", steps);
    Command.installed("unzip", "unzip");
    Command.run(directory, List.of("sh", "-c", script, "sh", home.toString(), Command.ofJdk("java"))).orThrow();
  }

  private void assertCannotStart(Map<String, String> environment, String message) {
    Finished launcher = run(environment, "agwp", "--version");
    assertThat(launcher.output()).startsWith("agwp: ").contains(message, "Java 17 or later").hasLineCount(1);
    assertThat(launcher.status()).isEqualTo(127);
  }

  private Finished run(Map<String, String> environment, String launcher, String... arguments) {
    return Command.run(command(environment, launcher, arguments));
  }

  /** The launcher is a name in the archive's bin directory, or an absolute path. */
  private ProcessBuilder command(Map<String, String> environment, String launcher, String... arguments) {
    List<String> line = Stream.concat(Stream.of(home.resolve("bin").resolve(launcher).toString()), Stream.of(arguments)).toList();
    ProcessBuilder command = new ProcessBuilder(line).directory(directory.toFile());
    command.environment().keySet().removeIf(name -> name.startsWith("AGWP_"));
    command.environment().put("JAVA_HOME", System.getProperty("java.home"));
    command.environment().put("JAVA_OPTS", "-XX:TieredStopAtLevel=1");
    // Without a cache, no launcher trains in the background.
    command.environment().put("XDG_CACHE_HOME", "/dev/null");
    command.environment().putAll(environment);
    return command;
  }
}
