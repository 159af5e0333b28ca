package dev.agwp.server.storage;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.http.CallLimits;
import dev.agwp.server.storage.postgresql.ReplicaMapper;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.Timed;
import dev.agwp.server.testing.faults.DatabaseLine;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.apache.ibatis.session.SqlSession;
import org.junit.jupiter.api.Test;

/** ADR-0061: a server stands still where no time-out of PostgreSQL counts. */
@Timed
@Thorough
final class StalledTransactionsTest {
  private static final Duration STATEMENT = ofSeconds(15);
  /** For a busy machine. */
  private static final Duration SLACK = ofSeconds(5);
  private static final CallLimits LONG = CallLimits.ofTime(ofSeconds(60));
  private static final String CLAIM = "{\"queues\": [\"q\"], \"worker\": \"sleeper\", \"max_jobs\": 32}";

  @Test
  void a_job_goes_to_another_server_when_one_stands_still_while_it_sends_the_claim() throws IOException {
    try (TestDatabase database = TestDatabase.postgresql(); DatabaseLine line = new DatabaseLine(database)) {
      Api other = line.serveBeside(LONG);
      String jobId = other.aQueuedJob();
      Api frozen = line.serve(LONG);
      line.freezeWithin("local|sleeper");

      CompletableFuture<Api.Answer> claim = frozen.postLater("/v1/jobs/claim", CLAIM);

      awaitStalled(database, "ClientRead", "job");
      assertClaimedOnceAStatementIsOver(other, jobId);
      line.mend();
      assertThat(claim.join().text()).doesNotContain(jobId);
    }
  }

  @Test
  void a_job_goes_to_another_server_when_one_stands_still_while_it_reads_what_it_has_claimed() throws IOException {
    try (TestDatabase database = TestDatabase.postgresql(); DatabaseLine line = new DatabaseLine(database)) {
      Api other = line.serveBeside(LONG);
      // More than the system keeps for a reader.
      String payload = "\"payload\": {\"a\": \"" + "unread ".repeat(37_000) + "\"}";
      String jobId = other.aQueuedJob(payload);
      for (int i = 1; i < 32; i++) {
        other.aQueuedJob(payload);
      }
      Api frozen = line.serve(LONG);
      line.freezeWithin("unread unread");

      frozen.postLater("/v1/jobs/claim", CLAIM);

      awaitStalled(database, "ClientWrite", "job");
      assertClaimedOnceAStatementIsOver(other, jobId);
    }
  }

  @Test
  void an_event_is_sealed_within_five_seconds_though_a_server_stands_still_while_it_sends_its_seals() throws IOException {
    try (TestDatabase database = TestDatabase.postgresql(); DatabaseLine line = new DatabaseLine(database)) {
      line.freezeWithin("insert into audit_event");
      line.serve(LONG);
      database.change("insert into audit_segment (created_at, preimages) values (1, array[cast('an event' as bytea)])");
      awaitStalled(database, "ClientRead", "audit_head");

      line.serveBeside(LONG).aQueuedJob();

      AuditRows.awaitSealed(database);
    }
  }

  @Test
  void what_is_not_a_server_is_left_alone_though_it_logs_in_as_one() throws IOException, SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); DatabaseLine line = new DatabaseLine(database);
        Database looks = AgwpDatabase.open(database.url());
        Connection foreign = DriverManager.getConnection(line.url() + "&ApplicationName=agwp-server");
        Statement statement = foreign.createStatement()) {
      // Of its own, and with a second number that is over at once.
      statement.execute("select pg_advisory_lock(1, 0)");
      line.freezeWithin("update audit_head");
      CompletableFuture<Integer> updated = updateLater(statement);
      awaitStalled(database, "ClientRead", "audit_head");
      awaitAStatementOlderThan(database, "update audit_head", STATEMENT.plusSeconds(1));

      new StalledTransactions(looks).end();

      line.mend();
      assertThat(updated.join()).isOne();
    }
  }

  @Test
  void a_statement_that_waits_for_the_database_is_left_alone_however_soon_its_transaction_would_be_stalled() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Database looks = AgwpDatabase.open(database.url());
        Connection holds = database.connect(); SqlSession session = looks.openSession();
        Statement statement = session.getConnection().createStatement()) {
      holds.createStatement().execute("begin; lock table audit_head");
      statement.execute("set lock_timeout = 0; select pg_advisory_lock_shared(1634170736, 1)");
      CompletableFuture<Integer> updated = updateLater(statement);
      awaitAStatementOlderThan(database, "update audit_head", ofSeconds(2));

      new StalledTransactions(looks).end();

      holds.createStatement().execute("commit");
      assertThat(updated.join()).isOne();
    }
  }

  @Test
  void a_transaction_is_ended_whose_time_as_an_idle_one_is_not_counted() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Database looks = AgwpDatabase.open(database.url());
        Connection stalls = database.connect(); Statement statement = stalls.createStatement()) {
      // So it is once the driver has closed an old statement, and sent a part of the next.
      statement.execute("select pg_advisory_lock_shared(1634170736, 1); begin");
      statement.execute("update audit_head set seq = seq");
      awaitAStatementOlderThan(database, "update audit_head", ofSeconds(2));

      new StalledTransactions(looks).end();

      assertThatThrownBy(() -> statement.execute("commit")).isInstanceOf(SQLException.class);
    }
  }

  @Test
  void a_server_knows_when_it_cannot_see_what_another_does() throws IOException {
    try (TestDatabase database = TestDatabase.postgresql(); DatabaseLine line = new DatabaseLine(database);
        DatabaseLine ofAnotherRole = new DatabaseLine(database); Database looks = AgwpDatabase.open(line.url())) {
      Callable<Boolean> seesAll = () -> looks.read(tx -> tx.mapper(ReplicaMapper.class).seesAll());
      for (String unseen : List.of(ofAnotherRole.url(), database.url() + "&options=-c%20track_activities=off")) {
        await().until(seesAll);
        Database other = AgwpDatabase.open(unseen);
        try (other) {
          await().until(seesAll, sees -> !sees);
        }
      }
    }
  }

  @Test
  void a_database_that_takes_a_second_to_mark_a_connection_is_opened() {
    try (TestDatabase database = TestDatabase.postgresql()) {
      database.change("create function pg_try_advisory_lock_shared(integer, integer) returns boolean language sql as "
          + "'select pg_catalog.pg_try_advisory_lock_shared(1, 1) from pg_sleep(1)'");

      Database slow = AgwpDatabase.open(database.url() + "&currentSchema=public,pg_catalog");

      try (slow) {
        assertThat(database.number("select count(*) from pg_locks join pg_stat_activity using (pid) where datname = current_database() "
            + "and locktype = 'advisory' and classid = 1")).isPositive();
      }
    }
  }

  private static void assertClaimedOnceAStatementIsOver(Api other, String jobId) {
    JsonNode jobs = await().atLeast(STATEMENT.minus(SLACK)).atMost(STATEMENT.plus(SLACK)).pollInterval(Duration.ofMillis(500))
        .until(() -> other.claim("other"), claimed -> !claimed.isEmpty());
    assertThat(jobs.get(0).get("job_id").asText()).isEqualTo(jobId);
    assertThat(jobs.get(0).get("attempts").asInt()).as("the claim that stalled is undone").isOne();
  }

  private static void awaitStalled(TestDatabase database, String waitsFor, String hasChanged) {
    await().atMost(ofSeconds(30)).until(() -> database.number("select count(*) from pg_stat_activity join pg_locks using (pid) "
        + "where datname = current_database() and state = 'active' and wait_event = '" + waitsFor + "' "
        + "and relation = '" + hasChanged + "'::regclass and mode = 'RowExclusiveLock'") == 1);
  }

  private static void awaitAStatementOlderThan(TestDatabase database, String begins, Duration age) {
    await().atMost(age.plusSeconds(30)).until(() -> database.number("select count(*) from pg_stat_activity where datname = current_database() "
        + "and query like '" + begins + "%' and query_start < now() - interval '" + age.toSeconds() + " s'") == 1);
  }

  private static CompletableFuture<Integer> updateLater(Statement statement) {
    return CompletableFuture.supplyAsync(() -> {
      try {
        return statement.executeUpdate("update audit_head set seq = seq");
      } catch (SQLException failed) {
        throw new IllegalStateException(failed);
      }
    }, work -> new Thread(work).start());
  }
}
