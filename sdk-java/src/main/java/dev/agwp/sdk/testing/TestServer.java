package dev.agwp.sdk.testing;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.nullness.NullMarked;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A real server for the tests of your handlers: a process of its own, on a free port of this machine, with an empty SQLite file and no
 * tokens. It takes some seconds to start, so let the tests of a class share one and give each a queue of its own.
 */
@NullMarked
public final class TestServer implements AutoCloseable {
  private static final String JAR_VARIABLE = "AGWP_SERVER_JAR";
  private static final String PROGRAM = "agwp-server";
  private static final String LOG = "server.log";

  private final Path folder;
  private final Serving serving;
  private final AgwpClient client;
  private final Thread atExit = new Thread(this::stop, "agwp-test-server");

  private TestServer(Path folder, Serving serving) {
    this.folder = folder;
    this.serving = serving;
    client = AgwpClient.builder(serving.uri()).build();
  }

  /**
   * Starts the jar that the environment variable {@code AGWP_SERVER_JAR} names, else {@code agwp-server} on the PATH, and returns when it
   * takes calls. The server inherits no {@code AGWP_*} or {@code OTEL_*} variable.
   *
   * @param options more of {@code agwp-server serve}
   * @throws IllegalStateException when there is neither, or it does not start; the message has what it said
   */
  public static TestServer start(String... options) {
    return start(System.getenv(), List.of(options));
  }

  static TestServer start(Map<String, String> environment, List<String> options) {
    Function<Path, List<String>> program = programIn(environment);
    try {
      Path folder = Files.createTempDirectory("agwp-test-server");
      Optional<Serving> serving = Serving.start(program.apply(folder), "jdbc:sqlite:" + folder.resolve("agwp.db"), options,
          ProcessBuilder.Redirect.to(folder.resolve(LOG).toFile()));
      if (serving.isEmpty()) {
        String said = logIn(folder);
        remove(folder);
        throw new IllegalStateException(PROGRAM + " did not start; its output:\n" + said);
      }
      TestServer server = new TestServer(folder, serving.get());
      Runtime.getRuntime().addShutdownHook(server.atExit);
      return server;
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** The command line, for the folder that the server gets. */
  private static Function<Path, List<String>> programIn(Map<String, String> environment) {
    String jar = environment.getOrDefault(JAR_VARIABLE, "");
    if (jar.isEmpty()) {
      Path program = onPath(environment.getOrDefault("PATH", ""));
      return folder -> List.of(program.toString());
    }
    if (!Files.isRegularFile(Path.of(jar))) {
      throw new IllegalStateException(
          JAR_VARIABLE + " must be the path of agwp-server.jar, and there is no file " + Path.of(jar).toAbsolutePath());
    }
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    // The first two make a short life cheap. With the third, what the server unpacks is removed with the folder.
    return folder -> List.of(java, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Djava.io.tmpdir=" + folder, "-jar", jar);
  }

  private static Path onPath(String folders) {
    return Stream.of(folders.split(File.pathSeparator)).map(folder -> new File(folder, PROGRAM))
        .filter(file -> file.isFile() && file.canExecute()).findFirst()
        .orElseThrow(() -> new IllegalStateException(
            "no server to test with: set " + JAR_VARIABLE + " to the path of agwp-server.jar, or put " + PROGRAM + " on the PATH"))
        .toPath();
  }

  /** Where it listens, for example {@code http://127.0.0.1:41873}. */
  public URI uri() {
    return serving.uri();
  }

  /** A client of it with the default options, which is closed with it. */
  public AgwpClient client() {
    return client;
  }

  /** What it has logged so far, until it is closed; with {@code "--log-level", "debug"} a line for each request. */
  public String log() {
    return logIn(folder);
  }

  private static String logIn(Path folder) {
    try {
      return new String(Files.readAllBytes(folder.resolve(LOG)), StandardCharsets.UTF_8);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Ends the server and removes its files, as the end of this Java runtime would. */
  @Override
  public void close() {
    stop();
    try {
      Runtime.getRuntime().removeShutdownHook(atExit);
    } catch (IllegalStateException ending) {
      // The hook runs, and finds nothing left to do.
    }
  }

  private synchronized void stop() {
    client.close();
    serving.kill();
    if (Files.exists(folder)) {
      remove(folder);
    }
  }

  private static void remove(Path folder) {
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
