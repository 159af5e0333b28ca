package dev.agwp.server.storage;

import static dev.agwp.app.AgwpCommand.here;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.caller.Scope;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.PgBouncer;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server does not start on a restored database until {@code agwp-server restored} has run (ADR-0032). */
@CiTier
final class UnannouncedRestoreTest {
  private static final String REMEDY = "agwp-server restored";

  @TempDir
  private Path directory;

  @Test
  void sqlite_file_that_lacks_a_claim_is_rejected_after_each_restore() throws IOException {
    try (TestDatabase database = TestDatabase.sqlite()) {
      Api api = database.serve();
      String jobId = api.aQueuedJob();
      backUp(database);
      assertThat(api.claim("w").findValuesAsText("attempts")).containsExactly("1");
      api.server().close();

      for (int restores = 0; restores < 2; restores++) {
        restore(database);
        assertRejected(database);

        assertThat(here("restored", "--db", database.url()).status()).isZero();
        Api restored = database.serve();
        assertThat(restored.claim("w").get(0).get("attempts").asLong()).isGreaterThan(1_000_000);
        restored.call("complete", jobId, "w", "\"fencing_token\": 1").refused(409, "failed_precondition");
        restored.server().close();
      }
    }
  }

  @Test
  void sqlite_file_that_lacks_a_revocation_stays_rejected_while_commands_write_to_it() throws IOException {
    try (TestDatabase database = TestDatabase.sqlite()) {
      String token = database.aToken("leaver", Scope.READ);
      backUp(database);
      database.revoke(token);
      restore(database);

      database.aToken("first", Scope.READ);
      database.aToken("second", Scope.READ);

      assertRejected(database);
    }
  }

  @Test
  void sqlite_file_starts_if_its_mark_is_missing_empty_older_or_of_another_database() throws IOException {
    try (TestDatabase database = TestDatabase.sqlite()) {
      Path mark = Path.of(file(database) + ".mark");
      enqueueAndStop(database);
      byte[] older = Files.readAllBytes(mark);
      backUp(database);
      enqueueAndStop(database);

      Files.write(mark, older);
      enqueueAndStop(database);

      Files.write(mark, new byte[0]);
      enqueueAndStop(database);

      restore(database);
      Files.delete(mark);
      enqueueAndStop(database);

      Files.delete(file(database));
      enqueueAndStop(database);
    }
  }

  @Test
  void sqlite_transactions_that_change_nothing_write_nothing() {
    try (TestDatabase database = TestDatabase.sqlite()) {
      Api api = database.serve();
      api.aClaimedJob("w");
      AuditRows.awaitSealed(database);

      // Background tasks also commit, so one round without any commit is enough.
      await().until(() -> {
        long before = database.number("select commits from restore_guard");
        return api.claim("w").isEmpty() && database.number("select commits from restore_guard") == before;
      });
    }
  }

  @Test
  void postgresql_copy_is_rejected_for_an_unprivileged_role_behind_a_pooler() throws IOException {
    String role = "r" + UUID.randomUUID().toString().replace("-", "");
    try (TestDatabase database = TestDatabase.postgresql()) {
      database.change("create role " + role + " login; grant select, insert, update, delete on all tables in schema public to " + role
          + "; grant usage on all sequences in schema public to " + role);
      enqueueAndStop(database);
      try (TestDatabase copy = database.copy(); PgBouncer pooler = new PgBouncer(copy, directory)) {
        copy.change("alter database " + copy.rows("select current_database()").get(0) + " set role = " + role);

        assertThatThrownBy(() -> copy.serveThrough(pooler)).isInstanceOf(CannotOpenDatabase.class).hasMessageContaining(REMEDY);
        assertThat(here("restored", "--db", pooler.url()).status()).isZero();

        assertThat(copy.serveThrough(pooler).claim("w").get(0).get("attempts").asLong()).isGreaterThan(1_000_000);
        assertThat(copy.rows("select system_id from restore_guard")).isEqualTo(copy.rows("select system_identifier from pg_control_system()"));
      }
    }
  }

  @Test
  void running_server_rejects_writes_to_another_cluster_until_restored_has_run() {
    try (TestDatabase database = TestDatabase.postgresql()) {
      Api api = database.serve();
      api.aQueuedJob();

      assertThat(database.change("update restore_guard set system_id = '1' where system_id is not null")).isOne();
      database.goAway();
      database.comeBack();

      await().atMost(Duration.ofSeconds(30)).until(() -> api.post("/v1/jobs", "{\"queue\": \"q\"}").text().contains(REMEDY));
      assertThat(database.number("select count(*) from job")).isOne();
      assertThat(here("restored", "--db", database.url()).status()).isZero();
      await().atMost(Duration.ofSeconds(30)).until(() -> api.post("/v1/jobs", "{\"queue\": \"q\"}").status() == 201);
    }
  }

  @Test
  void postgresql_that_hides_its_control_data_starts_and_its_copy_is_rejected() {
    String role = "r" + UUID.randomUUID().toString().replace("-", "");
    try (TestDatabase database = TestDatabase.postgresql()) {
      database.change("create role " + role + " in role pg_read_all_data, pg_write_all_data; "
          + "revoke execute on function pg_control_system, pg_walfile_name from public");
      database.change("alter database " + database.rows("select current_database()").get(0) + " set role = " + role);
      enqueueAndStop(database);
      assertThat(database.rows("select system_id, timeline from restore_guard")).containsExactly("null|null");

      try (TestDatabase copy = database.copy()) {
        copy.change("alter database " + copy.rows("select current_database()").get(0) + " set role = " + role);
        assertRejected(copy);
      }
    }
  }

  private static void assertRejected(TestDatabase database) {
    assertThatThrownBy(database::serve).isInstanceOf(CannotOpenDatabase.class).hasMessageContaining(REMEDY);
  }

  private static void enqueueAndStop(TestDatabase database) {
    Api api = database.serve();
    api.aQueuedJob();
    api.server().close();
  }

  private void backUp(TestDatabase sqlite) {
    sqlite.change("vacuum into '" + directory.resolve("backup.db") + "'");
  }

  private void restore(TestDatabase sqlite) throws IOException {
    Files.copy(directory.resolve("backup.db"), file(sqlite), REPLACE_EXISTING);
  }

  private static Path file(TestDatabase sqlite) {
    return DatabaseKind.SQLITE.file(sqlite.url());
  }
}
