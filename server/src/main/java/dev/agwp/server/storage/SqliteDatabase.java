package dev.agwp.server.storage;

import static dev.agwp.server.problem.ErrorCode.UNAVAILABLE;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.request.Bulkhead;
import dev.agwp.server.request.Deadline;
import dev.agwp.server.storage.postgresql.LockWaits;
import dev.agwp.server.storage.sqlite.DiskReserve;
import dev.agwp.server.storage.sqlite.FileMapper;
import dev.agwp.server.storage.sqlite.HighWaterMark;
import dev.agwp.server.storage.sqlite.OneWriter;
import dev.agwp.server.storage.sqlite.OpenFile;
import dev.agwp.server.storage.sqlite.SqliteUrl;
import dev.agwp.server.storage.sqlite.StatementCache;
import jakarta.annotation.Nullable;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.ibatis.exceptions.PersistenceException;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteOpenMode;

/** An SQLite file, with one connection for writes and a pool for reads. */
final class SqliteDatabase extends PooledDatabase {
  private static final int MAX_READERS = 6;
  private static final int MAX_LONG_READS = 4;
  /** One long write runs while the next waits for the writer. */
  private static final int MAX_LONG_WRITES = 2;
  private static final int BUSY_TIMEOUT_MS = 5_000;
  /** A vacuum blocks all other writes, so each one is small. */
  private static final int MAX_PAGES_PER_VACUUM = 1_000;

  private final OneWriter writer = new OneWriter(CONNECTION_TIMEOUT_MS);
  private final Bulkhead longReads = new Bulkhead(MAX_LONG_READS, CONNECTION_TIMEOUT_MS);
  private final Bulkhead longWrites = new Bulkhead(MAX_LONG_WRITES, CONNECTION_TIMEOUT_MS);
  private final DiskReserve reserve;
  private final OpenFile openFile;
  /** Null if the database was opened for reading. */
  @Nullable
  private HighWaterMark mark;

  private SqliteDatabase(String url, Tables tables, HikariDataSource writePool, HikariDataSource readPool) {
    super(DatabaseKind.SQLITE, url, tables, writePool, readPool);
    reserve = new DiskReserve(file(), DiskReserve.BYTES, deadline -> read(deadline, tx -> tx.mapper(FileMapper.class).freeBytes()));
    openFile = new OpenFile(file());
  }

  static Database open(String url, Tables tables) {
    try {
      return migrate(url, tables);
    } catch (CannotOpenDatabase failed) {
      Path file = SqliteUrl.file(url);
      throw DiskReserve.lacksRoomToOpen(file) ? CannotOpenDatabase.onFullDisk(file, failed) : failed;
    }
  }

  /** Starts the write pool, migrates the schema, and creates the database on that pool. Closes the pool on failure. */
  private static Database migrate(String url, Tables tables) {
    CompletableFuture<?> mappers = preloadMappers(DatabaseKind.SQLITE, tables);
    HikariDataSource pool = SqliteMigration.startMigratedPool(SqliteUrl.file(url), writePoolConfig(url));
    try {
      mappers.join();
      return new SqliteDatabase(url, tables, pool, startReadPool(url)).withMark();
    } catch (RuntimeException failed) {
      pool.close();
      throw failed;
    }
  }

  private Database withMark() {
    try {
      mark = new HighWaterMark(file(), () -> read(tx -> tx.mapper(FileMapper.class).position()));
      return this;
    } catch (IOException | ApiException | PersistenceException failed) {
      close();
      throw new CannotOpenDatabase("the database cannot be compared with its high-water mark: " + failed, failed);
    }
  }

  private HighWaterMark mark() {
    return Objects.requireNonNull(mark, "the database was opened for reading");
  }

  static Database openToRead(String url, Tables tables) {
    HikariDataSource pool = startReadPool(url);
    return new SqliteDatabase(url, tables, pool, pool);
  }

  private static HikariConfig writePoolConfig(String url) {
    // OneWriter queues for the only connection, because SQLite's own waiting is neither fair nor cheap.
    HikariConfig pool = poolConfig("agwp-write", 1);
    SQLiteConfig config = driverConfig(SQLiteConfig.TransactionMode.IMMEDIATE);
    // The journal mode is stored in the file, so readers do not set it.
    config.setJournalMode(SQLiteConfig.JournalMode.WAL);
    pool.setDataSource(StatementCache.connections(url, config));
    return pool;
  }

  private static HikariDataSource startReadPool(String url) {
    HikariConfig pool = poolConfig("agwp-read", MAX_READERS);
    pool.setDataSource(StatementCache.connections(url, readerConfig()));
    pool.setConnectionInitSql("pragma query_only = on");
    return DatabaseKind.start(pool);
  }

  private static SQLiteConfig readerConfig() {
    // In any other mode, a reader would take the write lock when it begins.
    SQLiteConfig config = driverConfig(SQLiteConfig.TransactionMode.DEFERRED);
    // A mistyped file name must not create an empty database.
    config.resetOpenMode(SQLiteOpenMode.CREATE);
    return config;
  }

  private static SQLiteConfig driverConfig(SQLiteConfig.TransactionMode mode) {
    SQLiteConfig config = new SQLiteConfig();
    // With FULL, an acknowledged write survives a power cut. WAL alone would lose the last writes.
    config.setSynchronous(SQLiteConfig.SynchronousMode.FULL);
    config.setBusyTimeout(BUSY_TIMEOUT_MS);
    config.setTransactionMode(mode);
    // Generated keys are unused, and the driver would match every statement against a slow pattern to detect them.
    config.setGetGeneratedKeys(false);
    return config;
  }

  @Override
  <T> T write(Deadline deadline, LockWaits.Wait wait, Function<Transaction, T> work) {
    return writer.afterOthers(deadline, () -> execute(deadline, writePool, wait, tx -> {
      writer.hasBegun();
      long changesBefore = totalChanges(tx);
      T result = work.apply(tx);
      // Counting an empty transaction would cost an fsync, and counting in a restored file would hide the restore.
      if (totalChanges(tx) != changesBefore && !mark().isAhead()) {
        countCommit(tx);
      }
      return result;
    }));
  }

  private static long totalChanges(Transaction tx) {
    try {
      return tx.session().getConnection().unwrap(SQLiteConnection.class).getDatabase().total_changes();
    } catch (SQLException failed) {
      throw new PersistenceException(failed);
    }
  }

  private void countCommit(Transaction tx) {
    long commits = tx.mapper(FileMapper.class).countCommit(mark().commits());
    tx.onCommit(() -> mark().advanceTo(commits));
  }

  @Override
  public void guardAgainstRestore() {
    if (mark().isAhead()) {
      throw CannotOpenDatabase.restored(
          "the database is older than its high-water mark " + mark().file() + ", so it was restored or lost its -wal file");
    }
  }

  @Override
  public void acceptRestore() {
    inTransaction(tx -> {
      countCommit(tx);
      return null;
    });
  }

  @Override
  public <T> T inTurn(Deadline deadline, Function<Transaction, T> work) {
    return retry(deadline, wait -> longWrites.within(deadline, () -> write(deadline, wait, work)));
  }

  @Override
  public <T> T browse(Deadline deadline, Function<Transaction, T> work) {
    return retry(deadline, wait -> longReads.within(deadline, () -> execute(deadline, readPool, wait, work)));
  }

  @Override
  Connection awaitConnection(Deadline deadline, HikariDataSource pool) {
    openFile.check();
    return super.awaitConnection(deadline, pool);
  }

  @Override
  void prepare(Deadline deadline, Connection connection) throws SQLException {
    connection.unwrap(SQLiteConnection.class).setBusyTimeout((int) deadline.remainingMs(BUSY_TIMEOUT_MS));
  }

  @Override
  Connection probeConnection() throws SQLException {
    openFile.check();
    return DriverManager.getConnection(url, readerConfig().toProperties());
  }

  @Override
  boolean isWriterStuck() {
    return writer.isStuck();
  }

  @Override
  public void checkRoom(Deadline deadline) {
    if (reserve.isUsedUp(deadline)) {
      throw new ApiException(UNAVAILABLE, "the disk of the database is almost full, and the rest is reserved for finishing and deleting jobs; "
          + "its operator must free space");
    }
  }

  @Override
  public boolean shrink() {
    int excess = read(tx -> tx.mapper(FileMapper.class).excessPages(DiskReserve.BYTES));
    try {
      return excess > 0 && writer.afterOthers(Deadline.NONE, () -> vacuum(Math.min(excess, MAX_PAGES_PER_VACUUM))) < excess;
    } catch (PersistenceException failed) {
      throw translate(Deadline.NONE, failed);
    }
  }

  /** Uses JDBC, because MyBatis runs only the first step of the statement, which frees one page. */
  private int vacuum(int pages) {
    try (Connection connection = borrow(Deadline.NONE, writePool, true); Statement statement = connection.createStatement()) {
      writer.hasBegun();
      statement.executeUpdate("pragma incremental_vacuum(" + pages + ")");
      return pages;
    } catch (SQLException failed) {
      throw new PersistenceException(failed);
    }
  }
}
