package dev.agwp.server.storage;

import dev.agwp.server.storage.postgresql.PostgresSessions;
import dev.agwp.server.storage.sqlite.PrivateFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Properties;
import javax.sql.DataSource;
import org.apache.ibatis.io.Resources;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.CoreErrorCode;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.callback.Callback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.flywaydb.database.postgresql.PostgreSQLConfigurationExtension;

/** Brings the schema up to date as the server starts; replicas that start at once take turns. */
public final class Migrations {
  /** The last file of each folder. */
  static final String NEWEST = "0057";
  /** What there is of an SQLite file without tables. */
  private static final long ONE_PAGE = 4_096;
  private static final String FOLDER = "dev/agwp/server/storage/migrations/";

  private Migrations() {}

  /** Migrates a PostgreSQL database. Flyway holds an advisory lock meanwhile. */
  static void run(PostgresSessions sessions) throws SQLException {
    sessions.schema().verifyForMigration();
    migrate(DatabaseKind.POSTGRESQL, withoutTimeLimits(sessions), sessions.schema().installedIn());
  }

  /** Migrates an SQLite file. */
  static void run(Path file, DataSource pool) {
    // Two processes may open one new file at the same moment; SQLite has no lock that outlives a transaction. The lock's file
    // stays: deleting it would let a third process lock another file of the same name.
    Path lockFile = Path.of(file + ".migrating");
    try (FileChannel channel = openLockFile(file, lockFile);
        FileLock held = channel.lock()) {
      // After a crash all of a young database may still be in its log, and to write it anew takes room that a full disk has not.
      if (Files.size(file) <= ONE_PAGE && !isCurrent(pool)) {
        letItShrink(pool);
      }
      migrate(DatabaseKind.SQLITE, pool, null);
    } catch (NoSuchFileException another) {
      throw new CannotOpenDatabase("SQLite opened a file other than " + file + ": remove the parameters from the URL", another);
    } catch (IOException unwritable) {
      throw new CannotOpenDatabase("the directory of the database must be writable: " + lockFile + " cannot be written", unwritable);
    }
  }

  private static FileChannel openLockFile(Path database, Path lockFile) throws IOException {
    PrivateFiles.createBeside(database, lockFile);
    return FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
  }

  /** A file gives space back to the disk only if that was said before its first table. */
  private static void letItShrink(DataSource pool) {
    try (Connection connection = pool.getConnection(); Statement statement = connection.createStatement()) {
      statement.execute("pragma auto_vacuum = incremental");
      statement.execute("vacuum");
    } catch (SQLException failed) {
      throw new CannotOpenDatabase("the database cannot be set up: " + failed.getMessage(), failed);
    }
  }

  /** A migration takes as long as the tables are large. It neither waits long for a lock nor stands still with one: calls of others would queue. */
  private static DataSource withoutTimeLimits(PostgresSessions sessions) {
    return sessions.dataSource(new Properties(), List.of("lock_timeout=5s", "statement_timeout=0", "idle_in_transaction_session_timeout=10s"));
  }

  /** @param schema where the tables already are, which need not be first on the search path; null for the current schema */
  private static void migrate(DatabaseKind kind, DataSource pool, String schema) {
    try {
      if (!isCurrent(pool)) {
        flyway(kind, pool, schema).migrate();
      }
    } catch (FlywayException failed) {
      throw new CannotOpenDatabase("the schema cannot be brought up to date: " + why(failed), failed);
    }
  }

  private static String why(FlywayException failed) {
    if (failed.getErrorCode() == CoreErrorCode.NON_EMPTY_SCHEMA_WITHOUT_SCHEMA_HISTORY_TABLE) {
      return "it contains tables of another application. Specify an empty database, or on PostgreSQL create a schema and add "
          + "&currentSchema=NAME to the URL";
    }
    SQLException cause = DatabaseKind.sqlCause(failed);
    return switch (DatabaseKind.state(cause)) {
      // lock_not_available and deadlock_detected.
      case "55P03", "40P01" -> "another transaction blocked the migration, such as a backup or an interactive session (see pg_stat_activity). "
          + "No data was lost: start again";
      // insufficient_privilege.
      case "42501" -> cause.getMessage().lines().findFirst().orElse("")
          + ". To migrate, run agwp-server token list as a role that owns the schema and its tables, then grant this role access to the new tables";
      // object_not_in_prerequisite_state: a publication forbids deletions from a table without a replica identity.
      case "55000" -> String.valueOf(cause.getMessage()).contains("job_ended_change")
          ? "a publication blocked the migration. Run this statement and start again: alter table job_ended_change replica identity full"
          : failed.getMessage();
      default -> failed.getMessage();
    };
  }

  /** Most starts change nothing, and Flyway would read every file to find that out. */
  static boolean isCurrent(DataSource pool) {
    try (Connection connection = pool.getConnection(); Statement statement = connection.createStatement();
        ResultSet newest = statement.executeQuery(text("newest.sql"))) {
      return newest.next() && NEWEST.equals(newest.getString(1));
    } catch (SQLException newOrUnreadable) {
      // There is no such table yet; or Flyway meets the same and tells it.
      return false;
    }
  }

  /** @param file in the folder of migrations, as {@code sqlite/0001_jobs.sql} */
  public static String text(String file) {
    try (InputStream sql = Resources.getResourceAsStream(FOLDER + file)) {
      return new String(sql.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException missing) {
      throw new UncheckedIOException(missing);
    }
  }

  private static Flyway flyway(DatabaseKind kind, DataSource pool, String schema) {
    FluentConfiguration flyway = Flyway.configure();
    // Else a migration and its row of the history are committed on two connections, and who is killed between them cannot start again.
    flyway.getConfigurationExtension(PostgreSQLConfigurationExtension.class).setTransactionalLock(false);
    if (kind == DatabaseKind.POSTGRESQL) {
      flyway.callbacks(new Script(Event.AFTER_EACH_MIGRATE));
    }
    return flyway
        .dataSource(pool)
        .defaultSchema(schema)
        .locations("classpath:" + FOLDER + kind.databaseId())
        .sqlMigrationPrefix("")
        .sqlMigrationSeparator("_")
        .table("schema_history")
        .load();
  }

  /** The file of an event in the folder callbacks. Flyway would find it by itself, but refuses one that is on the class path twice. */
  private record Script(Event on) implements Callback {
    @Override
    public boolean supports(Event event, Context context) {
      return event == on;
    }

    @Override
    public boolean canHandleInTransaction(Event event, Context context) {
      return true;
    }

    @Override
    public void handle(Event event, Context context) {
      try (Statement statement = context.getConnection().createStatement()) {
        statement.execute(text("callbacks/" + on.getId() + ".sql"));
      } catch (SQLException failed) {
        throw new FlywayException(failed.getMessage(), failed);
      }
    }

    @Override
    public String getCallbackName() {
      return on.getId();
    }
  }
}
