package dev.agwp.server.storage;

import dev.agwp.server.storage.postgresql.PostgresSessions;
import jakarta.annotation.Nullable;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.callback.BaseCallback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;
import org.postgresql.PGProperty;

/** Migrates a PostgreSQL database that no other release is using. Replicas that start together take turns under Flyway's advisory lock. */
final class PostgresqlMigration {
  /** Identifies a session as one of this release. The shared lock blocks nobody; its first key is "agwv" in ASCII. */
  static final String VERSION_MARK = "select pg_try_advisory_lock_shared(1634170742, " + Migrations.NEWEST + ")";
  /** The sessions of a stopped server need a moment to end, and a new session of this release needs a moment to set its mark. */
  private static final int SESSION_CHECKS = 20;
  private static final Duration SESSION_CHECK_INTERVAL = Duration.ofMillis(100);

  private PostgresqlMigration() {}

  static void run(PostgresSessions sessions) throws SQLException {
    sessions.schema().verifyForMigration();
    Properties driver = new Properties();
    PGProperty.TCP_KEEP_ALIVE.set(driver, true);
    // A migration takes as long as the tables are large, but neither waits long for a lock nor idles with one.
    DataSource database = sessions.dataSource(driver, List.of("lock_timeout=5s", "idle_in_transaction_session_timeout=10s"), VERSION_MARK,
        Migrations.text("session.sql"));
    int version = Migrations.supportedVersion(database);
    if (version == Migrations.NEWEST) {
      return;
    }
    if (version != Migrations.NONE) {
      requireNoOtherRelease(database);
    }
    Migrations.apply(DatabaseKind.POSTGRESQL, database, sessions.schema().installedIn(), version,
        new Script(Event.BEFORE_EACH_MIGRATE, "save_grants"),
        new Script(Event.AFTER_EACH_MIGRATE, "copy_grants"),
        new Script(Event.AFTER_EACH_MIGRATE, "replica_identity"));
  }

  private static void requireNoOtherRelease(DataSource database) throws SQLException {
    try (Connection connection = database.getConnection();
        PreparedStatement query = connection.prepareStatement(Migrations.text("other_releases.sql"))) {
      query.setInt(1, Migrations.NEWEST);
      String sessions = firstValue(query);
      for (int check = 1; sessions != null && check < SESSION_CHECKS; check++) {
        LockSupport.parkNanos(SESSION_CHECK_INTERVAL.toNanos());
        sessions = firstValue(query);
      }
      if (sessions != null) {
        throw new CannotOpenDatabase("the schema needs an upgrade, but a server or command of another release is connected: " + sessions
            + ". Nothing was changed. Stop all old servers, back up the database, and try again; see upgrading.md", null);
      }
    }
  }

  private static @Nullable String firstValue(PreparedStatement query) throws SQLException {
    try (ResultSet row = query.executeQuery()) {
      return row.next() ? row.getString(1) : null;
    }
  }

  /** Runs a file of the directory callbacks. Flyway's own discovery of such files fails if they are on the class path twice. */
  private static final class Script extends BaseCallback {
    private final Event trigger;
    private final String sql;

    Script(Event trigger, String name) {
      this.trigger = trigger;
      sql = Migrations.text("callbacks/" + name + ".sql");
    }

    @Override
    public boolean supports(Event event, Context context) {
      return event == trigger;
    }

    @Override
    public void handle(Event event, Context context) {
      try (Statement statement = context.getConnection().createStatement()) {
        statement.execute(sql);
      } catch (SQLException failed) {
        throw new FlywayException(failed.getMessage(), failed);
      }
    }
  }
}
