package dev.agwp.compat.faults.cluster;

import dev.agwp.testing.Command;
import dev.agwp.testing.Scratch;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** One PostgreSQL on a {@link Disk}, always at the same port. The library that brings its programs cannot start them there. */
final class PostgresProcess implements AutoCloseable {
  private static final Duration STARTED_WITHIN = Duration.ofMinutes(1);
  /** A process that is killed leaves what it wrote to the kernel: no disk need be waited for. */
  private static final List<String> SETTINGS = List.of("--fsync=off", "--max_connections=200", "--unix_socket_directories=", "--timezone=UTC");
  private static final Path EMPTY = empty();

  private final Disk disk;
  private final String name;
  private final int port = freePort();
  private Process postmaster;

  /** @param name of its folder on the disk, which is there by the time it is started */
  PostgresProcess(Disk disk, String name) {
    this.disk = disk;
    this.name = name;
  }

  static PostgresProcess startEmpty(Disk disk, String name) {
    PostgresProcess process = new PostgresProcess(disk, name);
    Command.run(EMPTY, List.of("cp", "-a", EMPTY.toString(), process.data().toString())).orThrow();
    process.start();
    return process;
  }

  /** Made once, since to copy it takes a tenth of the time. */
  private static Path empty() {
    Path data = Scratch.folder("agwp-empty-postgres");
    Runtime.getRuntime().addShutdownHook(new Thread(() -> Scratch.delete(data)));
    try {
      EmbeddedPostgres.builder().setDataDirectory(data).setCleanDataDirectory(false).setRegisterShutdownHook(false).start().close();
      return data;
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private static int freePort() {
    try (ServerSocket free = new ServerSocket(0)) {
      return free.getLocalPort();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  int port() {
    return port;
  }

  Path data() {
    return disk.pathFromOutside(name);
  }

  Connection connect() throws SQLException {
    return DriverManager.getConnection(FaultyPostgres.url(port));
  }

  /** Waits until it answers, and starts it whenever it does not run, as whoever supervises it does. */
  void start() {
    Awaitility.await("a PostgreSQL that answers").atMost(STARTED_WITHIN).pollInSameThread().pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(25)).ignoreExceptionsInstanceOf(SQLException.class).untilAsserted(() -> {
          if (postmaster == null || !postmaster.isAlive()) {
            postmaster = new ProcessBuilder(command()).redirectError(ProcessBuilder.Redirect.INHERIT).start();
          }
          connect().close();
        });
  }

  private List<String> command() throws IOException {
    // It refuses to run as root, and in a namespace without users nobody is.
    List<String> command = new ArrayList<>(disk.makesRoot() ? List.of("unshare", "--user") : List.of());
    String startedAs = Files.readString(EMPTY.resolve("postmaster.opts"));
    command.addAll(List.of(startedAs.substring(0, startedAs.indexOf(" \"")), "-D", disk.path(name).toString(), "-p", String.valueOf(port)));
    command.addAll(SETTINGS);
    return disk.inside(command);
  }

  /** To all its processes, the postmaster first, so that it begins no more of them. */
  void signal(String signal) {
    Command.signal(signal, postmaster.toHandle());
    // Some may have ended by now.
    Command.run(EMPTY, Stream.concat(Stream.of("kill", "-" + signal), postmaster.descendants().map(each -> String.valueOf(each.pid()))).toList());
  }

  /** All of it at once, as a crash of its machine does. */
  void kill() {
    signal("STOP");
    postmaster.descendants().forEach(ProcessHandle::destroyForcibly);
    postmaster.destroyForcibly().onExit().join();
  }

  /** Without a checkpoint, but so that it gives its shared memory back. */
  @Override
  public void close() {
    if (postmaster != null && postmaster.isAlive()) {
      signal("CONT");
      Command.signal("QUIT", postmaster.toHandle());
      postmaster.onExit().join();
    }
  }
}
