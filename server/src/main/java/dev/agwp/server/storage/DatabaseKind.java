package dev.agwp.server.storage;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.pool.HikariPool;
import dev.agwp.server.storage.postgresql.LibpqUrl;
import dev.agwp.server.storage.postgresql.PostgresSessions;
import dev.agwp.server.storage.sqlite.SqliteUrl;
import java.lang.reflect.InvocationTargetException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import org.sqlite.NativeLibraryNotFoundException;
import org.sqlite.SQLiteErrorCode;

/** The supported databases, and what their errors mean. */
public enum DatabaseKind {
  SQLITE("jdbc:sqlite:", "sqlite", false) {
    @Override
    Path file(String url) {
      return SqliteUrl.file(url);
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

  POSTGRESQL("jdbc:postgresql:", "postgresql", true) {
    @Override
    Path file(String url) {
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

  private static final Set<SQLiteErrorCode> SQLITE_UNAVAILABLE = EnumSet.of(SQLiteErrorCode.SQLITE_BUSY, SQLiteErrorCode.SQLITE_LOCKED,
      SQLiteErrorCode.SQLITE_FULL, SQLiteErrorCode.SQLITE_READONLY, SQLiteErrorCode.SQLITE_IOERR, SQLiteErrorCode.SQLITE_CANTOPEN);

  /** The driver has no SQL state for these. */
  private static final Pattern TLS_FAILURE = Pattern.compile("SSL error|does not support SSL|could not be verified|SSL root certificate");

  private final String urlPrefix;
  private final String databaseId;
  private final boolean hasReplicas;

  DatabaseKind(String urlPrefix, String databaseId, boolean hasReplicas) {
    this.urlPrefix = urlPrefix;
    this.databaseId = databaseId;
    this.hasReplicas = hasReplicas;
  }

  public static DatabaseKind of(String url) {
    if (LibpqUrl.matches(url)) {
      return POSTGRESQL;
    }
    for (DatabaseKind kind : values()) {
      if (url.startsWith(kind.urlPrefix) && url.length() > kind.urlPrefix.length() && !url.contains(":memory:")) {
        return kind;
      }
    }
    // The URL is not repeated: it may hold a password.
    throw new CannotOpenDatabase("the database must be jdbc:sqlite:FILE, postgres://HOST/NAME or jdbc:postgresql://HOST/NAME", null);
  }

  /** Describes the database of a URL without opening it. Omits the URL's parameters, which may contain a password. */
  public static String describe(String url) {
    return switch (of(url)) {
      case SQLITE -> "SQLite, " + SqliteUrl.file(url).toAbsolutePath();
      case POSTGRESQL -> "PostgreSQL, " + PostgresqlDatabase.jdbcUrl(url).split("\\?", 2)[0];
    };
  }

  /** Opens an unpooled connection to the schema of a URL, without the server's timeouts. */
  public static Connection connect(String url) throws SQLException {
    return switch (of(url)) {
      case SQLITE -> DriverManager.getConnection(url);
      case POSTGRESQL -> PostgresSessions.of(PostgresqlDatabase.jdbcUrl(url)).dataSource(new Properties(), List.of()).getConnection();
    };
  }

  /**
   * Opens a connection to another program's database, which may be behind any pooler.
   *
   * @param postgresql properties of the PostgreSQL driver, which the URL overrides
   * @throws CannotOpenDatabase if the URL is invalid, or its SQLite file does not exist
   */
  public static Connection connectToForeign(String url, Properties postgresql) throws SQLException {
    if (of(url) == POSTGRESQL) {
      return DriverManager.getConnection(PostgresqlDatabase.jdbcUrl(url), postgresql);
    }
    if (!Files.isRegularFile(SqliteUrl.file(url))) {
      throw new CannotOpenDatabase("there is no file " + SqliteUrl.file(url).toAbsolutePath(), null);
    }
    return DriverManager.getConnection(url);
  }

  /** Names this database in the mapper files and the folders of its scripts. */
  public String databaseId() {
    return databaseId;
  }

  boolean hasReplicas() {
    return hasReplicas;
  }

  /** Null where the database is no file on this machine. */
  abstract Path file(String url);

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
      throw cannotOpen(cause == null ? new SQLException(failed.getMessage(), failed) : cause);
    }
  }

  static CannotOpenDatabase cannotOpen(SQLException cause) {
    return new CannotOpenDatabase("the database cannot be opened: " + whyNotOpened(cause), cause);
  }

  /** Why no connection could be made, with what to do where the driver does not say it. */
  static String whyNotOpened(SQLException cause) {
    if (cause.getCause() instanceof NativeLibraryNotFoundException) {
      return "SQLite's native library cannot be loaded from the temporary directory. Specify a writable directory that is not mounted noexec: "
          + "-Dorg.sqlite.tmpdir=DIR";
    }
    if (cause.getCause() instanceof UnknownHostException unknown) {
      return "unknown host " + unknown.getMessage();
    }
    // The driver reports only that it could not instantiate the socket factory.
    if (cause.getCause() instanceof InvocationTargetException ofFactory && ofFactory.getCause() instanceof SQLException reason) {
      return reason.getMessage();
    }
    if (TLS_FAILURE.matcher(String.valueOf(cause.getMessage())).find()) {
      return cause.getMessage() + " (a remote database is verified unless the URL sets sslmode; add sslrootcert=FILE for a private CA, "
          + "or sslmode=disable on a network that you trust)";
    }
    boolean isOfPooler = String.valueOf(cause.getMessage()).contains("startup parameter");
    return cause.getMessage() + (isOfPooler ? ". Remove the parameter from the URL, or add it to PgBouncer's ignore_startup_parameters" : "");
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
