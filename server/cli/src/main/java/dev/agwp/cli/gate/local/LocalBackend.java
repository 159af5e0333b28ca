package dev.agwp.cli.gate.local;

import dev.agwp.checks.git.Git;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.gate.GateBackend;
import dev.agwp.spec.text.InvalidInputException;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** The server and worker of {@code agwp gate --local}. Their database, token, key and logs are in {@code .git/agwp}. */
public final class LocalBackend implements GateBackend {
  /** After a gate was killed, the next one waits this long for its claims. */
  private static final int LEASE_SECONDS = 30;
  /** The line that ag-worker prints before its first claim, as text or with --json. */
  private static final Pattern WORKER_READY = Pattern.compile(" waits for jobs of |\"event\":\"ready\"");

  private final Path state;
  private final LocalOptions options;
  private final Deque<ChildProgram> programs = new ArrayDeque<>();
  private Optional<FileChannel> lock = Optional.empty();
  private Optional<Server> server = Optional.empty();

  /** @throws InvalidInputException outside a git repository */
  public LocalBackend(LocalOptions options) {
    this.options = options;
    state = Path.of(Git.run("rev-parse", "--git-common-dir").orThrow("run --local outside a git repository")).toAbsolutePath().normalize()
        .resolve("agwp");
  }

  /**
   * Starts both programs. {@link #close} stops those that were started, also if this method fails.
   *
   * @param workerArguments empty to start no worker
   * @param connect returns a client for a URL and a token
   */
  public void start(Optional<List<String>> workerArguments, BiFunction<URI, String, Server> connect, Consumer<String> messages)
      throws IOException, InterruptedException {
    Files.createDirectories(state);
    if (state.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      Files.setPosixFilePermissions(state, PosixFilePermissions.fromString("rwx------"));
    }
    // Two workers with different environments would claim each other's checks.
    lock = Optional.of(FileChannel.open(state.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE));
    if (lock.get().tryLock() == null) {
      messages.accept("Waiting for another local gate in this repository.");
      lock.get().lock();
    }
    programs.push(ChildProgram.start("agwp-server", List.of(LocalState.COMMAND, state.toString()), state.resolve("server.log"), true));
    URI uri = URI.create(programs.element().firstLine());
    List<String> arguments = new ArrayList<>(List.of("--server=" + uri, "--token-file=" + state.resolve(LocalState.TOKEN),
        "--key=" + state.resolve(LocalState.KEY), "--checkout=" + state.getParent(), "--label=local", "--lease=" + LEASE_SECONDS, "--run-checks"));
    if (workerArguments.isPresent()) {
      arguments.addAll(workerArguments.get());
      programs.push(ChildProgram.start("ag-worker", arguments, state.resolve("worker.log"), false));
      if (!isUnsandboxed()) {
        // Until the worker is ready, the server knows only the toolchain of the previous gate.
        programs.element().awaitLog(WORKER_READY);
      }
    }
    server = Optional.of(connect.apply(uri, Files.readString(state.resolve(LocalState.TOKEN)).strip()));
  }

  @Override
  public Server server() {
    return server.orElseThrow();
  }

  @Override
  public URI dashboard() {
    return URI.create("http://127.0.0.1:8080");
  }

  @Override
  public List<String> dashboardInstructions(String url) {
    return List.of("For the dashboard, run: agwp-server serve " + databaseOption(),
        "Then open " + url + " and sign in with the token in " + relative(LocalState.TOKEN) + ".");
  }

  @Override
  public String logCommand() {
    return "agwp-server jobs log " + databaseOption();
  }

  @Override
  public String conditions() {
    return options.conditions();
  }

  @Override
  public boolean isUnsandboxed() {
    return options.isUnsandboxed();
  }

  private String databaseOption() {
    String url = "jdbc:sqlite:" + relative(LocalState.DATABASE);
    return "--db " + (url.matches("[\\w:./-]+") ? url : "'" + url.replace("'", "'\\''") + "'");
  }

  private Path relative(String file) {
    return Path.of("").toAbsolutePath().relativize(state.resolve(file));
  }

  @Override
  public Duration pollInterval() {
    return Duration.ofMillis(100);
  }

  @Override
  public void requireAlive() {
    programs.forEach(ChildProgram::requireAlive);
  }

  /** Stops the worker first, because it needs the server to release its claims. */
  @Override
  public void close() {
    programs.forEach(ChildProgram::close);
    try {
      if (lock.isPresent()) {
        lock.get().close();
      }
    } catch (IOException ignored) {
      // The lock ends with this process.
    }
  }
}
