package dev.agwp.server.operations;

import static dev.agwp.app.AgwpCommand.here;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** {@code doctor --db} compares a database with the schema file. */
final class SchemaDamageTest {
  /** The command also checks a server. This one is not affected by the damage. */
  private static final TestDatabase HEALTHY = TestDatabase.sqlite();
  private static final Api SERVER = HEALTHY.serve();

  @AfterAll
  static void stopServer() {
    HEALTHY.close();
  }

  @EveryDatabase
  void doctor_prints_statements_that_repair_indexes_and_triggers(TestDatabase database) {
    assertThat(doctor(database)).containsPattern("ok +schema");
    String trigger = database.isPostgresql() ? "audit_event_append_only" : "audit_event_not_deleted";

    database.change("drop index job_unique_key");
    database.change("drop index job_by_state");
    database.change("create index job_by_state on job (state)");
    database.change(database.isPostgresql() ? "alter table audit_event disable trigger " + trigger : "drop trigger " + trigger);

    assertThat(repairWithDoctor(database))
        .contains("index job_unique_key is missing", "index job_by_state differs", trigger + (database.isPostgresql() ? " differs" : " is missing"));
  }

  @EveryDatabase
  void doctor_names_missing_tables_and_changed_columns(TestDatabase database) {
    database.change("drop table key_claims");
    database.change("alter table queue drop column rate_limit");
    database.change("alter table queue drop column paused");
    database.change("alter table queue add column paused text");

    assertThat(doctor(database)).containsPattern("fault +schema +table key_claims is missing; column queue.paused differs, expected "
        + "`paused \\w+ not null default false`; column queue.rate_limit is missing, expected `rate_limit \\w+`\\. See");
  }

  @EveryDatabase
  void doctor_accepts_optional_indexes_and_additional_objects(TestDatabase database) {
    assertThat(here("index", "--db", database.url()).status()).isZero();
    assertThat(here("index", "--fair", "--db", database.url()).status()).isZero();
    database.change("create table invoice (n integer primary key)");
    database.change("create index \"My index\" on job (created_at)");
    database.change("alter table queue add column team text");

    assertThat(doctor(database)).containsPattern("ok +schema");
  }

  @Test
  void doctor_detects_an_invalid_index() {
    try (TestDatabase database = TestDatabase.postgresql()) {
      Api api = database.serve();
      api.aQueuedJob();
      api.aQueuedJob();
      database.change("drop index job_unique_key");

      assertThatThrownBy(() -> database.change("create unique index concurrently job_unique_key on job (queue)"))
          .hasStackTraceContaining("duplicated");

      assertThat(database.rows("select relname from pg_class where relname = 'job_unique_key'")).hasSize(1);
      assertThat(repairWithDoctor(database)).contains("index job_unique_key differs");
    }
  }

  @Test
  void doctor_detects_missing_keys() {
    try (TestDatabase database = TestDatabase.postgresql()) {
      database.change("alter table lease drop constraint lease_lease_id_key; alter table queue_claims drop constraint queue_claims_pkey");

      assertThat(repairWithDoctor(database)).contains("unique (lease_id) of lease is missing", "primary key (queue, claimed_at) of queue_claims");
    }
  }

  /** Runs the statements that doctor prints, checks that they suffice, and returns the first report. */
  private static String repairWithDoctor(TestDatabase database) {
    String report = doctor(database);
    assertThat(report).containsPattern("fault +schema");
    Pattern.compile("run `(.*?)`").matcher(report).results().flatMap(repair -> Stream.of(repair.group(1).split("; (?=create)")))
        .forEach(database::change);
    assertThat(doctor(database)).containsPattern("ok +schema");
    return report;
  }

  private static String doctor(TestDatabase database) {
    return here("doctor", "--server", SERVER.base().toString(), "--db", database.url()).out();
  }
}
