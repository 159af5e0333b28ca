package dev.agwp.compat;

import dev.agwp.sdk.testing.HostedServer;
import dev.agwp.spec.Contract;
import dev.agwp.testing.History;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The versions that the gate compares: the first release, the newest release, and {@code current}, which is this checkout. */
public final class Releases {
  /** The release without fencing tokens (ADR-0012). */
  public static final String FIRST = "1.0.0";
  public static final String CURRENT = "current";
  private static final Path SPEC = Path.of("../spec").toAbsolutePath().normalize();
  private static final Map<String, Contract> CONTRACTS = new ConcurrentHashMap<>();

  private Releases() {}

  /** The first release and the newest. */
  public static List<String> released() {
    return releasedIn(SPEC);
  }

  static List<String> releasedIn(Path spec) {
    List<Path> releases = History.releases(spec.resolve("released"));
    return List.of(FIRST, releases.get(releases.size() - 1).getFileName().toString());
  }

  public static String newest() {
    return released().get(1);
  }

  /** The two releases and {@link #CURRENT}, oldest first. */
  public static List<String> all() {
    return Stream.concat(released().stream(), Stream.of(CURRENT)).toList();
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
    return release.equals(CURRENT) ? Path.of("../server/app/target/agwp-server.jar") : Release.of(release).serverJar();
  }

  /** The options with which the server of a release accepts the same calls as a {@link HostedServer}. */
  public static String[] serverOptions(String release) {
    return release.equals(FIRST) ? new String[0] : new String[] {"--webhook-host", HostedServer.WEBHOOK_HOST};
  }

  public static Path workerJar(String release) {
    return release.equals(CURRENT) ? Path.of("../sdk-java/worker/target/ag-worker.jar") : Release.of(release).workerJar();
  }
}
