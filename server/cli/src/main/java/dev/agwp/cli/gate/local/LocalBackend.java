package dev.agwp.cli.gate.local;

import dev.agwp.checks.file.ChecksFile;
import dev.agwp.checks.git.Git;
import dev.agwp.cli.client.CallFailed;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.gate.GateBackend;
import dev.agwp.sdk.AgwpException;
import dev.agwp.spec.text.InvalidInputException;
import dev.agwp.spec.text.ShellWords;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** The server and worker of {@code agwp gate --local}, with their state in {@code .git/agwp}. */
public final class LocalBackend implements GateBackend {
  static final String CANNOT_START = "Cannot start the local server and worker: ";

  private final Path state;
  private final LocalOptions options;
  /** Two workers with different environments would claim each other's checks. */
  private final FileChannel lock;
  private Optional<LocalServices> services = Optional.empty();
  private Optional<Server> server = Optional.empty();

  /**
   * Starts the server in the background, unless another local gate is running.
   *
   * @throws InvalidInputException outside a git repository, or if the state directory cannot be written
   */
  public LocalBackend(LocalOptions options) {
    this.options = options;
    state = Path.of(Git.run("rev-parse", "--git-common-dir").orThrow("run --local outside a git repository")).toAbsolutePath().normalize()
        .resolve("agwp");
    try {
      Files.createDirectories(state);
      if (state.getFileSystem().supportedFileAttributeViews().contains("posix")) {
        Files.setPosixFilePermissions(state, PosixFilePermissions.fromString("rwx------"));
      }
      lock = FileChannel.open(state.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      if (lock.tryLock() != null) {
        services = Optional.of(new LocalServices(state));
      }
    } catch (IOException failed) {
      throw new InvalidInputException(CANNOT_START + failed.getMessage());
    }
  }

  /**
   * Waits for the server, and starts the worker.
   *
   * @param plan whether the gate runs no checks, and so needs no worker
   * @param connect returns a client for a URL and a token
   * @throws InvalidInputException if either cannot start
   */
  public void start(ChecksFile file, boolean plan, BiFunction<URI, String, Server> connect, Consumer<String> messages) {
    List<String> workerArguments = options.workerArguments(file);
    try {
      if (services.isEmpty()) {
        messages.accept("Waiting for another local gate in this repository.");
        lock.lock();
        services = Optional.of(new LocalServices(state));
      }
      if (!plan) {
        services.get().startWorker(workerArguments, messages);
      }
      server = Optional.of(connect.apply(services.get().uri(), services.get().token()));
    } catch (IOException | InterruptedException | IllegalArgumentException | AgwpException failed) {
      throw new InvalidInputException(CANNOT_START + failed.getMessage());
    }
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
        "Then open " + url + " and sign in with the token in " + relative(LocalServer.TOKEN) + ".");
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
    String url = "jdbc:sqlite:" + relative(LocalServer.DATABASE);
    return "--db " + ShellWords.quote(url);
  }

  private Path relative(String file) {
    return Path.of("").toAbsolutePath().relativize(state.resolve(file));
  }

  @Override
  public void requireAlive() {
    if (services.orElseThrow().hasWorkerStopped()) {
      throw new CallFailed(0, "The local worker stopped; see " + relative(LocalServices.WORKER_LOG) + ".");
    }
  }

  @Override
  public void close() {
    try (lock) {
      services.ifPresent(LocalServices::close);
    } catch (IOException ignored) {
      // The lock ends with this process.
    }
  }
}
