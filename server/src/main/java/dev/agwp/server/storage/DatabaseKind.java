package dev.agwp.server.storage;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.pool.HikariPool;
import dev.agwp.server.allowance.Deadline;
import dev.agwp.server.storage.postgresql.PostgresSessions;
import dev.agwp.server.storage.postgresql.PostgresUrl;
import dev.agwp.server.storage.sqlite.SqliteUrl;
import dev.agwp.server.storage.sqlite.StatementCache;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import org.sqlite.NativeLibraryNotFoundException;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteOpenMode;

/** What is particular to each database outside of SQL: how its pools are set, and what its errors mean. */
public enum DatabaseKind {
  /** Two turns: one that writes, and one that is next. */
  SQLITE("jdbc:sqlite:", "sqlite", false, 4, 2) {
    @Override
    Path file(String url) {
      return SqliteUrl.file(url);
    }

    @Override
    HikariConfig writePool(String url) {
      // One connection, which OneWriter hands on: SQLite's own wait is neither fair nor cheap.
      HikariConfig pool = pool(url, 1);
      pool.setPoolName("agwp-write");
      SQLiteConfig config = sqlite(SQLiteConfig.TransactionMode.IMMEDIATE);
      // It is kept in the file, so no reader sets it.
      config.setJournalMode(SQLiteConfig.JournalMode.WAL);
      pool.setDataSource(StatementCache.connections(url, config));
      return pool;
    }

    @Override
    HikariConfig readPool(String url) {
      HikariConfig pool = pool(url, SQLITE_READERS_MAX);
      pool.setPoolName("agwp-read");
      pool.setDataSource(StatementCache.connections(url, sqliteToRead()));
      pool.setConnectionInitSql("pragma query_only = on");
      return pool;
    }

    @Override
    void keepToDeadline(Connection connection) throws SQLException {
      connection.unwrap(SQLiteConnection.class).setBusyTimeout((int) Deadline.leftMs(SQLITE_BUSY_MS));
    }

    @Override
    boolean mayHaveCommitted(SQLException cause) {
      // Busy: the driver begins the next transaction as soon as it has committed, and another process may be faster.
      int code = code(cause) & 0xff;
      return code == SQLiteErrorCode.SQLITE_BUSY.code || code == SQLiteErrorCode.SQLITE_IOERR.code;
    }

    @Override
    boolean isUniqueViolation(SQLException cause) {
      return code(cause) == SQLiteErrorCode.SQLITE_CONSTRAINT_UNIQUE.code;
    }

    @Override
    boolean mayBeTriedAgain(SQLException cause) {
      return false;
    }

    @Override
    boolean isUnavailable(SQLException cause) {
      return super.isUnavailable(cause) || SQLITE_UNAVAILABLE.contains(SQLiteErrorCode.getErrorCode(code(cause) & 0xff));
    }
  },

  /** The turns leave a connection that listens, and one for each lane in which heartbeats are written. */
  POSTGRESQL("jdbc:postgresql:", "postgresql", true, 5, 7) {
    @Override
    Path file(String url) {
      return null;
    }

    @Override
    HikariConfig writePool(String url) {
      refuseIfMistyped(url);
      HikariConfig pool = pool(url, POSTGRESQL_CONNECTIONS_MAX);
      pool.setPoolName("agwp");
      pool.addDataSourceProperty("tcpKeepAlive", "true");
      // Else an error quotes the row that it is about into the log, a payload or the secret of a webhook with it.
      pool.addDataSourceProperty("logServerErrorDetail", "false");
      // A little more than a statement may take: nothing comes any more from a database that has frozen.
      pool.addDataSourceProperty("socketTimeout", "17");
      pool.setDataSource(PostgresSessions.of(url, pool.getDataSourceProperties(), POSTGRESQL_SETTINGS, StalledTransactions.MARK));
      return pool;
    }

    @Override
    HikariConfig readPool(String url) {
      return null;
    }

    @Override
    boolean mayHaveCommitted(SQLException cause) {
      // 08 the connection broke, 57P the database ended it, 25P04 its transaction_timeout did.
      return state(cause).startsWith("08") || state(cause).startsWith("57P") || state(cause).equals("25P04");
    }

    @Override
    boolean isUniqueViolation(SQLException cause) {
      return "23505".equals(state(cause));
    }

    @Override
    boolean mayBeTriedAgain(SQLException cause) {
      // serialization_failure and deadlock_detected: the database undid everything.
      return "40001".equals(state(cause)) || "40P01".equals(state(cause));
    }

    @Override
    boolean isUnavailable(SQLException cause) {
      String state = state(cause);
      // 08 connection, 53 resources, 57 operator intervention (shutdown, time-outs), 55P03 lock_not_available.
      return super.isUnavailable(cause) || mayBeTriedAgain(cause) || state.startsWith("08") || state.startsWith("53")
          || state.startsWith("57") || state.equals("55P03") || isReadOnly(cause) || state.equals("25P03") || state.equals("25P04");
    }
  };

  private static final int APART_WAITS_SECONDS = 2;
  private static final Set<SQLiteErrorCode> SQLITE_UNAVAILABLE = EnumSet.of(SQLiteErrorCode.SQLITE_BUSY, SQLiteErrorCode.SQLITE_LOCKED,
      SQLiteErrorCode.SQLITE_FULL, SQLiteErrorCode.SQLITE_READONLY, SQLiteErrorCode.SQLITE_IOERR, SQLiteErrorCode.SQLITE_CANTOPEN);
  private static final int SQLITE_READERS_MAX = 6;
  private static final int SQLITE_BUSY_MS = 5_000;
  private static final int POSTGRESQL_CONNECTIONS_MAX = 10;
  /** One plan for all calls, a walk of the statement's index: statistics are late where a queue fills and empties (ADR-0023). */
  private static final List<String> POSTGRESQL_SETTINGS = List.of("lock_timeout=5s", "statement_timeout=15s",
      "idle_in_transaction_session_timeout=10s", "plan_cache_mode=force_generic_plan", "jit=off", "enable_seqscan=off", "enable_bitmapscan=off",
      "enable_sort=off", "enable_hashjoin=off", "enable_mergejoin=off", "enable_material=off");
  private static final int WAIT_FOR_CONNECTION_MS = 5_000;
  /** For a connection that has rested to show that it works. Nothing ends this wait, so a call may be late by so much. */
  private static final int CHECK_CONNECTION_MS = 500;

  private final String urlPrefix;
  private final String databaseId;
  private final boolean hasReplicas;
  private final int browsingMax;
  private final int turnsMax;

  DatabaseKind(String urlPrefix, String databaseId, boolean hasReplicas, int browsingMax, int turnsMax) {
    this.urlPrefix = urlPrefix;
    this.databaseId = databaseId;
    this.hasReplicas = hasReplicas;
    this.browsingMax = browsingMax;
    this.turnsMax = turnsMax;
  }

  static DatabaseKind of(String url) {
    for (DatabaseKind kind : values()) {
      if (url.startsWith(kind.urlPrefix) && url.length() > kind.urlPrefix.length() && !url.contains(":memory:")) {
        return kind;
      }
    }
    // The URL is not repeated: it may hold a password.
    throw new CannotOpenDatabase("the database must be jdbc:sqlite:FILE or jdbc:postgresql://HOST/NAME", null);
  }

  /** Describes the database of a URL that has been opened. Omits the URL's parameters, which may contain a password. */
  public static String describe(String url) {
    return switch (of(url)) {
      case SQLITE -> "SQLite, " + SqliteUrl.file(url).toAbsolutePath();
      case POSTGRESQL -> "PostgreSQL, " + url.split("\\?", 2)[0];
    };
  }

  /** Names this database in the mapper files and the folders of its scripts. */
  public String databaseId() {
    return databaseId;
  }

  boolean hasReplicas() {
    return hasReplicas;
  }

  /** How many connections lists and counts may have at once (ADR-0063). */
  int browsingMax() {
    return browsingMax;
  }

  /** How many calls that may take long have or wait for a connection that writes; on PostgreSQL lists and counts are among them. */
  int turnsMax() {
    return turnsMax;
  }

  /** Null where the database is no file on this machine. */
  abstract Path file(String url);

  abstract HikariConfig writePool(String url);

  /** Null when reads go through the write pool. */
  abstract HikariConfig readPool(String url);

  /** One that is in no pool, to read, and for which nobody waits longer than a few seconds. */
  Connection connectApart(String url) throws SQLException {
    Properties options = switch (this) {
      case SQLITE -> sqliteToRead().toProperties();
      case POSTGRESQL -> PostgresSessions.ofProbe(APART_WAITS_SECONDS);
    };
    return DriverManager.getConnection(url, options);
  }

  /** Has the connection wait no longer than the call of this thread may, where {@link Deadline} cannot end it. */
  void keepToDeadline(Connection connection) throws SQLException {}

  /** Whether nobody knows what has become of a transaction whose commit failed so. */
  abstract boolean mayHaveCommitted(SQLException cause);

  abstract boolean isUniqueViolation(SQLException cause);

  static boolean isDiskFull(SQLException cause) {
    return code(cause) == SQLiteErrorCode.SQLITE_FULL.code || "53100".equals(state(cause));
  }

  /** A standby, a primary that has given way to one, or a file of another user. */
  static boolean isReadOnly(SQLException cause) {
    return "25006".equals(state(cause)) || (code(cause) & 0xff) == SQLiteErrorCode.SQLITE_READONLY.code;
  }

  /** @throws CannotOpenDatabase when it gets no first connection */
  static HikariDataSource start(HikariConfig pool) {
    try {
      return new HikariDataSource(pool);
    } catch (HikariPool.PoolInitializationException failed) {
      SQLException cause = sqlCause(failed);
      throw new CannotOpenDatabase("the database cannot be opened: " + (cause == null ? failed.getMessage() : whyNotOpened(cause)), failed);
    }
  }

  private static void refuseIfMistyped(String postgresUrl) {
    if (PostgresUrl.isMistyped(postgresUrl)) {
      throw new CannotOpenDatabase("the database must be jdbc:postgresql://HOST:PORT/NAME?user=USER&password=PASSWORD, "
          + "with %26 for & and %25 for % in a password", null);
    }
  }

  /** Why no connection could be made, with what to do where the driver does not say it. */
  static String whyNotOpened(SQLException cause) {
    if (cause.getCause() instanceof NativeLibraryNotFoundException) {
      return "SQLite's library cannot be run from the temporary folder. Name one that may be written and is not noexec: -Dorg.sqlite.tmpdir=DIR";
    }
    if (cause.getCause() instanceof UnknownHostException unknown) {
      return "no host is known by the name " + unknown.getMessage();
    }
    boolean isOfPooler = String.valueOf(cause.getMessage()).contains("startup parameter");
    return cause.getMessage() + (isOfPooler ? ". PgBouncer needs pool_mode = session, and options among its ignore_startup_parameters" : "");
  }

  /** As callers are told it, where {@link #isUnavailable}. */
  static String whyUnavailable(SQLException cause) {
    if (isReadOnly(cause)) {
      return "the database is read-only (for example, a standby or another user's file); try again, or contact the operator";
    }
    return isDiskFull(cause) ? "the disk of the database is full; its operator must free space"
        : "the database cannot be reached or is too busy; try again";
  }

  static boolean hasNoConnectionLeft(SQLException cause) {
    return "53300".equals(state(cause));
  }

  /** A password that was changed, a role that may not log in or connect, or pg_hba.conf. */
  static boolean refusesLogin(SQLException cause) {
    return state(cause).startsWith("28") || state(cause).equals("42501");
  }

  /** Whether the database undid the transaction and it can simply be begun again. */
  abstract boolean mayBeTriedAgain(SQLException cause);

  boolean isUnavailable(SQLException cause) {
    return cause instanceof java.sql.SQLTransientConnectionException;
  }

  private static HikariConfig pool(String url, int size) {
    HikariConfig pool = new HikariConfig();
    pool.setJdbcUrl(url);
    pool.setMaximumPoolSize(size);
    pool.setConnectionTimeout(WAIT_FOR_CONNECTION_MS);
    pool.setValidationTimeout(CHECK_CONNECTION_MS);
    // Connections rest in auto-commit: on SQLite switching it off begins the transaction and takes the write lock.
    pool.setAutoCommit(true);
    return pool;
  }

  private static SQLiteConfig sqliteToRead() {
    // DEFERRED, or a reader would take the write lock as it begins.
    SQLiteConfig config = sqlite(SQLiteConfig.TransactionMode.DEFERRED);
    // Who only reads must not bring an empty database into being where the name of the file is wrong.
    config.resetOpenMode(SQLiteOpenMode.CREATE);
    return config;
  }

  private static SQLiteConfig sqlite(SQLiteConfig.TransactionMode mode) {
    SQLiteConfig config = new SQLiteConfig();
    // FULL: an acknowledged write survives a power cut. WAL alone would lose the last ones.
    config.setSynchronous(SQLiteConfig.SynchronousMode.FULL);
    config.setBusyTimeout(SQLITE_BUSY_MS);
    config.setTransactionMode(mode);
    // Nobody asks for them, and to find out whether a statement makes any the driver matches its text against a pattern that takes long.
    config.setGetGeneratedKeys(false);
    return config;
  }

  /** Null where there is none. */
  static SQLException sqlCause(Throwable failed) {
    for (Throwable cause = failed; cause != null; cause = cause.getCause()) {
      if (cause instanceof SQLException sql) {
        return sql;
      }
    }
    return null;
  }

  private static int code(SQLException cause) {
    return cause instanceof org.sqlite.SQLiteException sqlite ? sqlite.getResultCode().code : 0;
  }

  static String state(SQLException cause) {
    return cause == null || cause.getSQLState() == null ? "" : cause.getSQLState();
  }
}
