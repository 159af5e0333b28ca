package dev.agwp.server.request;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.http.CallLimits;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.Timed;
import dev.agwp.server.testing.faults.DatabaseLine;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Each fault of a database, and each row of the table of time-outs in docs/limits.md, from which the seconds are read. */
@Timed
@Thorough
final class DeadlinesTest {
  private static final CallLimits SHORT = CallLimits.ofTime(ofSeconds(2));
  private static final CallLimits LONG = CallLimits.ofTime(ofSeconds(60));
  /** For a busy machine. Less than lies between the time of a call and the next time-out. */
  private static final Duration SLACK = Duration.ofMillis(2_500);
  private static final String JOB = "{\"queue\": \"q\"}";
  private static final String OPEN = "may have been applied";

  @Test
  void every_call_is_answered_in_its_time_while_the_database_is_frozen() throws IOException {
    assertAnsweredInTime(DatabaseLine::freeze);
  }

  @Test
  void every_call_is_answered_in_its_time_while_the_network_drops_all_packets() throws IOException {
    assertAnsweredInTime(DatabaseLine::swallow);
  }

  private static void assertAnsweredInTime(Consumer<DatabaseLine> fault) throws IOException {
    try (TestDatabase database = TestDatabase.postgresql(); DatabaseLine line = new DatabaseLine(database)) {
      Api before = database.serve();
      String jobId = before.aClaimedJob("w");
      before.server().close();
      Api api = line.serve(SHORT);
      // The pool checks a connection that has rested, and no interrupt ends that.
      await().atMost(ofSeconds(40)).until(() -> database.number("select count(*) from pg_stat_activity where datname = current_database() "
          + "and state = 'idle' and state_change < now() - interval '600 ms'") >= 3);
      fault.accept(line);

      List<Waited> calls = IntStream.range(0, 20).mapToObj(i -> Waited.of(() -> switch (i % 5) {
        case 0 -> api.postLater("/v1/jobs", JOB);
        case 1 -> api.postLater("/v1/jobs/claim", claim("other", 0));
        case 2 -> api.postLater("/v1/jobs/" + jobId + "/heartbeat", "{\"worker\": \"w\"}");
        case 3 -> api.postLater("/v1/leases", lease("w" + i, 0));
        default -> api.getLater("/v1/jobs/" + jobId);
      })).toList();

      calls.forEach(call -> call.isUnavailableWithin(SHORT.time()));
      line.mend();
      await().atMost(ofSeconds(40)).until(() -> api.get("/v1/jobs/" + jobId).status() == 200);
    }
  }

  @Test
  void a_call_that_waits_is_answered_in_its_time_though_the_database_freezes_meanwhile() throws IOException {
    try (TestDatabase database = TestDatabase.postgresql(); DatabaseLine line = new DatabaseLine(database)) {
      Api other = database.serve();
      String jobId = other.aClaimedJob("w");
      other.post("/v1/leases", lease("first", 0)).ok();
      Api api = line.serve(SHORT);
      int seconds = 4;
      List<Waited> calls = List.of(Waited.of(() -> api.postLater("/v1/jobs/claim", claim("sleeper", seconds))),
          Waited.of(() -> api.postLater("/v1/leases", lease("second", seconds))),
          Waited.of(() -> api.getLater("/v1/jobs/" + jobId + "?wait_seconds=" + seconds)));
      await().untilAsserted(() -> assertThat(api.get("/metrics").text())
          .contains("agwp_claims_waiting 1.0", "agwp_calls_together_count 1", "agwp_leases_waiting 1.0", "agwp_jobs_waited 1.0"));

      line.freezeAt("sleeper");
      other.aQueuedJob();

      List<String> details = calls.stream().map(call -> call.isUnavailableWithin(SHORT.time().plusSeconds(seconds))).toList();
      // The statement of the claim was on its way. The others may have found no connection before their time was over, and so have done nothing.
      assertThat(details.get(0)).contains(OPEN);
    }
  }

  @Test
  void a_server_that_stops_on_a_frozen_database_answers_every_call_however_long_that_may_take() throws IOException {
    try (TestDatabase database = TestDatabase.postgresql(); DatabaseLine line = new DatabaseLine(database)) {
      Api api = line.serve(LONG);
      String jobId = api.aClaimedJob("w");
      api.post("/v1/leases", lease("first", 0)).ok();
      List<CompletableFuture<Api.Answer>> calls = new ArrayList<>();
      for (int i = 0; i < 20; i++) {
        calls.add(api.postLater("/v1/leases", lease("second", 60)));
        calls.add(api.getLater("/v1/jobs/" + jobId + "?wait_seconds=60"));
      }
      await().untilAsserted(() -> assertThat(api.get("/metrics").text()).contains("agwp_leases_waiting 20.0", "agwp_jobs_waited 20.0"));
      line.freezeAt("state = 'cancelled'");
      calls.add(api.postLater("/v1/jobs/" + jobId + "/cancel", ""));
      await().until(line::isFrozen);

      Duration grace = inTable("A running request at shutdown");
      List<Waited> sinceStop = calls.stream().map(call -> Waited.of(() -> call)).toList();
      CompletableFuture<Void> stopped = CompletableFuture.runAsync(api.server()::close, stop -> new Thread(stop).start());

      List<String> details = sinceStop.stream().map(call -> call.isUnavailableWithin(grace)).toList();
      assertThat(details).last().asString().contains(OPEN);
      line.mend();
      stopped.join();
    }
  }

  @Test
  void a_call_whose_connection_breaks_at_the_commit_is_told_that_it_may_have_been_applied() throws IOException {
    try (TestDatabase database = TestDatabase.postgresql(); DatabaseLine line = new DatabaseLine(database)) {
      Api api = line.serve(LONG);
      line.cutCommitOf("this-very-job");

      Waited call = Waited.of(() -> api.postLater("/v1/jobs", "{\"queue\": \"q\", \"payload\": {\"a\": \"this-very-job\"}}"));

      assertThat(call.isUnavailableWithin(LONG.time())).contains(OPEN);
      assertThat(database.number("select count(*) from job")).isOne();
    }
  }

  @Test
  void a_database_that_is_out_of_connections_is_waited_for_as_the_table_says() throws IOException {
    try (TestDatabase database = TestDatabase.postgresql(); DatabaseLine line = new DatabaseLine(database)) {
      Api api = line.serve(LONG);
      line.leaveNoConnection();
      line.cut();

      // Those that were cut fail at once, and then one is waited for.
      for (int i = 0; i < 12; i++) {
        assertThat(Waited.of(() -> api.postLater("/v1/jobs/batch", "{\"jobs\": [" + JOB + "]}"))
            .isUnavailableWithin(inTable("A database connection"))).doesNotContain(OPEN);
      }

      line.mend();
      assertThat(database.number("select count(*) from job")).isZero();
      await().atMost(ofSeconds(30)).until(() -> api.post("/v1/jobs", JOB).status() == 201);
    }
  }

  @EveryDatabase
  void a_lock_is_waited_for_as_the_table_says_and_nothing_is_done(TestDatabase database) throws IOException, SQLException {
    Api api = database.serve(LONG);
    String jobId = api.aQueuedJob();
    try (Connection holds = database.connect()) {
      lock(database, holds);

      Waited call = Waited.of(() -> api.postLater("/v1/jobs/" + jobId + "/cancel", ""));

      // SQLite has one connection that writes, which may be waited for before the lock is.
      Duration limit = inTable("A row or table lock").plus(database.isPostgresql() ? Duration.ZERO : inTable("A database connection"));
      assertThat(call.isUnavailableWithin(limit)).doesNotContain(OPEN);
    }
    assertThat(api.job(jobId).get("state").asText()).isEqualTo("queued");
    assertThat(api.cancel(jobId).ok().get("state").asText()).isEqualTo("cancelled");
  }

  @EveryDatabase
  void a_lock_is_waited_for_no_longer_than_the_call_may_take(TestDatabase database) throws SQLException {
    Api api = database.serve(SHORT);
    try (Connection holds = database.connect()) {
      lock(database, holds);

      Waited.of(() -> api.postLater("/v1/jobs", JOB)).isUnavailableWithin(SHORT.time());
    }
    await().until(() -> api.post("/v1/jobs", JOB).status() == 201);
    assertThat(database.number("select count(*) from job")).isOne();
  }

  @Test
  void a_statement_is_waited_for_as_the_table_says_and_nothing_is_done() throws IOException {
    try (TestDatabase database = TestDatabase.postgresql()) {
      Api api = database.serve(LONG);
      String jobId = api.aQueuedJob();
      database.change("create function slow() returns trigger language plpgsql as $$ begin perform pg_sleep(60); return new; end $$");
      database.change("create trigger slow before update on job for each row execute function slow()");

      Waited call = Waited.of(() -> api.postLater("/v1/jobs/" + jobId + "/cancel", ""));

      assertThat(call.isUnavailableWithin(inTable("One PostgreSQL statement"))).doesNotContain(OPEN);
      assertThat(call.took().join()).isGreaterThan(inTable("One PostgreSQL statement"));
      assertThat(api.job(jobId).get("state").asText()).isEqualTo("queued");
    }
  }

  @Test
  void a_silent_database_is_waited_for_as_the_table_says() throws IOException {
    try (TestDatabase database = TestDatabase.postgresql(); DatabaseLine line = new DatabaseLine(database)) {
      Api api = line.serve(LONG);
      String jobId = api.aQueuedJob();
      line.freezeAt("state = 'cancelled'");

      Waited call = Waited.of(() -> api.postLater("/v1/jobs/" + jobId + "/cancel", ""));

      assertThat(call.isUnavailableWithin(inTable("An unresponsive database"))).doesNotContain(OPEN);
      assertThat(call.took().join()).isGreaterThan(inTable("One PostgreSQL statement"));
      line.mend();
      await().atMost(ofSeconds(30)).until(() -> api.get("/v1/jobs/" + jobId).json().path("state").asText().equals("queued"));
    }
  }

  /** A call that is under way. */
  private record Waited(CompletableFuture<Api.Answer> answer, CompletableFuture<Duration> took) {
    static Waited of(Supplier<CompletableFuture<Api.Answer>> call) {
      long begun = System.nanoTime();
      CompletableFuture<Api.Answer> answer = call.get();
      return new Waited(answer, answer.thenApply(any -> Duration.ofNanos(System.nanoTime() - begun)));
    }

    /** Answers the detail of the refusal. */
    String isUnavailableWithin(Duration limit) {
      answer.join().refused(503, "unavailable");
      assertThat(answer.join().header("Retry-After")).isEqualTo("1");
      assertThat(took.join()).as(answer.join().http().uri().getPath()).isLessThan(limit.plus(SLACK));
      return answer.join().json().get("detail").asText();
    }
  }

  private static Duration inTable(String waitedFor) throws IOException {
    String row = Files.readAllLines(Path.of("docs/limits.md")).stream().filter(line -> line.startsWith("| " + waitedFor)).findFirst().orElseThrow();
    return ofSeconds(Long.parseLong(row.replaceFirst(".*?\\| (\\d+) s.*", "$1")));
  }

  private static void lock(TestDatabase database, Connection holds) throws SQLException {
    try (Statement statement = holds.createStatement()) {
      statement.execute(database.isPostgresql() ? "begin; lock table job in access exclusive mode" : "begin immediate");
    }
  }

  private static String claim(String worker, int waitSeconds) {
    return "{\"queues\": [\"q\"], \"worker\": \"" + worker + "\", \"wait_seconds\": " + waitSeconds + "}";
  }

  private static String lease(String holder, int waitSeconds) {
    return "{\"repo\": \"r\", \"paths\": [\"a\"], \"holder\": \"" + holder + "\", \"wait_seconds\": " + waitSeconds + "}";
  }
}
