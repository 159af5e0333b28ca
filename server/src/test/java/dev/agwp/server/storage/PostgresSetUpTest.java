package dev.agwp.server.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.job.SearchIndexes;
import dev.agwp.server.operations.DatabaseMapper;
import dev.agwp.server.operations.SetUp;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.OldSchemas;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.apache.ibatis.session.SqlSession;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** PostgreSQL as operators have set it up, and not as it comes. */
@Execution(ExecutionMode.CONCURRENT)
@CiTier
final class PostgresSetUpTest {
  private static final String SET_REPLICA_IDENTITY = "alter table job_ended_change replica identity full";
  private static final String PUBLISH = "create publication everything for all tables";
  private static final String OF_SERVER =
      "select count(*) from pg_stat_activity where datname = current_database() and application_name = 'agwp-server'";
  private static final Duration SOON = Duration.ofSeconds(45);

  @Test
  void a_statement_sees_what_others_have_committed_whatever_isolation_the_database_has() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql()) {
      set(database, "default_transaction_isolation = 'repeatable read'");

      assertThat(settings(database.url(), "transaction_isolation")).containsExactly("read committed");
    }
  }

  @Test
  void commits_are_durable_unless_the_url_sets_synchronous_commit() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql()) {
      set(database, "synchronous_commit = off");
      assertThat(settings(database.url(), "synchronous_commit")).containsExactly("on");
      assertThat(settings(database.url() + "&options=-c%20synchronous_commit=off", "synchronous_commit")).containsExactly("off");

      set(database, "synchronous_commit = local");
      assertThat(settings(database.url(), "synchronous_commit")).containsExactly("on");

      set(database, "synchronous_commit = remote_apply");
      assertThat(settings(database.url(), "synchronous_commit")).containsExactly("remote_apply");
    }
  }

  @Test
  void options_in_the_url_change_the_settings_that_they_name_and_no_others() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql()) {
      String url = database.url() + "&options=-c%20deadlock_timeout=2s%20--statement-timeout=1min%20-cjit=on%20-c%20enable_sort=on";

      assertThat(settings(url, "deadlock_timeout", "statement_timeout", "jit", "enable_sort", "lock_timeout", "enable_seqscan"))
          .containsExactly("2s", "1min", "on", "on", "5s", "off");
    }
  }

  @Test
  void a_call_that_is_ended_by_the_transaction_timeout_of_its_database_is_unavailable() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection prompt = database.connect(); Statement typed = prompt.createStatement()) {
      set(database, "transaction_timeout = '4s'");
      Api api = database.serve();
      String jobId = api.aQueuedJob();
      typed.execute("begin; select from job for update");

      api.post("/v1/jobs/" + jobId + "/cancel", "{}").refused(503, "unavailable");
    }
  }

  @Test
  void a_token_lists_only_its_own_queues_whatever_a_backslash_means() {
    try (TestDatabase database = TestDatabase.postgresql()) {
      set(database, "standard_conforming_strings = off");
      Api api = database.serve();
      List.of("team_a", "team-b").forEach(queue -> api.post("/v1/jobs", "{\"queue\": \"" + queue + "\"}").ok());

      Api ofTeam = api.as(database.aToken("team", new NamePatterns(List.of("team_*")), Scope.READ));

      assertThat(ofTeam.get("/v1/queues").ok().findValuesAsText("queue")).containsExactly("team_a");
    }
  }

  @Test
  void a_search_finds_either_case_of_i_in_a_turkish_collation() {
    try (TestDatabase database = TestDatabase.emptyPostgresql("locale_provider icu icu_locale 'tr-TR' encoding 'UTF8'")) {
      Api api = database.serve();
      String jobId = api.aClaimedJob("w");
      api.call("complete", jobId, "w", "\"summary\": \"FAILED in IRMAK\"").ok();
      // The second is the Turkish word in its own small letters.
      Runnable finds = () -> List.of("failed%20IN", "%C4%B1rmak")
          .forEach(text -> assertThat(api.get("/v1/jobs?text=" + text).ok().findValuesAsText("job_id")).as(text).containsExactly(jobId));

      finds.run();
      try (Database opened = AgwpDatabase.open(database.url())) {
        new SearchIndexes(opened, database.url()).create();
      }
      finds.run();
    }
  }

  @Test
  void a_new_database_may_publish_all_of_its_tables() {
    try (TestDatabase database = TestDatabase.emptyPostgresql()) {
      database.change(PUBLISH);

      AgwpDatabase.open(database.url()).close();

      assertThat(database.rows("select relname from pg_class where relkind = 'r' and relnamespace = cast('public' as regnamespace) "
          + "and relreplident = 'd' and not exists (select from pg_index where indrelid = oid and indisprimary)")).isEmpty();
    }
  }

  @Test
  void a_published_database_of_an_earlier_release_opens_and_compacts_its_counts() {
    try (TestDatabase database = asOfTheLastRelease()) {
      database.change(PUBLISH);
      Api api = database.serve();
      api.aQueuedJob();

      assertThat(api.get("/v1/queues/q").ok().at("/depth/queued").asInt()).isOne();
      assertThat(warnings(database.url())).isEmpty();
      await().atMost(SOON).until(() -> database.number("select count(*) from job_count_change") == 0);
    }
  }

  @Test
  void a_migration_that_a_publication_blocks_names_the_remedy() {
    try (TestDatabase database = migratedTo("0012")) {
      database.change(PUBLISH);
      assertThatThrownBy(() -> AgwpDatabase.open(database.url())).isInstanceOf(CannotOpenDatabase.class).hasMessageEndingWith(SET_REPLICA_IDENTITY);

      database.change(SET_REPLICA_IDENTITY);
      AgwpDatabase.open(database.url()).close();
    }
  }

  @Test
  void an_upgrade_that_a_writer_or_a_backup_blocks_succeeds_afterwards() throws SQLException {
    try (TestDatabase database = asOfTheLastRelease(); Connection other = database.connect(); Statement statement = other.createStatement()) {
      for (String blocker : List.of("update job set priority = 1", "lock table job in access share mode")) {
        statement.execute("begin; " + blocker);
        assertThatThrownBy(() -> AgwpDatabase.open(database.url() + "&options=-c%20lock_timeout=100ms")).isInstanceOf(CannotOpenDatabase.class)
            .hasMessageContaining("another transaction blocked the migration").hasMessageEndingWith("start again");
        statement.execute("commit");
      }

      statement.execute(PUBLISH);
      AgwpDatabase.open(database.url()).close();
    }
  }

  @Test
  void tables_of_another_program_are_left_alone_and_a_schema_of_its_own_is_advised() {
    try (TestDatabase database = TestDatabase.emptyPostgresql()) {
      database.change("create table job (title text); create schema agwp");

      assertThatThrownBy(() -> AgwpDatabase.open(database.url())).isInstanceOf(CannotOpenDatabase.class).hasMessageContaining("&currentSchema=");
      AgwpDatabase.open(database.url() + "&currentSchema=agwp").close();
    }
  }

  @Test
  void a_role_that_may_not_make_tables_is_told_so() {
    try (TestDatabase database = TestDatabase.emptyPostgresql()) {
      String ofReader = database.url() + "&options=-c%20role=pg_read_all_data";

      assertThatThrownBy(() -> AgwpDatabase.open(ofReader)).isInstanceOf(CannotOpenDatabase.class)
          .hasMessageContaining("permission denied for schema public. Run `agwp-server migrate` as a role that owns the schema");
    }
  }

  @Test
  void connections_that_cannot_write_are_given_up_so_that_a_new_primary_is_found() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection operator = database.connect()) {
      set(database, "default_transaction_read_only = on");
      Api api = database.serve();
      assertThat(api.post("/v1/jobs", "{\"queue\": \"q\"}").text()).contains("unavailable", "read-only");
      // Its pool is full again, of connections that keep this setting.
      await().atMost(SOON).until(() -> database.number(OF_SERVER) >= 9);
      String since = database.rows("select cast(clock_timestamp() as text)").get(0);

      operator.createStatement().execute("alter database " + operator.getCatalog() + " reset default_transaction_read_only");

      // The one that listens for other replicas too.
      await().atMost(SOON).until(() -> database.number(OF_SERVER + " and backend_start < '" + since + "'") == 0);
      await().atMost(SOON).until(() -> api.post("/v1/jobs", "{\"queue\": \"q\"}").status() < 300);
    }
  }

  @Test
  void what_a_server_cannot_make_up_for_is_told_with_what_to_do() {
    try (TestDatabase database = TestDatabase.emptyPostgresql("encoding 'LATIN1' locale 'C'"); TestDatabase usual = TestDatabase.postgresql()) {
      AgwpDatabase.open(database.url()).close();
      List.of("track_counts = off", "default_transaction_read_only = on").forEach(each -> set(database, each));

      assertThat(warnings(usual.url())).isEmpty();
      assertThat(warnings(database.url() + "&options=-c%20synchronous_commit=off")).hasSize(4).asString()
          .contains("read-only", "LATIN1", "synchronous_commit", "track_counts");
    }
  }

  @Test
  void a_role_that_owns_nothing_needs_the_grants_of_the_docs_and_is_told_what_it_lacks() throws IOException {
    String role = "r" + UUID.randomUUID().toString().replace("-", "");
    String grants =
        Files.readString(Path.of("docs/postgresql.md")).replaceAll("(?s).*```sql\n(grant .*?)```.*", "$1").replace("to agwp", "to " + role);
    try (TestDatabase database = TestDatabase.postgresql()) {
      String url = database.url().replaceFirst("user=\\w+", "user=" + role);
      database.change("create role " + role + " login connection limit 30; " + grants);
      assertThat(warnings(url)).isEmpty();

      database.change("revoke delete on lease, audit_segment from " + role + "; alter table access_token enable row level security");

      assertThat(warnings(url)).hasSize(2).asString()
          .contains("lacks rights to audit_segment, lease,", "row level security is on for access_token.");
      try (Database opened = AgwpDatabase.openToRead(url)) {
        assertThat(opened.<Integer>read(tx -> tx.mapper(DatabaseMapper.class).freeConnections())).isLessThan(30);
      }
    }
  }

  @Test
  void a_role_is_told_of_each_table_of_ours_and_of_none_that_an_application_has_beside_them() {
    String role = "r" + UUID.randomUUID().toString().replace("-", "");
    try (TestDatabase database = TestDatabase.postgresql()) {
      List<String> ours = database.rows("select relname from pg_class where relnamespace = cast('public' as regnamespace) "
          + "and relkind in ('r', 'v') order by relname");
      database.change("create role " + role + " login; create table invoice (n int); alter table invoice enable row level security");

      assertThat(warnings(database.url().replaceFirst("user=\\w+", "user=" + role)))
          .singleElement().asString().startsWith("this role lacks rights to " + String.join(", ", ours) + ", so calls");
    }
  }

  private static List<String> warnings(String url) {
    try (Database opened = AgwpDatabase.openToRead(url)) {
      return SetUp.warnings(opened);
    }
  }

  private static TestDatabase asOfTheLastRelease() {
    return migratedTo("0027");
  }

  private static TestDatabase migratedTo(String version) {
    return OldSchemas.migrate(TestDatabase.emptyPostgresql(), version);
  }

  private static void set(TestDatabase database, String setting) {
    database.change("alter database " + database.rows("select current_database()").get(0) + " set " + setting);
  }

  private static List<String> settings(String url, String... names) throws SQLException {
    try (Database opened = AgwpDatabase.open(url); SqlSession session = opened.openSession();
        ResultSet row = session.getConnection().createStatement()
            .executeQuery("select array[current_setting('" + String.join("'), current_setting('", names) + "')]")) {
      row.next();
      return List.of((String[]) row.getArray(1).getArray());
    }
  }
}
