package dev.agwp.cli.gate.local;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.agwp.cli.client.CallFailed;
import java.io.IOException;
import java.io.OutputStream;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;

/** Another jar of this installation, run as a process that ends with this one, even if this one is killed. */
final class ChildProgram implements AutoCloseable {
  /**
   * Job control gives the program its own process group, so that Ctrl-C reaches only the gate, which still needs the server to cancel its checks.
   * A line on standard input stops the program. If the input ends instead, the gate was killed, and the program is stopped after a delay.
   */
  private static final String SUPERVISOR = """
      delay=$1
      shift
      set -m
      "$@" < /dev/null &
      child=$!
      { read -r || sleep "$delay"; kill "$child"; } <&0 > /dev/null 2>&1 &
      watcher=$!
      trap '' HUP INT QUIT TERM
      exec > /dev/null 2>&1
      wait "$child"
      kill -- "-$watcher"
      wait
      """;
  private static final int LOG_LINES = 10;
  private static final long LOG_POLL_INTERVAL_MS = 50;

  private final String name;
  private final Path log;
  private final Process process;

  private ChildProgram(String name, Path log, Process process) {
    this.name = name;
    this.log = log;
    this.process = process;
  }

  /**
   * Starts {@code NAME.jar} from the directory of the running jar. Its standard error goes to the log.
   *
   * @param isServer whether it prints its {@link #firstLine}, and must outlive the worker that releases its claims; otherwise, standard output also
   *     goes to the log
   */
  static ChildProgram start(String name, List<String> arguments, Path log, boolean isServer) throws IOException {
    Path lib = libraryDirectory();
    Path jar = lib.resolve(name + ".jar");
    if (!Files.isRegularFile(jar)) {
      throw new IOException(jar + " is missing; install the whole release archive, not agwp.jar alone");
    }
    List<String> command = new ArrayList<>(List.of("bash", "-c", SUPERVISOR, name, isServer ? "5" : "0",
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xlog:disable"));
    Path archive = lib.resolve(name + "-java" + Runtime.version().feature() + ".jsa");
    if (Files.exists(archive)) {
      command.add("-XX:SharedArchiveFile=" + archive);
    }
    command.addAll(List.of("-jar", jar.toString()));
    command.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(command);
    // They configure the user's real server and its clients.
    builder.environment().keySet().removeIf(variable -> variable.startsWith("AGWP_"));
    return new ChildProgram(name, log,
        (isServer ? builder.redirectError(log.toFile()) : builder.redirectErrorStream(true).redirectOutput(log.toFile())).start());
  }

  /** Does not use the class's code source: after a class-data archive has moved, Java 25 reports the jar's earlier location, or none. */
  private static Path libraryDirectory() throws IOException {
    if (!(requireNonNull(ChildProgram.class.getResource("ChildProgram.class")).openConnection() instanceof JarURLConnection entry)) {
      throw new IOException("agwp is not running from a jar; install the whole release archive");
    }
    try {
      return requireNonNull(Path.of(entry.getJarFileURL().toURI()).getParent());
    } catch (URISyntaxException impossible) {
      throw new IOException(impossible);
    }
  }

  /** Waits for the program's first line of output. */
  String firstLine() throws InterruptedException {
    FutureTask<Optional<String>> line = new FutureTask<>(() -> process.inputReader(UTF_8).lines().findFirst());
    new Thread(line, name + "-output").start();
    try {
      return line.get().orElseThrow(this::stopped);
    } catch (ExecutionException unreadable) {
      throw stopped();
    }
  }

  /** Waits until the log has a match, and throws {@link CallFailed} if the program exits first. */
  void awaitLog(Pattern pattern) throws IOException, InterruptedException {
    while (!pattern.matcher(new String(Files.readAllBytes(log), UTF_8)).find()) {
      requireAlive();
      Thread.sleep(LOG_POLL_INTERVAL_MS);
    }
  }

  /** Throws {@link CallFailed}, with the end of the log, if the program has exited. */
  void requireAlive() {
    if (!process.isAlive()) {
      throw stopped();
    }
  }

  private CallFailed stopped() {
    try {
      List<String> lines = new String(Files.readAllBytes(log), UTF_8).lines().toList();
      return new CallFailed(0,
          "The local " + name + " stopped: " + String.join(" ", lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size())));
    } catch (IOException unreadable) {
      return new CallFailed(0, "The local " + name + " stopped; see " + log + ".");
    }
  }

  /** Sends SIGTERM, and waits for the exit. */
  @Override
  public void close() {
    try (OutputStream input = process.getOutputStream()) {
      input.write('\n');
    } catch (IOException exited) {
      // The supervisor has already ended.
    }
    process.onExit().join();
  }
}
