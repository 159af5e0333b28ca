package dev.agwp.server.storage;

import dev.agwp.server.problem.ApiException;
import dev.agwp.server.request.Deadline;
import java.nio.file.Path;
import java.util.function.Function;
import org.apache.ibatis.session.SqlSession;

/**
 * The server's database: an SQLite file, or PostgreSQL shared by several replicas.
 *
 * <p>Every method that accepts {@code work} runs it in one transaction. A deadlock or lock timeout restarts the transaction, even at its commit, so
 * the work must return its result and change nothing outside the database (ADR-0071). These methods throw {@link ApiException} {@code unavailable} if
 * the database is unreachable or too busy or the deadline has passed, and {@link UniqueViolation} if a unique index rejects a row.
 */
public sealed interface Database extends AutoCloseable permits PooledDatabase {
  /**
   * Opens the database and migrates its schema.
   *
   * @param url {@code jdbc:sqlite:FILE}, {@code postgres://...} or {@code jdbc:postgresql://...}
   * @param poolSize ignored on SQLite
   * @throws CannotOpenDatabase if the URL is invalid, or the database cannot be reached, read or migrated
   */
  static Database open(String url, Tables tables, PoolSize poolSize) {
    return switch (DatabaseKind.of(url)) {
      case SQLITE -> SqliteDatabase.open(url, tables);
      case POSTGRESQL -> PostgresqlDatabase.open(url, tables, poolSize);
    };
  }

  /**
   * Opens an existing database for reading, without creating or migrating anything.
   *
   * @throws CannotOpenDatabase if the URL is invalid, or the database is missing or unreachable
   */
  static Database openToRead(String url, Tables tables) {
    return switch (DatabaseKind.of(url)) {
      case SQLITE -> SqliteDatabase.openToRead(url, tables);
      case POSTGRESQL -> PostgresqlDatabase.openToRead(url, tables);
    };
  }

  /** Runs a short write. */
  <T> T inTransaction(Deadline deadline, Function<Transaction, T> work);

  /** Runs the writes of several callers. Fails early where a lock may be held for long, so that one blocked call does not delay the others. */
  <T> T inSharedTransaction(Deadline deadline, Function<Transaction, T> work);

  /** Runs a long write, such as a batch of jobs. Concurrency is limited, so that lease holders do not queue behind long writes. */
  <T> T inTurn(Deadline deadline, Function<Transaction, T> work);

  /** Runs a short read. On SQLite, reads do not wait for the writer. */
  <T> T read(Deadline deadline, Function<Transaction, T> work);

  /** Runs a long read, such as a list or a count. Concurrency is limited, so that a connection remains for lease holders. */
  <T> T browse(Deadline deadline, Function<Transaction, T> work);

  /** For background work, which has no deadline. */
  default <T> T inTransaction(Function<Transaction, T> work) {
    return inTransaction(Deadline.NONE, work);
  }

  /** For background work, which has no deadline. */
  default <T> T read(Function<Transaction, T> work) {
    return read(Deadline.NONE, work);
  }

  /** For background work, which has no deadline. */
  default <T> T browse(Function<Transaction, T> work) {
    return browse(Deadline.NONE, work);
  }

  /** Opens an auto-commit session, as LISTEN needs. The session keeps a connection of the write pool until it is closed. */
  SqlSession openSession();

  /**
   * Checks that there is disk space for something new, such as a job.
   *
   * @throws ApiException {@code unavailable} if only the reserve for finishing and deleting jobs is left
   */
  void checkRoom(Deadline deadline);

  /**
   * Returns a few megabytes of free pages to the file system.
   *
   * @return whether more can be returned
   * @throws ApiException {@code unavailable} if the database is too busy
   */
  boolean shrink();

  /**
   * Must be called before fencing tokens are issued. On PostgreSQL, later writes also detect a failover or a restore (ADR-0032).
   *
   * @throws CannotOpenDatabase if the database was restored, and {@link #acceptRestore} was not called since
   */
  void guardAgainstRestore();

  /** Lets servers use a restored database, once its fencing tokens were advanced. */
  void acceptRestore();

  /** Creates a health check that runs the query outside the pools. */
  Probe probe(Function<Transaction, ?> query);

  /** Whether any pooled connection is open. Does not wait for an unreachable database. */
  boolean isConnected();

  /** Whether the schema is that of this release. */
  boolean isCurrent();

  /** @throws CannotOpenDatabase if the schema is that of an earlier or a later release */
  void rejectOtherSchema();

  /** The most connections that a server opens to PostgreSQL, or the size of SQLite's write pool. */
  int connectionsMax();

  DatabaseKind kind();

  /** The SQLite file, or null on PostgreSQL. */
  Path file();

  /** Whether other servers may share the database, and transactions write concurrently. */
  default boolean hasReplicas() {
    return kind().hasReplicas();
  }

  @Override
  void close();
}
