package dev.agwp.app.direct;

import static dev.agwp.app.AgwpCommand.here;
import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.app.AgwpCommand;
import dev.agwp.app.AgwpCommand.Ran;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that call a server, with {@code --db} and no server. */
@CiTier
final class CommandServerTest {
  private static final String NOBODY = "http://127.0.0.1:1";

  @EveryDatabase
  void with_db_a_command_needs_no_server_and_the_audit_log_names_who_ran_it(TestDatabase database) {
    database.aToken("somebody", Scope.READ);
    String job = on(database, "jobs", "enqueue", "q").out().strip();
    String account = System.getProperty("user.name");
    String who = account.matches("\\w+") ? "db:" + account : "db:\\S+";

    Ran cancelled = on(database, "jobs", "cancel", "--queue", "q", "--yes");

    assertThat(cancelled.out()).as(cancelled.err()).isEqualTo("Changed 1 of 1 job.\n");
    assertThat(database.rows("select job_id, state from job")).containsExactly(job + "|cancelled");
    assertThat(on(database, "audit", "list", "job_cancelled").out()).containsPattern("job_cancelled +" + who + " +q " + job);
  }

  @Test
  void an_event_that_is_damaged_is_listed_by_its_number_among_the_others() {
    try (TestDatabase database = TestDatabase.sqlite()) {
      Api api = database.serve();
      api.aQueuedJob();
      String second = api.aQueuedJob();
      AuditRows.awaitSealed(database);
      AuditRows.unlock(database);
      database.change("update audit_event set preimage = x'00' where seq = 1");

      assertThat(on(database, "audit", "list").output()).contains("event 1 cannot be read", second);
    }
  }

  @Test
  void with_db_nothing_is_done_that_was_not_asked_for() throws IOException {
    try (TestDatabase database = TestDatabase.sqlite()) {
      try (CommandServer server = new CommandServer(database.url())) {
        Api api = Api.at(server.uri()).as(server.token());
        api.aQueuedJob();
        api.cancel(api.aQueuedJob()).ok();
        api.patch("/v1/queues/q", "{\"retain_cancelled_seconds\": 3600}").ok();
        api.patch("/v1/schedules/due", "{\"cron\": \"* * * * *\", \"job\": {\"queue\": \"q\"}}").ok();
        api.post("/v1/job-changes", "{\"change\": \"cancel\", \"queue\": \"q\"}").ok();
      }
      database.change("update job set finished_at = 1 where state = 'cancelled'");
      database.change("update schedule set next_at = 1");

      assertThat(on(database, "jobs", "retry", "--queue", "q", "--state", "cancelled").out()).startsWith("Would retry 1 ");

      assertThat(database.rows("select state from job order by seq")).containsExactly("queued", "cancelled");
    }
  }

  @Test
  void with_db_ctrl_c_ends_a_change_of_many_jobs_and_leaves_none_of_it_to_the_next_server(@TempDir Path folder)
      throws IOException, InterruptedException {
    try (TestDatabase database = TestDatabase.sqlite()) {
      database.change("insert into queue (name, created_at) values ('q', 1)");
      database.insertJobs("with recursive numbers (n) as (select 1 union all select n + 1 from numbers where n < 30000) "
          + "insert into job (job_id, queue, state, claimable, priority, run_at, max_attempts, created_at, updated_at) "
          + "select 'j' || n, 'q', 'queued', true, 0, n, 5, n, n from numbers");
      Process cancel = new AgwpCommand(folder).command("jobs", "cancel", "--queue", "q", "--yes", "--db", database.url()).start();
      assertThat(cancel.errorReader().lines().anyMatch(line -> line.startsWith("Ctrl-C stops"))).isTrue();

      cancel.toHandle().destroy();
      cancel.waitFor();

      assertThat(database.rows("select state from job_change")).containsExactlyInAnyOrder("done", "stopped");
    }
  }

  @Test
  void the_server_of_a_command_answers_nobody_else() throws IOException {
    try (TestDatabase database = TestDatabase.sqlite(); CommandServer server = new CommandServer(database.url())) {
      Api anybody = Api.at(server.uri());

      anybody.post("/v1/jobs", "{\"queue\": \"q\"}").refused(401, "unauthenticated");
      assertThat(anybody.get("/metrics").status()).isEqualTo(401);
      anybody.as(database.aToken("somebody", Scope.values())).get("/v1/jobs").refused(401, "unauthenticated");

      assertThat(database.rows("select job_id from job")).isEmpty();
      assertThat(server.uri()).hasHost("127.0.0.1");
    }
  }

  @EveryDatabase
  void with_db_the_schema_of_another_release_is_left_as_it_is(TestDatabase database) {
    database.change("delete from schema_history where version = (select max(version) from schema_history)");
    List<String> before = database.rows("select version from schema_history order by version");

    Ran refused = on(database, "queues");

    assertThat(refused.status()).isEqualTo(69);
    assertThat(refused.err()).contains("but this release needs version", "agwp-server migrate");
    assertThat(database.rows("select version from schema_history order by version")).isEqualTo(before);
    assertThat(on(database, "doctor", "--server", NOBODY).out()).containsPattern("warning +schema");
  }

  @Test
  void only_db_leads_round_the_server_and_never_the_environment(@TempDir Path folder) throws IOException {
    try (TestDatabase database = TestDatabase.sqlite()) {
      AgwpCommand agwp = new AgwpCommand(folder);
      ProcessBuilder unasked = agwp.command("jobs", "enqueue", "q");
      unasked.environment().put("AGWP_DB", database.url());
      unasked.environment().put("AGWP_SERVER", NOBODY);

      assertThat(Command.run(unasked).output()).startsWith("No response from " + NOBODY);
      assertThat(on(database, "jobs", "enqueue", "q", "--server", NOBODY).err()).startsWith("Specify either --server or --db");
      assertThat(database.rows("select job_id from job")).isEmpty();

      Files.writeString(folder.resolve("db"), "--db " + database.url());
      assertThat(agwp.run("jobs", "enqueue", "q", "@db").orThrow().lines()).isEqualTo(database.rows("select job_id from job")).hasSize(1);
    }
  }

  @Test
  void the_doctor_tells_of_a_database_that_has_no_connections_for_another_server() {
    try (TestDatabase database = TestDatabase.postgresql()) {
      database.change("alter database " + database.rows("select current_database()").get(0) + " connection limit 5");

      assertThat(on(database, "doctor", "--server", NOBODY).out()).containsPattern("warning +pool +[0-4] connections are free")
          .containsPattern("ok +schema").containsPattern("ok +dead rows").containsPattern("ok +transactions");
    }
  }

  private static Ran on(TestDatabase database, String... command) {
    return here(Stream.concat(Stream.of(command), Stream.of("--db", database.url())).toArray(String[]::new));
  }
}
