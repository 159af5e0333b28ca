package dev.agwp.compat.faults.cluster;

import dev.agwp.sdk.testing.ServerProcess;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.awaitility.Awaitility;

/** A server that is killed, stopped and started again, always at the same address: callers reach it over a link, and it its database over another. */
public final class Replica implements AutoCloseable {
  private static final Duration STARTED_WITHIN = Duration.ofMinutes(1);

  private final List<String> program;
  private final List<String> options;
  private final String databaseUrl;
  private final Link callers;
  /** Null for SQLite. */
  private final Link database;
  private ServerProcess process;

  /** @param program the command line that {@code serve} follows */
  Replica(List<String> program, String databaseUrl, Link database, long seed, List<String> options) {
    this.program = program;
    this.databaseUrl = databaseUrl;
    this.database = database;
    this.options = options;
    this.callers = new Link(0, seed);
    start();
  }

  /** Again and again, as whoever supervises servers does: the way to the database may be in trouble, too. */
  void start() {
    process = Awaitility.await("a server that starts").atMost(STARTED_WITHIN).pollInSameThread().pollDelay(Duration.ZERO)
        .ignoreException(IllegalStateException.class)
        .until(() -> ServerProcess.start(program, databaseUrl, options.toArray(String[]::new)), Objects::nonNull);
    callers.leadTo(process.uri().getPort());
  }

  URI uri() {
    return URI.create("http://127.0.0.1:" + callers.port());
  }

  /** Past the link, until it is started anew. */
  public URI directUri() {
    return process.uri();
  }

  public Link callers() {
    return callers;
  }

  public Link database() {
    return database == null ? callers : database;
  }

  public ProcessHandle process() {
    return ProcessHandle.of(process.pid()).orElseThrow();
  }

  boolean isDead() {
    return ProcessHandle.of(process.pid()).isEmpty();
  }

  /** Kills it and starts another in its place. */
  public void crash() {
    process.close();
    start();
  }

  @Override
  public void close() {
    process.close();
    callers.close();
    if (database != null) {
      database.close();
    }
  }
}
