package dev.agwp.server.storage;

import static dev.agwp.server.problem.ErrorCode.UNAVAILABLE;
import static dev.agwp.server.storage.DatabaseKind.sqlCause;
import static dev.agwp.server.storage.Transaction.rollBack;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.agwp.server.allowance.Bulkhead;
import dev.agwp.server.allowance.Deadline;
import dev.agwp.server.background.RareWarning;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.storage.postgresql.CommitMapper;
import dev.agwp.server.storage.postgresql.ConnectionWaits;
import dev.agwp.server.storage.postgresql.HangingCommits;
import dev.agwp.server.storage.postgresql.LockWaits;
import dev.agwp.server.storage.sqlite.DiskReserve;
import dev.agwp.server.storage.sqlite.FileMapper;
import dev.agwp.server.storage.sqlite.OneWriter;
import dev.agwp.server.storage.sqlite.OpenFile;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.apache.ibatis.exceptions.PersistenceException;
import org.apache.ibatis.session.SqlSession;
import org.apache.ibatis.session.SqlSessionFactory;

/** The database behind this server: SQLite in a file, or PostgreSQL shared by several replicas. */
public final class Database implements AutoCloseable {
  /** How often a transaction is begun again after the database broke it off to resolve a deadlock. */
  private static final int TRIES_MAX = 3;
  private static final int SHRUNK_PAGES = 1_000;

  private final DatabaseKind kind;
  private final Tables tables;
  private final HikariDataSource writePool;
  private final HikariDataSource readPool;
  private final Bulkhead browsing;
  private final Bulkhead turns;
  private final SqlSessionFactory sessions;
  /** Null where the disk is another's. */
  private final DiskReserve reserve;
  /** Null where many write at once. */
  private final OneWriter writer;
  /** Null where the database is no file. */
  private final OpenFile openFile;
  private final RareWarning warning = new RareWarning(Database.class);
  private final RareWarning readOnly = new RareWarning(Database.class);
  private final RareWarning noConnection = new RareWarning(Database.class);
  private final AtomicInteger renewals = new AtomicInteger();
  private final LockWaits lockWaits = new LockWaits(System::nanoTime);
  private final ConnectionWaits connectionWaits;
  private final HangingCommits hangingCommits = new HangingCommits();
  private final String url;

  private Database(DatabaseKind kind, String url, Tables tables, HikariDataSource writePool, HikariDataSource readPool,
      SqlSessionFactory sessions) {
    this.kind = kind;
    this.url = url;
    this.connectionWaits = new ConnectionWaits(hasReplicas());
    this.reserve = file() == null ? null : new DiskReserve(file(), DiskReserve.BYTES, () -> read(tx -> tx.mapper(FileMapper.class).freeBytes()));
    this.writer = hasReplicas() ? null : new OneWriter(writePool.getConnectionTimeout());
    this.openFile = file() == null ? null : new OpenFile(file());
    this.tables = tables;
    this.writePool = writePool;
    this.readPool = readPool;
    this.browsing = new Bulkhead(kind.browsingMax(), readPool.getConnectionTimeout());
    this.turns = new Bulkhead(kind.turnsMax(), writePool.getConnectionTimeout());
    this.sessions = sessions;
  }

  /**
   * Opens the database and brings its schema up to date.
   *
   * @param url {@code jdbc:sqlite:FILE} or {@code jdbc:postgresql://...}
   * @param tables what is kept in it
   * @throws CannotOpenDatabase when the URL is neither, or what it names cannot be reached, read or brought up to date
   */
  public static Database open(String url, Tables tables) {
    DatabaseKind kind = DatabaseKind.of(url);
    try {
      return open(kind, url, tables);
    } catch (CannotOpenDatabase failed) {
      Path file = kind.file(url);
      throw file != null && DiskReserve.lacksRoomToOpen(file) ? CannotOpenDatabase.onFullDisk(file, failed) : failed;
    }
  }

  private static Database open(DatabaseKind kind, String url, Tables tables) {
    // Read meanwhile: it takes as long as all else here.
    CompletableFuture<SqlSessionFactory> sessions = CompletableFuture.supplyAsync(() -> Mappers.sessions(kind, tables.mappers()));
    HikariDataSource writePool = DatabaseKind.start(kind.writePool(url));
    try {
      Migrations.run(kind, url, writePool);
      HikariConfig reads = kind.readPool(url);
      return new Database(kind, url, tables, writePool, reads == null ? writePool : DatabaseKind.start(reads), sessions.join());
    } catch (RuntimeException failed) {
      writePool.close();
      throw failed;
    }
  }

  /**
   * Opens a database to read it, and leaves it as it is: nothing is created or brought up to date.
   *
   * @throws CannotOpenDatabase as {@link #open}, and when there is none
   */
  public static Database openToRead(String url, Tables tables) {
    DatabaseKind kind = DatabaseKind.of(url);
    HikariConfig reads = kind.readPool(url);
    HikariDataSource pool = DatabaseKind.start(reads == null ? kind.writePool(url) : reads);
    return new Database(kind, url, tables, pool, pool, Mappers.sessions(kind, tables.mappers()));
  }

  /** Whether its schema is that of this release. */
  public boolean isCurrent() {
    return Migrations.isCurrent(readPool);
  }

  /** How many connections its pool takes. */
  public int connectionsMax() {
    return writePool.getMaximumPoolSize();
  }

  public DatabaseKind kind() {
    return kind;
  }

  /** That of SQLite; null on PostgreSQL. */
  public Path file() {
    return kind.file(url);
  }

  /** Whether other servers may work on the same database, and many transactions write at once. */
  public boolean hasReplicas() {
    return kind.hasReplicas();
  }

  /**
   * Runs the work in one transaction: all of it is stored when this returns, and nothing when it throws.
   *
   * @param work may be undone and begun again, also after its end: it returns what it has found, and changes nothing but the database (ADR-0071)
   * @throws ApiException {@code unavailable} when the database cannot be reached or is too busy
   * @throws UniqueViolation when a unique index refused a row
   */
  public <T> T inTransaction(Function<Transaction, T> work) {
    return tries(lockWaits.ofTransaction(false), wait -> written(wait, work));
  }

  /** As {@link #inTransaction}, for the calls of many callers: it gives up soon where a lock may be held for long. */
  public <T> T inSharedTransaction(Function<Transaction, T> work) {
    return tries(lockWaits.ofTransaction(true), wait -> written(wait, work));
  }

  private <T> T written(LockWaits.Wait wait, Function<Transaction, T> work) {
    if (writer != null) {
      return writer.afterOthers(() -> once(writePool, wait, work));
    }
    return once(writePool, wait, tx -> {
      hangingCommits.check(() -> tx.mapper(CommitMapper.class));
      return work.apply(tx);
    });
  }

  private <T> T tries(LockWaits.Wait wait, Function<LockWaits.Wait, T> oneTry) {
    for (int deadlocks = 0;;) {
      try {
        return oneTry.apply(wait);
      } catch (PersistenceException failed) {
        SQLException cause = sqlCause(failed);
        if (kind.mayBeTriedAgain(cause) ? ++deadlocks == TRIES_MAX : !wait.goesOn(cause)) {
          throw explained(failed, cause);
        }
      }
    }
  }

  /** As {@link #inTransaction}, for a call that may take long, as a batch of jobs. Few do so at once, so that holders do not wait behind them all. */
  public <T> T inTurn(Function<Transaction, T> work) {
    return tries(lockWaits.ofTransaction(false), wait -> turns.within(() -> written(wait, work)));
  }

  /**
   * Before something new is stored, as a job.
   *
   * @throws ApiException {@code unavailable} when the disk has no more room than it takes to end and remove what is there
   */
  public void checkRoom() {
    if (reserve != null && reserve.isUsedUp()) {
      throw new ApiException(UNAVAILABLE, "the disk of the database is almost full, and the rest is reserved for finishing and deleting jobs; "
          + "its operator must free space");
    }
  }

  /**
   * Gives some of what is free in an SQLite file back to the disk: a few megabytes, since nobody else writes meanwhile. PostgreSQL needs no asking.
   *
   * @return whether there is more
   * @throws ApiException {@code unavailable} when the database is too busy
   */
  public boolean shrink() {
    if (reserve == null) {
      return false;
    }
    int excess = read(tx -> tx.mapper(FileMapper.class).excessPages(DiskReserve.BYTES));
    try {
      return excess > 0 && writer.afterOthers(() -> giveBack(Math.min(excess, SHRUNK_PAGES))) < excess;
    } catch (PersistenceException failed) {
      throw explained(failed, sqlCause(failed));
    }
  }

  /** Not by MyBatis, which takes the first step of the statement alone, and with it one page. */
  private int giveBack(int pages) {
    try (Connection connection = connection(writePool, true); Statement statement = connection.createStatement()) {
      writer.hasBegun();
      statement.executeUpdate("pragma incremental_vacuum(" + pages + ")");
      return pages;
    } catch (SQLException failed) {
      throw new PersistenceException(failed);
    }
  }

  /** Whether there is a connection at all: to ask for one while the database is away takes long. */
  public boolean isConnected() {
    return readPool.getHikariPoolMXBean().getTotalConnections() > 0;
  }

  /** Whether nothing can be changed, though all can be read: as where the disk of an SQLite file hangs. */
  boolean isWriterStuck() {
    return writer != null && writer.isStuck();
  }

  /** Tells whether the database answers this question. */
  public Probe probe(Function<Transaction, ?> question) {
    return new Probe(this, question);
  }

  <T> T askApart(Function<Transaction, T> question) throws SQLException {
    checkFile();
    try (SqlSession session = sessions.openSession(kind.connectApart(url))) {
      return question.apply(new Transaction(session, tables));
    }
  }

  private void checkFile() {
    if (openFile != null) {
      openFile.check();
    }
  }

  /** @param why as the driver says it */
  void warnOfNoConnection(Throwable why) {
    noConnection.log("no new connection to the database: {}", why.getMessage());
  }

  /** Whether this failure says that the database is out of reach, or too busy. */
  boolean isAway(Exception failed) {
    SQLException cause = sqlCause(failed);
    return cause != null && kind.isUnavailable(cause);
  }

  /** Reads; on SQLite without waiting for the one writer. Like all work it may be begun again, where it has met a lock. */
  public <T> T read(Function<Transaction, T> work) {
    return tries(lockWaits.ofTransaction(false), wait -> once(readPool, wait, work));
  }

  /** Reads many rows for a caller, as for a list or a count. Few do so at once, so that a connection is left for holders. */
  public <T> T browse(Function<Transaction, T> work) {
    return tries(lockWaits.ofTransaction(false),
        wait -> browsing.within(() -> readPool == writePool ? turns.within(() -> once(readPool, wait, work)) : once(readPool, wait, work)));
  }

  /** A session outside any transaction and outside the pool's hands until it is closed: for LISTEN. */
  SqlSession openSession() {
    return sessions.openSession(connection(writePool, true));
  }

  /** How often all connections were given up: who keeps one is to end it when this changes. */
  int renewals() {
    return renewals.get();
  }

  /** Ends the connection of a session of {@link #openSession}: nobody else gets one that listens, or has broken while it did. */
  void endConnection(SqlSession session) {
    writePool.evictConnection(session.getConnection());
  }

  private Connection connection(HikariDataSource pool, boolean autoCommit) {
    if (Deadline.hasPassed()) {
      throw Deadline.refusal();
    }
    checkFile();
    try {
      Connection connection = free(pool);
      try {
        kind.keepToDeadline(connection);
        connection.setAutoCommit(autoCommit);
        return connection;
      } catch (SQLException lost) {
        // SQLite's driver believes itself in a transaction that it could not begin: the next work would be done in none.
        pool.evictConnection(connection);
        throw lost;
      }
    } catch (SQLException failed) {
      throw new PersistenceException(failed);
    }
  }

  private Connection free(HikariDataSource pool) throws SQLException {
    try {
      return connectionWaits.free(pool);
    } catch (SQLException inVain) {
      Optional.ofNullable(inVain.getCause()).ifPresent(this::warnOfNoConnection);
      throw inVain;
    }
  }

  private <T> T once(HikariDataSource pool, LockWaits.Wait wait, Function<Transaction, T> work) {
    Connection connection = connection(pool, false);
    try (SqlSession session = sessions.openSession(connection)) {
      // SQLite has no connection that could be ended by another thread, and waits for nobody but its one writer.
      Deadline.waitFor(hasReplicas() ? connection : null);
      if (pool != readPool) {
        writer.hasBegun();
      }
      try {
        Transaction transaction = new Transaction(session, tables).begun(wait);
        T answer = work.apply(transaction);
        commit(transaction);
        transaction.afterCommit();
        return answer;
      } catch (Throwable failed) {
        rollBack(session, failed);
        throw failed;
      } finally {
        Deadline.waitFor(null);
      }
    }
  }

  private void commit(Transaction transaction) {
    long beganNanos = System.nanoTime();
    try {
      // The last statement may have the commit with it.
      transaction.beforeCommit();
      transaction.session().commit(true);
    } catch (PersistenceException failed) {
      SQLException cause = sqlCause(failed);
      transaction.commitFailed(kind.mayHaveCommitted(cause));
      if (kind.mayHaveCommitted(cause)) {
        hangingCommits.gaveUpAfter(Duration.ofNanos(System.nanoTime() - beganNanos));
      }
      if (Deadline.hasPassed() || !kind.mayHaveCommitted(cause)) {
        throw failed;
      }
      warn(cause);
      throw new ApiException(UNAVAILABLE,
          "the database connection failed during commit, so the call may have been applied; retry only if it is idempotent");
    }
  }

  private RuntimeException explained(PersistenceException failed, SQLException cause) {
    if (Deadline.hasPassed()) {
      return Deadline.refusal();
    }
    if (kind.isUniqueViolation(cause)) {
      return new UniqueViolation(failed);
    }
    if (kind.isUnavailable(cause)) {
      warn(cause);
      if (DatabaseKind.isReadOnly(cause) && readOnly.log("the database is read-only: connecting anew, in case that has ended or it has moved")) {
        writePool.getHikariPoolMXBean().softEvictConnections();
        renewals.incrementAndGet();
      }
      return new ApiException(UNAVAILABLE, DatabaseKind.whyUnavailable(cause));
    }
    return failed;
  }

  private void warn(SQLException cause) {
    warning.log("database unavailable: {}", cause.getMessage());
  }

  @Override
  public void close() {
    if (readPool != writePool) {
      readPool.close();
    }
    writePool.close();
  }
}
