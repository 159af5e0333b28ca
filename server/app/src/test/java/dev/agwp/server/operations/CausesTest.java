package dev.agwp.server.operations;

import static dev.agwp.app.AgwpCommand.here;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.app.AgwpCommand;
import dev.agwp.app.AgwpCommand.Running;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What somebody does to the database of a running server is named, by its log, by /readyz or by the doctor. */
@Execution(ExecutionMode.CONCURRENT)
@Thorough
final class CausesTest {
  private static final Duration WITHIN = Duration.ofMinutes(1);
  private static final String REPLACED = "the database file was deleted or replaced";

  @TempDir
  private Path folder;

  @Test
  @EnabledOnOs({OS.LINUX, OS.MAC})
  void nothing_is_acknowledged_while_the_file_of_the_database_is_gone_or_another() throws IOException {
    try (TestDatabase database = TestDatabase.sqlite()) {
      Api api = database.serve();
      String jobId = api.aQueuedJob();
      Path file = Path.of(database.url().substring("jdbc:sqlite:".length()));

      Path aside = Files.move(file, Path.of(file + ".aside"));
      assertThat(api.post("/v1/jobs", "{\"queue\": \"q\"}").text()).contains(REPLACED);
      Files.createFile(file);
      api.post("/v1/jobs", "{\"queue\": \"q\"}").refused(503, "unavailable");
      await().atMost(WITHIN).until(() -> api.get("/readyz").text().contains(REPLACED));

      Files.delete(file);
      Files.move(aside, file);
      assertThat(api.claim("w").findValuesAsText("job_id")).containsExactly(jobId);
    }
  }

  @ParameterizedTest
  @CsvSource({"alter role %s nologin, is not permitted to log in", "revoke connect on database %2$s from public, permission denied for database"})
  void a_login_that_is_refused_is_logged_and_the_server_is_ready_while_it_has_connections(String refuse, String logged) throws IOException {
    String role = "r" + UUID.randomUUID().toString().replace("-", "");
    try (TestDatabase database = TestDatabase.postgresql()) {
      database.change("create role " + role + " login in role pg_read_all_data, pg_write_all_data");
      try (Running server = new AgwpCommand(folder).start("serve", "--port", "0", "--db", database.url().replaceFirst("user=\\w+", "user=" + role))) {
        Api api = Api.at(server.address());
        database.change(refuse.formatted(role, database.rows("select current_database()").get(0)));

        await().atMost(WITHIN).until(() -> {
          boolean wasRefused = Files.readString(server.log()).contains(logged);
          return api.get("/readyz").status() == 200 && wasRefused;
        });
        api.aQueuedJob();

        database.rows("select pg_terminate_backend(pid) from pg_stat_activity where usename = '" + role + "'");
        await().atMost(WITHIN).until(() -> api.get("/readyz").text().contains("the database rejects the login of this server"));
      }
    }
  }

  @Test
  void the_doctor_names_who_holds_a_row_though_nobody_waits_now_and_not_who_holds_none_of_ours() throws SQLException {
    String role = "r" + UUID.randomUUID().toString().replace("-", "");
    try (TestDatabase database = TestDatabase.postgresql(); Connection prompt = database.connect(); Connection shop = database.connect();
        Connection reader = database.connect()) {
      database.change("create role " + role + " login; create table invoice (n int)");
      prompt.createStatement().execute("set application_name = 'prompt'; begin; select from audit_head for update");
      reader.createStatement().execute("set application_name = 'reader'; begin; select from job where job_id = 'none' for update");
      shop.createStatement().execute("set application_name = 'shop'; begin; insert into invoice values (1); lock table invoice");

      assertThat(AgwpCommand.here("doctor", "--db", database.url().replaceFirst("user=\\w+", "user=" + role)).out())
          .containsPattern("fault +locks +requests are blocked by session \\d+ \\(prompt\\)\\.");
    }
  }

  @Test
  void the_doctor_names_who_holds_up_another_program_only_where_that_has_a_lock_of_ours() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection shop = database.connect()) {
      database.change("create table invoice (n int); create table customer (n int)");
      shop.createStatement().execute("set application_name = 'shop'; begin; lock table invoice");

      beginToWait(database, "customer, invoice");
      assertThat(doctor(database)).contains("matches this release").doesNotContain("requests are blocked");

      beginToWait(database, "job, customer");
      assertThat(doctor(database)).containsPattern("fault +locks +requests are blocked by session \\d+ \\(shop\\)\\.");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"reindex index job_pkey", "alter index job_pkey set tablespace pg_default"})
  void the_doctor_names_who_has_locked_an_index(String lock) throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection prompt = database.connect()) {
      prompt.createStatement().execute("set application_name = 'prompt'; begin; " + lock);

      assertThat(doctor(database)).containsPattern("fault +locks +requests are blocked by session \\d+ \\(prompt\\)\\.");
    }
  }

  @Test
  void the_doctor_does_not_have_a_backup_ended_for_which_only_a_new_index_waits() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection backup = database.connect()) {
      backup.createStatement().execute("begin isolation level repeatable read; select from job");
      new Thread(() -> database.change("create index concurrently on job (priority)")).start();
      await().atMost(WITHIN).until(() -> database.number("select count(*) from pg_stat_activity where datname = current_database() "
          + "and wait_event = 'virtualxid' and query_start < now() - interval '1 s'") == 1);

      assertThat(doctor(database)).contains("matches this release").doesNotContain("requests are blocked");
    }
  }

  @Test
  void the_doctor_names_who_has_the_turn_of_batches_with_unique_keys() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection prompt = database.connect()) {
      Api api = database.serve();
      prompt.createStatement().execute("set application_name = 'prompt'; select pg_advisory_lock(7018709869002062195)");

      await().atMost(WITHIN).untilAsserted(() -> {
        api.postLater("/v1/jobs/batch", """
            {"jobs": [{"queue": "q", "unique_key": "a"}, {"queue": "q", "unique_key": "b"}]}""");
        assertThat(doctor(database)).containsPattern("fault +locks +requests are blocked by session \\d+ \\(prompt\\)\\.");
      });
    }
  }

  /** Until a session that has read our queues and locks these tables has waited for a second. */
  private static void beginToWait(TestDatabase database, String tables) {
    new Thread(() -> database.change("begin; lock table queue in access share mode; lock table " + tables + "; commit")).start();
    await().atMost(WITHIN).until(() -> database.number("select count(*) from pg_stat_activity where datname = current_database() "
        + "and wait_event_type = 'Lock' and query like '%" + tables + "' and query_start < now() - interval '1 s'") == 1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"lock table job", "select from job for update", "update queue set paused = false"})
  void the_doctor_names_the_session_that_calls_wait_for(String lock) throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection prompt = database.connect(); Statement typed = prompt.createStatement()) {
      Api api = database.serve();
      String jobId = api.aQueuedJob();
      typed.execute("set application_name = 'prompt'; begin; " + lock);
      long pid = database.number("select pid from pg_stat_activity where datname = current_database() and application_name = 'prompt'");

      await().atMost(WITHIN).untilAsserted(() -> {
        api.postLater("/v1/jobs/" + jobId + "/cancel", "{}");
        assertThat(doctor(database)).containsPattern("fault +locks +requests are blocked by session " + pid + " \\(prompt\\)\\.");
      });
      typed.execute("rollback");
    }
  }

  @Test
  void the_doctor_finds_a_page_of_the_file_that_is_overwritten() throws IOException {
    try (TestDatabase database = TestDatabase.sqlite()) {
      assertThat(doctor(database)).containsPattern("ok +file +no corruption found");
      long place = database.number("select (rootpage - 1) * page_size from sqlite_schema, pragma_page_size where name = 'attestation'");

      try (FileChannel file = FileChannel.open(Path.of(database.url().substring("jdbc:sqlite:".length())), StandardOpenOption.WRITE)) {
        file.write(ByteBuffer.allocate(100), place);
      }

      assertThat(doctor(database)).containsPattern("fault +file +corrupt: ");
    }
  }

  private static String doctor(TestDatabase database) {
    return here("doctor", "--server", "http://127.0.0.1:1", "--db", database.url()).out();
  }

  @Test
  void work_that_fails_again_and_again_is_told_of_once_in_ten_seconds() throws IOException {
    try (TestDatabase database = TestDatabase.sqlite();
        Running server = new AgwpCommand(folder).start("serve", "--port", "0", "--log-level", "debug", "--db", database.url())) {
      database.change("alter table job_dependency rename to gone");

      await().atMost(WITHIN)
          .until(() -> Files.readString(server.log()).lines().anyMatch(line -> line.matches(".*DEBUG.*could not check blocked jobs.*")));

      assertThat(Files.readString(server.log())).containsPattern("WARN.*could not check blocked jobs.*no such table: job_dependency");
    }
  }
}
