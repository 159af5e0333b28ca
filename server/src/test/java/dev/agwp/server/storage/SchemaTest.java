package dev.agwp.server.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.job.SearchIndexes;
import dev.agwp.server.queue.QueueMapper;
import dev.agwp.server.testing.OldSchemas;
import dev.agwp.server.testing.PgBouncer;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which schema holds the tables, directly and behind PgBouncer. */
@CiTier
final class SchemaTest {
  private static final String DROPS_SEARCH_PATH = "ignore_startup_parameters = search_path, options";
  private static final String IN_AGWP = "&currentSchema=agwp";

  @TempDir
  private Path directory;

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"; rejects both | " + IN_AGWP, DROPS_SEARCH_PATH + " | " + IN_AGWP,
      DROPS_SEARCH_PATH + " | &options=-c%20search_path%3Dagwp"})
  void every_connection_uses_the_requested_schema_behind_a_pooler(String setting, String parameter) throws IOException {
    try (TestDatabase database = TestDatabase.emptyPostgresql(); PgBouncer pooler = new PgBouncer(database, directory, setting)) {
      database.change("create schema agwp");
      String url = pooler.url() + parameter;

      try (Database opened = AgwpDatabase.open(url); Probe probe = opened.probe(tx -> QueueMapper.of(tx).list(null, "", 1))) {
        new SearchIndexes(opened, url).create();
        await().until(() -> probe.fault() == null);
      }

      assertThat(schemasWith(database, "job")).containsExactly("agwp");
      assertThat(schemasWith(database, "job_by_worker")).containsExactly("agwp");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"missing", "missing,public", "Missing"})
  void a_missing_schema_is_an_error_and_no_table_is_created(String searchPath) {
    try (TestDatabase database = TestDatabase.emptyPostgresql()) {
      assertThatThrownBy(() -> AgwpDatabase.open(database.url() + "&currentSchema=" + searchPath)).isInstanceOf(CannotOpenDatabase.class)
          .hasMessageContaining("schema \"missing\" does not exist");

      assertThat(schemasWith(database, "schema_history")).isEmpty();
    }
  }

  @Test
  void a_quoted_name_keeps_its_case() {
    try (TestDatabase database = TestDatabase.emptyPostgresql()) {
      database.change("create schema \"My Jobs\"");

      AgwpDatabase.open(database.url() + "&currentSchema=%22My%20Jobs%22").close();

      assertThat(schemasWith(database, "job")).containsExactly("My Jobs");
    }
  }

  @Test
  void tables_that_an_earlier_release_created_in_public_are_rejected_until_the_url_omits_the_schema() throws IOException {
    try (TestDatabase database = TestDatabase.emptyPostgresql(); PgBouncer pooler = new PgBouncer(database, directory, DROPS_SEARCH_PATH)) {
      database.change("create schema agwp");
      migrateAsEarlierRelease(pooler.url() + IN_AGWP);

      assertThatThrownBy(() -> AgwpDatabase.open(pooler.url() + IN_AGWP)).isInstanceOf(CannotOpenDatabase.class)
          .hasMessageContainingAll("schema public already has AGWP tables", "remove the schema from the URL");
      assertThat(schemasWith(database, "schema_history")).containsExactly("public");

      createQueue(pooler.url());
      assertThat(database.rows("select name from public.queue")).containsExactly("q");
    }
  }

  @Test
  void a_second_installation_needs_a_default_search_path_until_it_has_a_queue() {
    try (TestDatabase database = TestDatabase.postgresql()) {
      String url = database.url() + IN_AGWP;
      String alterRole = "alter role current_user in database " + database.rows("select current_database()").get(0);
      database.change("create schema agwp");
      assertThatThrownBy(() -> AgwpDatabase.open(url)).hasMessageContaining("a role whose default search_path is agwp");

      database.change(alterRole + " set search_path = agwp");
      AgwpDatabase.open(url).close();
      assertThat(schemasWith(database, "job")).containsExactlyInAnyOrder("public", "agwp");

      database.change(alterRole + " reset search_path");
      assertThatThrownBy(() -> AgwpDatabase.open(url)).hasMessageContaining("schema agwp, which has no queues");

      database.change(alterRole + " set search_path = agwp");
      createQueue(url);
      database.change(alterRole + " reset search_path");
      createQueue(url);
      assertThat(database.rows("select name from agwp.queue")).containsExactly("q");
      assertThat(database.rows("select name from public.queue")).isEmpty();
    }
  }

  @Test
  void an_upgrade_migrates_tables_that_are_not_first_on_the_search_path() {
    try (TestDatabase database = TestDatabase.emptyPostgresql()) {
      String url = database.url() + "&currentSchema=agwp,public";
      migrateAsEarlierRelease(url);
      database.change("create schema agwp");

      AgwpDatabase.open(url).close();

      assertThat(schemasWith(database, "job")).containsExactly("public");
      assertThat(schemasWith(database, "queue_history")).containsExactly("public");
    }
  }

  private static void createQueue(String url) {
    try (Database opened = AgwpDatabase.open(url)) {
      opened.inTransaction(tx -> QueueMapper.of(tx).ensure(List.of("q")));
    }
  }

  private static void migrateAsEarlierRelease(String url) {
    OldSchemas.migrate(url, "0027");
  }

  private static List<String> schemasWith(TestDatabase database, String relation) {
    return database.rows("select nspname from pg_class join pg_namespace on pg_namespace.oid = relnamespace where relname = '" + relation + "'");
  }
}
