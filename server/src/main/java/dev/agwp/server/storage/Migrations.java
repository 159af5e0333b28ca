package dev.agwp.server.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.annotation.Nullable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.apache.ibatis.io.Resources;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.CoreErrorCode;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.callback.Callback;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.flywaydb.database.postgresql.PostgreSQLConfigurationExtension;

/** The schema's version, and the migrations that advance it. Each migration is one transaction, so an interrupted upgrade can be resumed. */
public final class Migrations {
  /** The number of the last migration. Numbers are consecutive. */
  static final int NEWEST = 60;
  /** The version of a database that has no schema, or whose history this role cannot read. */
  static final int NONE = 0;
  private static final String FOLDER = "dev/agwp/server/storage/migrations/";

  private Migrations() {}

  /** Returns the number of the last applied migration, or {@link #NONE}. Much faster than Flyway, which reads every script. */
  static int version(DataSource database) {
    try (Connection connection = database.getConnection(); Statement statement = connection.createStatement();
        ResultSet newest = statement.executeQuery(text("newest.sql"))) {
      return newest.next() ? newest.getInt(1) : NONE;
    } catch (SQLException missingOrUnreadable) {
      // If the database is unreadable, the next statement reports why.
      return NONE;
    }
  }

  /** @throws CannotOpenDatabase if a later release has migrated the database */
  static int supportedVersion(DataSource database) {
    int version = version(database);
    if (version > NEWEST) {
      throw new CannotOpenDatabase("the schema has version " + version + ", but this release supports only version " + NEWEST
          + ". Use the release that migrated the database, or restore the backup from before that upgrade", null);
    }
    return version;
  }

  /** @throws CannotOpenDatabase if the schema is that of another release */
  static void rejectOtherVersion(DataSource database) {
    int version = supportedVersion(database);
    if (version != NONE && version < NEWEST) {
      throw new CannotOpenDatabase("the schema has version " + version + ", but this release needs version " + NEWEST
          + ". Use the release of the servers, or stop the servers, back up the database and run `agwp-server migrate`", null);
    }
  }

  /**
   * Applies the migrations after version {@code from}.
   *
   * @param schema where the tables already are, which need not be first on the search path; null for the current schema
   */
  static void apply(DatabaseKind kind, DataSource database, @Nullable String schema, int from, Callback... callbacks) {
    FluentConfiguration flyway = Flyway.configure();
    // Otherwise a migration and its history row are committed on two connections, and a crash between the commits blocks every later start.
    flyway.getConfigurationExtension(PostgreSQLConfigurationExtension.class).setTransactionalLock(false);
    flyway.dataSource(database)
        .defaultSchema(schema)
        .locations("classpath:" + FOLDER + kind.databaseId())
        .sqlMigrationPrefix("")
        .sqlMigrationSeparator("_")
        .table("schema_history")
        // Replicas that start together wait for as long as the migration takes.
        .lockRetryCount(Integer.MAX_VALUE)
        // The history row that migration 0053 inserts has no script.
        .ignoreMigrationPatterns("*:missing")
        .callbacks(Stream.concat(Stream.of(callbacks), Stream.of(new MigrationProgress(from))).toArray(Callback[]::new));
    try {
      flyway.load().migrate();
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
      case "42501" -> cause.getMessage().lines().findFirst().orElse("") + ". Run `agwp-server migrate` as a role that owns the schema and its tables";
      // object_not_in_prerequisite_state: a publication forbids deletions from a table without a replica identity.
      case "55000" -> String.valueOf(cause.getMessage()).contains("job_ended_change")
          ? "a publication blocked the migration. Run this statement and start again: alter table job_ended_change replica identity full"
          : failed.getMessage();
      default -> failed.getMessage();
    };
  }

  /** @param file in the folder of migrations, as {@code sqlite/0001_jobs.sql} */
  public static String text(String file) {
    try (InputStream sql = Resources.getResourceAsStream(FOLDER + file)) {
      return new String(sql.readAllBytes(), UTF_8);
    } catch (IOException missing) {
      throw new UncheckedIOException(missing);
    }
  }
}
