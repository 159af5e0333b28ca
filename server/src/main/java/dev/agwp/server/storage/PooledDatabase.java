package dev.agwp.server.storage;

import static dev.agwp.server.problem.ErrorCode.UNAVAILABLE;
import static dev.agwp.server.storage.DatabaseKind.sqlCause;
import static dev.agwp.server.storage.Transaction.rollBack;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.agwp.server.background.RareWarning;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.request.Deadline;
import dev.agwp.server.storage.postgresql.ConnectionWaits;
import dev.agwp.server.storage.postgresql.LockWaits;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.apache.ibatis.exceptions.PersistenceException;
import org.apache.ibatis.session.SqlSession;
import org.apache.ibatis.session.SqlSessionFactory;

/** Runs transactions on pooled connections: deadlines, retries, commits and error translation, which are the same for every database. */
abstract sealed class PooledDatabase implements Database permits PostgresqlDatabase, SqliteDatabase {
  static final int CONNECTION_TIMEOUT_MS = 5_000;
  /** Validation of an idle connection cannot be interrupted, so a call may exceed its deadline by this much. */
  private static final int VALIDATION_TIMEOUT_MS = 500;
  private static final int MAX_DEADLOCKS = 3;

  final String url;
  final HikariDataSource writePool;
  /** May be the same pool as {@link #writePool}. */
  final HikariDataSource readPool;
  private final DatabaseKind kind;
  private final Tables tables;
  private final SqlSessionFactory sessions;
  private final ConnectionWaits connectionWaits;
  private final LockWaits lockWaits = new LockWaits(System::nanoTime);
  private final AtomicInteger poolGeneration = new AtomicInteger();
  private final RareWarning unavailable = new RareWarning(Database.class);
  private final RareWarning readOnly = new RareWarning(Database.class);
  private final RareWarning noConnection = new RareWarning(Database.class);

  PooledDatabase(DatabaseKind kind, String url, Tables tables, HikariDataSource writePool, HikariDataSource readPool) {
    this.kind = kind;
    this.url = url;
    this.tables = tables;
    this.writePool = writePool;
    this.readPool = readPool;
    sessions = Mappers.sessions(kind, tables.mappers());
    connectionWaits = new ConnectionWaits(kind.hasReplicas());
  }

  static HikariConfig poolConfig(String name, int size) {
    HikariConfig pool = new HikariConfig();
    pool.setPoolName(name);
    pool.setMaximumPoolSize(size);
    pool.setConnectionTimeout(CONNECTION_TIMEOUT_MS);
    pool.setValidationTimeout(VALIDATION_TIMEOUT_MS);
    // On SQLite, disabling auto-commit begins a transaction and takes the write lock, so idle connections keep it enabled.
    pool.setAutoCommit(true);
    return pool;
  }

  /** Parsing the mapper files takes as long as the rest of opening a database, so their cache is filled concurrently. */
  static CompletableFuture<?> preloadMappers(DatabaseKind kind, Tables tables) {
    return CompletableFuture.supplyAsync(() -> Mappers.sessions(kind, tables.mappers()));
  }

  /** Makes one attempt at a write transaction. */
  abstract <T> T write(Deadline deadline, LockWaits.Wait wait, Function<Transaction, T> work);

  /** Opens an unpooled connection for reading, with a timeout of a few seconds. */
  abstract Connection probeConnection() throws SQLException;

  /** Called for each connection that is borrowed from a pool, before its transaction begins. */
  void prepare(Deadline deadline, Connection connection) throws SQLException {}

  /** Called when a commit has failed in a way that leaves its result unknown. */
  void onCommitInDoubt(Duration waited) {}

  /** Whether writes are blocked although reads succeed, as when the disk of an SQLite file hangs. */
  boolean isWriterStuck() {
    return false;
  }

  @Override
  public <T> T inTransaction(Deadline deadline, Function<Transaction, T> work) {
    return retry(deadline, wait -> write(deadline, wait, work));
  }

  @Override
  public <T> T inSharedTransaction(Deadline deadline, Function<Transaction, T> work) {
    return retry(deadline, lockWaits.ofTransaction(true), wait -> write(deadline, wait, work));
  }

  @Override
  public <T> T read(Deadline deadline, Function<Transaction, T> work) {
    return retry(deadline, wait -> execute(deadline, readPool, wait, work));
  }

  <T> T retry(Deadline deadline, Function<LockWaits.Wait, T> attempt) {
    return retry(deadline, lockWaits.ofTransaction(false), attempt);
  }

  private <T> T retry(Deadline deadline, LockWaits.Wait wait, Function<LockWaits.Wait, T> attempt) {
    for (int deadlocks = 0;;) {
      try {
        return attempt.apply(wait);
      } catch (PersistenceException failed) {
        SQLException cause = sqlCause(failed);
        if (kind.mayBeTriedAgain(cause) ? ++deadlocks == MAX_DEADLOCKS : !wait.goesOn(cause)) {
          throw translate(deadline, failed);
        }
      }
    }
  }

  /** Runs the work once, and commits or rolls back. */
  <T> T execute(Deadline deadline, HikariDataSource pool, LockWaits.Wait wait, Function<Transaction, T> work) {
    Connection connection = borrow(deadline, pool, false);
    try (SqlSession session = sessions.openSession(connection)) {
      // Another thread cannot abort an SQLite connection, which has a busy timeout instead.
      deadline.abortOnTimeout(hasReplicas() ? connection : null);
      try {
        Transaction transaction = new Transaction(session, tables).begun(wait);
        T result = work.apply(transaction);
        commit(deadline, transaction);
        transaction.afterCommit();
        return result;
      } catch (Throwable failed) {
        rollBack(session, failed);
        throw failed;
      } finally {
        deadline.abortOnTimeout(null);
      }
    }
  }

  private void commit(Deadline deadline, Transaction transaction) {
    long startNanos = System.nanoTime();
    try {
      // The commit may be sent with the last statement.
      transaction.beforeCommit();
      transaction.session().commit(true);
    } catch (PersistenceException failed) {
      SQLException cause = sqlCause(failed);
      boolean inDoubt = kind.mayHaveCommitted(cause);
      transaction.commitFailed(inDoubt);
      if (inDoubt) {
        onCommitInDoubt(Duration.ofNanos(System.nanoTime() - startNanos));
      }
      if (deadline.hasPassed() || !inDoubt) {
        throw failed;
      }
      warnUnavailable(cause);
      throw new ApiException(UNAVAILABLE,
          "the database connection failed during commit, so the call may have been applied; retry only if it is idempotent");
    }
  }

  Connection borrow(Deadline deadline, HikariDataSource pool, boolean autoCommit) {
    if (deadline.hasPassed()) {
      throw Deadline.exceeded();
    }
    Connection connection = awaitConnection(deadline, pool);
    try {
      prepare(deadline, connection);
      connection.setAutoCommit(autoCommit);
      return connection;
    } catch (SQLException failed) {
      // After a failed BEGIN, SQLite's driver assumes an open transaction, so the next work would run without one.
      pool.evictConnection(connection);
      throw new PersistenceException(failed);
    }
  }

  Connection awaitConnection(Deadline deadline, HikariDataSource pool) {
    try {
      return connectionWaits.free(deadline, pool);
    } catch (SQLException failed) {
      Optional.ofNullable(failed.getCause()).ifPresent(this::warnOfNoConnection);
      throw new PersistenceException(failed);
    }
  }

  /** Converts a failure to the exception that {@link Database} documents, if there is one. */
  RuntimeException translate(Deadline deadline, PersistenceException failed) {
    if (deadline.hasPassed()) {
      return Deadline.exceeded();
    }
    SQLException cause = sqlCause(failed);
    if (kind.isUniqueViolation(cause)) {
      return new UniqueViolation(failed);
    }
    if (kind.isUnavailable(cause)) {
      warnUnavailable(cause);
      if (DatabaseKind.isReadOnly(cause)
          && readOnly.log("the database is read-only: reconnecting, in case it is writable again or has failed over")) {
        writePool.getHikariPoolMXBean().softEvictConnections();
        poolGeneration.incrementAndGet();
      }
      return new ApiException(UNAVAILABLE, DatabaseKind.whyUnavailable(cause));
    }
    return failed;
  }

  private void warnUnavailable(SQLException cause) {
    unavailable.log("database unavailable: {}", cause.getMessage());
  }

  void warnOfNoConnection(Throwable cause) {
    noConnection.log("could not open a database connection: {}", cause.getMessage());
  }

  @Override
  public SqlSession openSession() {
    return sessions.openSession(borrow(Deadline.NONE, writePool, true));
  }

  /** Increases whenever all connections are replaced. The owner of a long-lived session must then reconnect. */
  int poolGeneration() {
    return poolGeneration.get();
  }

  /** Discards the connection of a session from {@link #openSession}, so that a listening or broken connection is not reused. */
  void evict(SqlSession session) {
    writePool.evictConnection(session.getConnection());
  }

  @Override
  public Probe probe(Function<Transaction, ?> query) {
    return new Probe(this, query);
  }

  SqlSession openProbeSession() throws SQLException {
    return sessions.openSession(probeConnection());
  }

  Transaction transactionOn(SqlSession session) {
    return new Transaction(session, tables);
  }

  @Override
  public boolean isConnected() {
    return readPool.getHikariPoolMXBean().getTotalConnections() > 0;
  }

  @Override
  public boolean isCurrent() {
    return Migrations.version(readPool) == Migrations.NEWEST;
  }

  @Override
  public void rejectOtherSchema() {
    Migrations.rejectOtherVersion(readPool);
  }

  @Override
  public int connectionsMax() {
    return writePool.getMaximumPoolSize();
  }

  @Override
  public DatabaseKind kind() {
    return kind;
  }

  @Override
  public Path file() {
    return kind.file(url);
  }

  @Override
  public void close() {
    // Closing a pool twice has no effect.
    readPool.close();
    writePool.close();
  }
}
