package dev.agwp.compat;

import dev.agwp.testing.Command;
import dev.agwp.testing.History;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Assumptions;

/**
 * The server and the worker of a release, built from exactly its commit. A commit never changes, so its build is kept in the user's cache.
 *
 * @param version a version in spec/released
 */
public record Release(String version, Path folder) {
  private static final Path ROOT = Path.of("").toAbsolutePath().getParent();
  private static final Path BUILT = Path.of(System.getenv().getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache"))
      .resolve("agwp/releases");
  private static final List<String> MODULES_OF_1_X = List.of("spec", "server", "sdk-java");
  private static final List<String> MODULES = List.of("spec/attestation", "spec", "spec/checks", "spec/contract-diff", "sdk-java", "sdk-java/worker",
      "server", "server/cli", "server/app");

  public Path serverJar() {
    return folder.resolve(isVersion1() ? "server" : "server/app").resolve("target/agwp-server.jar");
  }

  Path workerJar() {
    return folder.resolve(isVersion1() ? "sdk-java" : "sdk-java/worker").resolve("target/ag-worker.jar");
  }

  private boolean isVersion1() {
    return version.startsWith("1.");
  }

  /** Skips the test where this folder has no history to build from; in CI that fails. */
  public static synchronized Release of(String version) {
    if (!Releases.released().contains(version)) {
      throw new AssertionError("there is no release " + version + " in spec/released");
    }
    Optional<Release> found = find(version);
    if (found.isEmpty()) {
      String what = "the commit of release " + version + " is not in the history of this folder: git fetch --unshallow --tags";
      if (System.getenv("CI") != null) {
        throw new AssertionError(what);
      }
      Assumptions.abort("skipped: " + what);
    }
    if (!found.get().isBuilt()) {
      buildWhatIsMissing();
    }
    return found.get();
  }

  /** Whether the history of this folder has the commit of a release. */
  public static boolean isCommitted(String version) {
    return find(version).isPresent();
  }

  private static Optional<Release> find(String version) {
    return commitOf(version).map(commit -> new Release(version, BUILT.resolve(commit)));
  }

  private static Optional<String> commitOf(String version) {
    return History.commitsThatAdded(ROOT, "spec/released/" + version + "/SHA256SUMS").stream().findFirst();
  }

  private boolean isBuilt() {
    return Files.exists(serverJar()) && Files.exists(workerJar());
  }

  /** With all others that are run, in one run of Maven: most of what a build takes by itself is its start. */
  private static void buildWhatIsMissing() {
    List<Release> missing = Releases.released().stream().flatMap(version -> find(version).stream())
        .filter(release -> !release.isBuilt()).toList();
    StringBuilder told = new StringBuilder();
    missing.forEach(release -> told.append(release.unpack()));
    String modules = missing.stream().flatMap(release -> (release.isVersion1() ? MODULES_OF_1_X : MODULES).stream().map(release.folder::resolve))
        .map(module -> "<module>" + BUILT.relativize(module) + "</module>").collect(Collectors.joining());
    try {
      Files.writeString(BUILT.resolve("pom.xml"), "<project><modelVersion>4.0.0</modelVersion><groupId>dev.agwp.released</groupId>"
          + "<artifactId>all</artifactId><version>1</version><packaging>pom</packaging><modules>" + modules + "</modules></project>");
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    told.append(Maven.build(BUILT, "-T1C", "-DskipTests", "package"));
    missing.stream().filter(release -> !release.isBuilt()).findFirst().ifPresent(release -> {
      throw new AssertionError("release " + release.version + " does not build:\n" + told);
    });
  }

  /** Without its tests, which would be compiled for nothing. */
  private String unpack() {
    try {
      Files.createDirectories(folder);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    Path archive = folder.resolve("source.tar");
    String archived = Command.run(ROOT, List.of("git", "archive", "--format=tar", "--output=" + archive, folder.getFileName().toString(), "--", ".",
        ":(exclude,glob)*/src/test/**", ":(exclude,glob)*/*/src/test/**")).output();
    return archived + Command.run(folder, List.of("tar", "-xf", archive.toString())).output();
  }
}
