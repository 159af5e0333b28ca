package dev.agwp.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.testing.Command;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The launchers of the -bin.tar.gz write class-data archives to the user's cache on first use. */
@Thorough
@Timeout(600)
@SuppressWarnings("NullAway.Init") // JUnit sets the directory.
final class ClassDataCacheTest {
  private static final String SHARED = " picocli.CommandLine source: shared objects file";
  private static final String NOT_SHARED = " picocli.CommandLine source: file:";

  @TempDir
  private Path directory;

  @BeforeEach
  void unpack() throws IOException {
    BinaryArchive.unpack(directory.resolve("agwp"));
    Files.createDirectory(directory.resolve("home"), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
  }

  @Test
  void concurrent_first_runs_write_one_archive_and_hold_no_pipe() {
    // cat waits for every process that has inherited the pipe.
    String output = shell("for run in 1 2 3; do ag-lease --version 3>&1 200>&1 & done 2>&1 | cat");

    assertThat(output.lines()).hasSize(3).allMatch(line -> line.startsWith("ag-lease " + BinaryArchive.VERSION));
    assertThat(archives()).isEmpty();
    awaitTraining();
    assertThat(archives()).hasSize(1);
    assertThat(loadedClasses("ag-lease")).contains(SHARED);
  }

  @Test
  void archive_that_another_user_could_change_is_ignored() {
    shell("contract-diff --version");
    awaitTraining();
    assertThat(loadedClasses("contract-diff")).contains(SHARED);

    for (String path : List.of("home", "home/.cache/agwp-class-data", "home/.cache/agwp-class-data/*.jsa")) {
      shell("chmod g+w " + path);
      assertThat(loadedClasses("contract-diff")).as(path).contains(NOT_SHARED);
      shell("chmod g-w " + path);
    }
  }

  @Test
  void replaced_jar_gets_a_new_archive_and_only_two_are_kept() {
    shell("contract-diff --version");
    awaitTraining();
    String first = archives().get(0);
    shell("""
        cd home/.cache/agwp-class-data && rm *.tried && touch -t 202001010000 contract-diff-java17-1.jsa
        cd ../../../agwp/lib && cp -p contract-diff.jar new && mv new contract-diff.jar
        """);

    assertThat(loadedClasses("contract-diff")).contains(NOT_SHARED);

    awaitTraining();
    assertThat(archives()).hasSize(2).contains(first).doesNotContain("contract-diff-java17-1.jsa");
    assertThat(loadedClasses("contract-diff")).contains(SHARED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"unset HOME", "HOME=$HOME/missing", "export XDG_CACHE_HOME=/dev/null", "export JAVA_OPTS=-Xshare:auto"})
  void command_runs_silently_without_a_cache(String setting) {
    assertThat(shell(setting + "; agwp --version")).startsWith("agwp " + BinaryArchive.VERSION).hasLineCount(1);
    assertThat(directory.resolve("home")).isEmptyDirectory();
  }

  private void awaitTraining() {
    await().atMost(Duration.ofMinutes(4)).pollInterval(Duration.ofSeconds(1))
        .untilAsserted(() -> assertThat(cacheFiles()).anyMatch(name -> name.endsWith(".tried")).doesNotContain("training"));
  }

  private List<String> cacheFiles() {
    return shell("ls home/.cache/agwp-class-data").lines().toList();
  }

  private List<String> archives() {
    return cacheFiles().stream().filter(name -> name.endsWith(".jsa")).toList();
  }

  private String loadedClasses(String command) {
    return shell("JAVA_OPTS=-Xlog:class+load " + command + " --version");
  }

  private String shell(String script) {
    ProcessBuilder shell = new ProcessBuilder(Command.installed("bash", "bash"), "-ec", script).directory(directory.toFile());
    shell.environment().clear();
    shell.environment().putAll(Map.of("PATH", directory.resolve("agwp/bin") + ":" + System.getenv("PATH"), "JAVA_HOME",
        System.getProperty("java.home"), "HOME", directory.resolve("home").toString()));
    return Command.run(shell).orThrow();
  }
}
