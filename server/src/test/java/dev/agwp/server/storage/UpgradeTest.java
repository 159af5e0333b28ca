package dev.agwp.server.storage;

import static dev.agwp.server.testing.OldSchemas.RELEASE_1_10;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.spi.ILoggingEvent;
import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.operations.SetUp;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.LogLines;
import dev.agwp.server.testing.OldSchemas;
import dev.agwp.server.testing.PgBouncer;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When a schema is migrated or rejected, and what every migration guarantees. */
@CiTier
final class UpgradeTest {
  private static final String VERSION = "select max(version) from schema_history";
  private static final String AS_SERVER = "&ApplicationName=agwp-server";

  @EveryDatabase
  void newer_schema_is_rejected(TestDatabase database) {
    database.change("update schema_history set version = '0999' where version = (" + VERSION + ")");

    assertThatThrownBy(() -> AgwpDatabase.open(database.url())).isInstanceOf(CannotOpenDatabase.class)
        .hasMessageContainingAll("has version 999", "Use the release that migrated");
    assertThatThrownBy(() -> AgwpDatabase.openToRead(database.url())).isInstanceOf(CannotOpenDatabase.class).hasMessageContaining("has version 999");
  }

  @EveryDatabase
  void reader_rejects_older_schema_and_upgrade_logs_each_migration(TestDatabase kind) {
    try (TestDatabase database = OldSchemas.migrate(kind.empty(), RELEASE_1_10); LogLines log = LogLines.of(Migrations.class)) {
      assertThatThrownBy(() -> AgwpDatabase.openToRead(database.url())).isInstanceOf(CannotOpenDatabase.class)
          .hasMessageContainingAll("has version 49", "agwp-server migrate");

      AgwpDatabase.open(database.url()).close();

      String fourth = "migration 4 of " + (Migrations.NEWEST - 49) + " (0053_shut_out.sql) ";
      assertThat(log.lines()).extracting(ILoggingEvent::getFormattedMessage).contains(fourth + "started")
          .anyMatch(line -> line.startsWith(fourth + "took "));
    }
  }

  @Test
  void old_server_is_recognized_by_its_name_its_lock_or_its_listener() throws SQLException {
    try (TestDatabase database = oldPostgresql()) {
      for (String sign : List.of("set application_name = 'agwp-server'", StalledTransactions.MARK, "listen agwp_claimable")) {
        try (Connection server = database.connect(); Statement statement = server.createStatement()) {
          statement.execute(sign);

          assertThatThrownBy(() -> AgwpDatabase.open(database.url())).as(sign).isInstanceOf(CannotOpenDatabase.class)
              .hasMessageContainingAll("another release is connected: process ", "Stop all old servers");
        }
      }
      assertThat(database.rows(VERSION)).containsExactly(RELEASE_1_10);
    }
  }

  @Test
  void replicas_upgrade_together_beside_an_idle_client_and_another_installation() throws SQLException {
    try (TestDatabase database = oldPostgresql()) {
      String otherRole = createRole(database);
      try (Connection psql = DriverManager.getConnection(database.url() + "&ApplicationName=psql");
          Connection otherServer = DriverManager.getConnection(asRole(database, otherRole) + AS_SERVER)) {
        Stream.generate(() -> CompletableFuture.supplyAsync(() -> AgwpDatabase.open(database.url()), task -> new Thread(task).start()))
            .limit(3).toList().stream().map(CompletableFuture::join).toList().forEach(Database::close);

        assertThat(List.of(psql.isValid(0), otherServer.isValid(0))).containsOnly(true);
      }
      assertThat(database.number("select count(version) from schema_history")).isEqualTo(Migrations.NEWEST);
    }
  }

  @Test
  void pooled_session_blocks_the_upgrade_only_while_its_server_is_connected(@TempDir Path directory) throws IOException, SQLException {
    try (TestDatabase database = oldPostgresql(); PgBouncer pooler = new PgBouncer(database, directory, "pool_mode = session")) {
      try (Connection server = DriverManager.getConnection(pooler.url() + AS_SERVER); Statement statement = server.createStatement()) {
        statement.execute(StalledTransactions.MARK);

        assertThatThrownBy(() -> AgwpDatabase.open(pooler.url())).hasMessageContaining("another release is connected");
      }

      // Connects directly, so that the pooler does not reuse the idle session.
      AgwpDatabase.open(database.url()).close();
    }
  }

  @Test
  void new_tables_get_the_grants_of_the_old_tables() {
    try (TestDatabase database = oldPostgresql()) {
      String server = createRole(database);
      String auditor = createRole(database);
      database.change("grant select, insert, update, delete on all tables in schema public to " + server
          + "; grant usage on all sequences in schema public to " + server + "; grant select on audit_event to " + auditor);
      assertThatThrownBy(() -> AgwpDatabase.open(asRole(database, server))).hasMessageContaining("Run `agwp-server migrate` as a role that owns");

      AgwpDatabase.open(database.url()).close();

      try (Database opened = AgwpDatabase.open(asRole(database, server))) {
        assertThat(SetUp.warnings(opened)).singleElement().asString().startsWith("other roles can read").contains(auditor);
      }
      assertThat(database.rows("select table_name, privilege_type from information_schema.table_privileges where grantee = '" + auditor + "'"))
          .containsExactly("audit_event|SELECT");
    }
  }

  @Test
  void every_table_has_a_replica_identity_after_an_upgrade() {
    try (TestDatabase database = oldPostgresql()) {
      database.change("alter table job_ended_change replica identity full; create publication everything for all tables");

      AgwpDatabase.open(database.url()).close();

      assertThat(database.rows("select relname from pg_class where relkind = 'r' and relnamespace = cast('public' as regnamespace) "
          + "and relreplident in ('d', 'n') and not exists (select from pg_index where indrelid = oid and indisprimary)")).isEmpty();
    }
  }

  @Test
  void timeouts_of_the_database_and_the_url_do_not_apply_to_a_migration() {
    try (TestDatabase database = oldPostgresql()) {
      database.change("create schema seen; create table seen.timeouts (settings text)");
      database.change("create function seen.record() returns trigger language plpgsql as $$ begin insert into seen.timeouts "
          + "select string_agg(setting, ' ') from pg_settings where name in ('statement_timeout', 'transaction_timeout', 'idle_session_timeout'); "
          + "return new; end $$; create trigger record before insert on schema_history for each row execute function seen.record()");
      database.change("alter database " + database.rows("select current_database()").get(0) + " set transaction_timeout = '1h'");

      AgwpDatabase.open(database.url() + "&options=-c%20statement_timeout=1min%20-c%20idle_session_timeout=1h").close();

      assertThat(database.rows("select distinct settings from seen.timeouts")).containsExactly("0 0 0");
    }
  }

  private static TestDatabase oldPostgresql() {
    return OldSchemas.migrate(TestDatabase.emptyPostgresql(), RELEASE_1_10);
  }

  private static String createRole(TestDatabase database) {
    String role = "r" + UUID.randomUUID().toString().replace("-", "");
    database.change("create role " + role + " login");
    return role;
  }

  private static String asRole(TestDatabase database, String role) {
    return database.url().replaceFirst("user=\\w+", "user=" + role);
  }
}
