package dev.agwp.sdk.testing;

import dev.agwp.testing.Checkout;
import dev.agwp.testing.Command;
import dev.agwp.testing.Command.Finished;
import dev.agwp.testing.JavaProgram;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A server as its users run it: a process of its own, by default the one of this build on a free port, with an empty SQLite file. */
public final class ServerProcess implements AutoCloseable {
  private static final Path JAR = Checkout.path(System.getProperty("agwp.server.jar", "server/app/target/agwp-server.jar"));

  private final Serving serving;

  private ServerProcess(Serving serving) {
    this.serving = serving;
  }

  public static ServerProcess start(Path folder) {
    return startWith(folder);
  }

  /** @param options more of {@code serve} */
  public static ServerProcess startWith(Path folder, String... options) {
    return start(JAR, "jdbc:sqlite:" + folder.resolve("agwp.db"), options);
  }

  /**
   * @param jar the server of this build or of a release
   * @param options more of {@code serve}
   */
  public static ServerProcess start(Path jar, String databaseUrl, String... options) {
    return start(program(jar), databaseUrl, options);
  }

  /** The command line of a server, which {@code serve} and its options follow. */
  public static List<String> program(Path jar) {
    requireBuilt(jar);
    // The server of a release is started a few times: to keep its classes takes longer than it saves.
    return jar.equals(JAR) ? program().command() : Command.java("-jar", jar.toAbsolutePath().toString());
  }

  /** @param program of {@link #program(Path)}, or the like */
  public static ServerProcess start(List<String> program, String databaseUrl, String... options) {
    // The log goes to the build's output, where the start-up lines of every server would be noise.
    List<String> quiet = Stream.concat(Stream.of("--log-level", "warn"), Stream.of(options)).toList();
    return started(Serving.start(program, databaseUrl, quiet, ProcessBuilder.Redirect.INHERIT));
  }

  /** For a server whose log would mislead who reads the output of the build. */
  public static ServerProcess startWithoutLog(Path jar, String databaseUrl) {
    return started(Serving.start(program(jar), databaseUrl, List.of(), ProcessBuilder.Redirect.DISCARD));
  }

  private static ServerProcess started(Optional<Serving> serving) {
    return new ServerProcess(serving.orElseThrow(() -> new IllegalStateException("the server did not start")));
  }

  /** That of this build. */
  static Path jar() {
    requireBuilt(JAR);
    return JAR;
  }

  private static void requireBuilt(Path jar) {
    if (!jar.toFile().isFile()) {
      throw new IllegalStateException(jar + " is missing: run mvn verify in the root folder, or mvn -pl sdk-java/it -am verify");
    }
  }

  /** Runs another command of the server of this build, for example {@code key add}, to its end. */
  public static Finished command(String... arguments) {
    return Command.run(Path.of("."), program().command(arguments));
  }

  private static JavaProgram program() {
    return JavaProgram.ofJar(JAR, JAR.resolveSibling("agwp-server.jsa"));
  }

  public URI uri() {
    return serving.uri();
  }

  public long pid() {
    return serving.process().pid();
  }

  /** From now on it takes connections and answers none. */
  public void suspend() {
    Command.signal("STOP", serving.process().toHandle());
  }

  /** Asks it to end, as an operator does; when this returns another server can listen on its port. */
  public void stop() {
    Command.signal("TERM", serving.process().toHandle());
    serving.process().onExit().orTimeout(1, TimeUnit.MINUTES).join();
  }

  /** Kills it, as a crash does; when this returns another server can listen on its port. */
  @Override
  public void close() {
    serving.kill();
  }
}
