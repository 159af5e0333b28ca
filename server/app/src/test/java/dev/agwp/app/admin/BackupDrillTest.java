package dev.agwp.app.admin;

import static dev.agwp.app.AgwpCommand.here;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.app.AgwpCommand;
import dev.agwp.app.AgwpCommand.Ran;
import dev.agwp.app.AgwpCommand.Running;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.InstalledPostgres;
import dev.agwp.testing.Command;
import dev.agwp.testing.Thorough;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** docs/backup-and-restore.md, with the programs that it names (ADR-0032). */
@Thorough
final class BackupDrillTest {
  @TempDir
  private Path folder;

  @Test
  void a_backup_by_sqlite3_of_a_server_at_work_is_restored_fenced_and_counted() throws Exception {
    Command.installed("sqlite3", "sqlite3");
    drill("jdbc:sqlite:" + folder.resolve("agwp.db"),
        () -> Command.run(folder, List.of("sqlite3", "agwp.db", "vacuum into 'copy.db'")).orThrow(),
        () -> Command.run(folder, List.of("sh", "-c", "mv copy.db agwp.db && rm agwp.db-wal agwp.db-shm")).orThrow());
  }

  @Test
  void a_backup_by_pg_dump_of_a_server_at_work_is_restored_fenced_and_counted() throws Exception {
    try (InstalledPostgres postgres = new InstalledPostgres(folder, UnaryOperator.identity())) {
      postgres.create(folder.resolve("data"));
      drill(postgres.url(), () -> postgres.run("pg_dump", "-Fc", "-f", "agwp.dump", "agwp"), () -> {
        postgres.run("dropdb", "agwp");
        postgres.run("createdb", "agwp");
        postgres.run("pg_restore", "-d", "agwp", "agwp.dump");
      });
    }
  }

  @Test
  void a_backup_by_pg_basebackup_of_a_server_at_work_is_restored_fenced_and_counted() throws Exception {
    try (InstalledPostgres postgres = new InstalledPostgres(folder, UnaryOperator.identity())) {
      postgres.create(folder.resolve("data"));
      drill(postgres.url(), () -> postgres.run("pg_basebackup", "-c", "fast", "-D", "copy"), () -> {
        postgres.stop();
        postgres.start(folder.resolve("copy"));
      });
    }
  }

  private void drill(String url, Runnable backUp, Runnable restore) throws Exception {
    AgwpCommand agwp = new AgwpCommand(folder);
    String ended;
    String claimedLater;
    String lost;
    try (Running server = agwp.start("serve", "--port", "0", "--db", url)) {
      Api api = Api.at(server.address());
      ended = api.aClaimedJob("w");
      api.call("complete", ended, "w").ok();
      claimedLater = api.aQueuedJob();
      whileJobsEnd(api, backUp);
      assertThat(api.claim("w").findValuesAsText("attempts")).containsExactly("1");
      lost = api.aQueuedJob();
      server.process().destroyForcibly().waitFor();
    }

    restore.run();
    succeeds("restored", "--db", url);
    succeeds("audit", "verify", "--db", url);

    try (Running server = agwp.start("serve", "--port", "0", "--db", url)) {
      Api api = Api.at(server.address());
      assertThat(api.job(ended).get("state").asText()).isEqualTo("succeeded");
      api.get("/v1/jobs/" + lost).refused(404, "not_found");
      JsonNode again = api.claim("w").get(0);
      Api.Answer stale = api.call("complete", claimedLater, "w", "\"fencing_token\": 1");
      stale.refused(409, "failed_precondition");
      assertThat(stale.json().get("reason").asText()).isEqualTo("stale_fencing_token");
      api.call("complete", claimedLater, "w", "\"fencing_token\": " + again.get("attempts")).ok();
      api.call("complete", api.aClaimedJob("w"), "w").ok();
      depthsAreExact(api, url);
      server.process().destroy();
      server.process().waitFor();
    }
    succeeds("audit", "verify", "--db", url);
  }

  private static void whileJobsEnd(Api api, Runnable backUp) {
    endAJob(api);
    CompletableFuture<Void> backup = CompletableFuture.runAsync(backUp);
    while (!backup.isDone()) {
      endAJob(api);
    }
    backup.join();
  }

  private static void endAJob(Api api) {
    api.cancel(api.post("/v1/jobs", "{\"queue\": \"busy\"}").ok().get("job_id").asText()).ok();
  }

  private static void succeeds(String... args) {
    Ran ran = here(args);
    assertThat(ran.status()).as(ran.output()).isZero();
  }

  private static void depthsAreExact(Api api, String url) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url); Statement statement = connection.createStatement();
        ResultSet counted = statement.executeQuery("select queue, state, count(*) from job group by queue, state")) {
      while (counted.next()) {
        JsonNode queue = api.get("/v1/queues/" + counted.getString(1)).ok();
        assertThat(queue.get("depth").get(counted.getString(2)).asLong()).as(queue.toString()).isEqualTo(counted.getLong(3));
      }
    }
  }
}
