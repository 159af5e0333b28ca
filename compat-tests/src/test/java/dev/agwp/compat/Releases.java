package dev.agwp.compat;

import dev.agwp.sdk.testing.HostedServer;
import dev.agwp.spec.Contract;
import dev.agwp.testing.History;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The releases there are: a folder each in spec/released, from the oldest on, and {@code current}, which is what stands here today. */
public final class Releases {
  public static final String CURRENT = "current";
  /** Commits of main that count as released, with the Maven version of each. */
  static final Map<String, String> RELEASED_COMMITS = Map.of("c026766b", "1.5.0", "d35a6153", "1.7.0", "c5630b3e", "1.10.0-SNAPSHOT");
  private static final Path SPEC = Path.of("../spec").toAbsolutePath().normalize();
  private static final Map<String, Contract> CONTRACTS = new ConcurrentHashMap<>();

  private Releases() {}

  public static List<String> released() {
    return releasedIn(SPEC);
  }

  static List<String> releasedIn(Path spec) {
    return History.releases(spec.resolve("released")).stream().map(folder -> folder.getFileName().toString()).toList();
  }

  /** Everything that programs may have been written against: the releases, and the commits of main that count as released. */
  public static List<String> promised() {
    return Stream.concat(released().stream(), RELEASED_COMMITS.keySet().stream().sorted()).toList();
  }

  /** The Maven version of a release or a released commit. */
  public static String versionOf(String release) {
    return RELEASED_COMMITS.getOrDefault(release, release);
  }

  public static String newest() {
    List<String> released = released();
    return released.get(released.size() - 1);
  }

  /** From the oldest to today. */
  static List<String> all() {
    return Stream.concat(released().stream(), Stream.of(CURRENT)).toList();
  }

  /** Those whose servers and clients the tests build and run: the oldest and the newest, or all where that is asked for. */
  public static List<String> built() {
    return builtOf(SPEC);
  }

  static List<String> builtOf(Path spec) {
    List<String> released = releasedIn(spec);
    return Thorough.ASKED ? released : Stream.of(released.get(0), released.get(released.size() - 1)).distinct().toList();
  }

  /** The {@link #built} ones and today's. */
  public static List<String> builtAndToday() {
    return Stream.concat(built().stream(), Stream.of(CURRENT)).toList();
  }

  /** Whether a release is the one named, or came after it. */
  public static boolean isSince(String release, String version) {
    return release.equals(CURRENT) || Version.parse(release).compareTo(Version.parse(version)) >= 0;
  }

  public static Contract contract(String release) {
    return CONTRACTS.computeIfAbsent(release, key -> {
      if (key.equals(CURRENT)) {
        return Contract.load();
      }
      try {
        return Contract.parse(Files.readString(SPEC.resolve("released").resolve(key).resolve("openapi.yaml")));
      } catch (IOException unreadable) {
        throw new UncheckedIOException(unreadable);
      }
    });
  }

  public static Path serverJar(String release) {
    return release.equals(CURRENT) ? Path.of("../server/target/agwp-server.jar") : Release.of(release).serverJar();
  }

  /** With which the server of a release takes the calls that a {@link HostedServer} takes. */
  public static String[] serverOptions(String release) {
    return isSince(release, "1.7.0") ? new String[] {"--webhook-host", HostedServer.WEBHOOK_HOST} : new String[0];
  }

  public static Path workerJar(String release) {
    return release.equals(CURRENT) ? Path.of("../sdk-java/target/ag-worker.jar") : Release.of(release).workerJar();
  }
}
