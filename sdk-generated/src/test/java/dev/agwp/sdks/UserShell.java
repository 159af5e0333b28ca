package dev.agwp.sdks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.testing.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/** Runs a README's commands as a user does, outside the checkout. */
final class UserShell {
  static final Path CHECKOUT = Path.of("").toAbsolutePath().getParent();

  private UserShell() {}

  /** A snapshot of the work tree, unlike a clone, includes uncommitted changes. */
  static void snapshotWorkTree(Path repository) {
    bash(repository, Map.of("GIT_DIR", repository.toString(), "GIT_INDEX_FILE", repository.resolve("index").toString()), """
        export GIT_CONFIG_GLOBAL=/dev/null
        git init --quiet --bare
        git --work-tree "$CHECKOUT" add --all
        git --work-tree "$CHECKOUT" -c gc.auto=0 -c user.name=test -c user.email=test@agwp.example commit --quiet --message Snapshot
        """);
  }

  /** Selects a local repository that shares the user's downloads, but neither reads nor writes the user's dev.agwp artifacts. */
  static String isolatedMavenOptions(Path directory) throws IOException {
    Path shared = Path.of(System.getProperty("localRepository"));
    Path isolated = directory.resolve("maven");
    linkAllExcept("dev", shared, isolated);
    linkAllExcept("agwp", Files.createDirectories(shared.resolve("dev")), isolated.resolve("dev"));
    return System.getenv().getOrDefault("MAVEN_OPTS", "") + " -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Dmaven.repo.local=" + isolated;
  }

  private static void linkAllExcept(String excluded, Path source, Path links) throws IOException {
    Files.createDirectories(links);
    try (Stream<Path> entries = Files.list(source)) {
      for (Path entry : entries.filter(path -> !path.endsWith(excluded)).toList()) {
        Files.createSymbolicLink(links.resolve(entry.getFileName()), entry);
      }
    }
  }

  static String bash(Path workingDirectory, Map<String, String> environment, String script) {
    ProcessBuilder process = new ProcessBuilder("bash", "-ec", script).directory(workingDirectory.toFile());
    process.environment().put("CHECKOUT", CHECKOUT.toString());
    process.environment().putAll(environment);
    Command.Finished finished = Command.run(process);
    assertThat(finished.status()).as("%s%n%s", script, finished.output()).isZero();
    return finished.output();
  }
}
