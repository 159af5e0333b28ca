package dev.agwp.server.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.retention.Shelf;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.Thorough;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * What it costs to tell the depth of queues in which very many jobs have ended, told by the rows that are read and not by a clock;
 * {@code -Dended.jobs=10000000} has ten million, and the output of the test then says how long it takes.
 */
@Thorough
final class ManyEndedJobsTest {
  private static final int JOBS = Integer.getInteger("ended.jobs", Thorough.ASKED ? 1_000_000 : 20_000);
  private static final int QUEUES = 1_000;
  private static final boolean TIMED = System.getProperty("ended.jobs") != null;
  /** Enough for the JVM to warm up. */
  private static final int TRIES = 1_000;
  private static final String ROWS = "with recursive numbers (n) as (select 1 union all select n + 1 from numbers where n < " + JOBS + ") "
      + "insert into job (job_id, queue, state, claimable, priority, run_at, max_attempts, created_at, updated_at) "
      + "select 'j' || n, 'q' || (n % " + QUEUES + "), 'succeeded', 1 = 0, 0, n, 5, n, n from numbers";

  @EveryDatabase
  void the_depth_of_a_queue_is_told_without_a_look_at_the_jobs_that_ended(TestDatabase database) throws SQLException {
    Api api = database.serve();
    database.insertJobs(ROWS);
    database.change("insert into queue (name, created_at) select distinct queue, 1 from job");
    String waits = api.post("/v1/jobs", "{\"queue\": \"q7\"}").ok().get("job_id").asText();
    settle(database);

    for (HotStatement loads : List.of(ofAllQueues(database, "loadsByWalk"), ofAllQueues(database, "loadsByLook"))) {
      if (database.isPostgresql()) {
        assertThat(loads.rowsRead()).as(loads.id()).isLessThanOrEqualTo(2);
        assertThat(loads.scans()).as("only the queue in which a job waits is looked at").isLessThanOrEqualTo(6);
      } else {
        assertOnlyIndexesOfLiveJobsAreRead(loads);
      }
    }
    assertThat(api.get("/v1/queues/q7").ok().get("depth").toString())
        .isEqualTo("{\"queued\":1,\"claimed\":0,\"succeeded\":" + JOBS / QUEUES + ",\"dead\":0,\"cancelled\":0,\"passed\":" + JOBS / QUEUES
            + ",\"failed\":0}");
    assertThat(api.job(waits).get("state").asText()).isEqualTo("queued");
    assertThat(api.get("/v1/queues").ok().get("queues")).hasSize(QUEUES);
    assertThat(api.get("/metrics").text().lines().filter(line -> line.startsWith("agwp_queue_depth{"))).hasSize(5 * QUEUES);
    if (TIMED) {
      time(database, api, "all succeeded");
      database.insertJobs(oneInEachQueue("dead").replace("'succeeded'", "'dead'"));
      database.insertJobs(oneInEachQueue("cancelled").replace("'succeeded'", "'cancelled'"));
      time(database, api, "and a dead and a cancelled one in each queue");
      database.insertJobs(waiting(oneInEachQueue("queued")));
      time(database, api, "and one that waits in each queue");
    }
  }

  @Test
  void a_backlog_is_counted_and_its_oldest_found_without_reading_it() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql()) {
      database.insertJobs(waiting(ROWS).replace("% " + QUEUES, "% 1").replace("0, n, 5", "n % 3, n, 5"));
      database.change("vacuum analyze job");

      assertThat(ofAllQueues(database, "loadsByLook").rowsRead()).as("two for each priority").isLessThanOrEqualTo(2 * 3);
    }
  }

  @Test
  void sqlite_needs_no_statistics_to_leave_the_jobs_that_ended_alone() throws SQLException {
    try (TestDatabase database = TestDatabase.sqlite()) {
      assertOnlyIndexesOfLiveJobsAreRead(ofAllQueues(database, "loadsByWalk"));
      assertOnlyIndexesOfLiveJobsAreRead(ofAllQueues(database, "loadsByLook"));
    }
  }

  @Test
  void postgresql_leaves_the_jobs_that_ended_alone_though_all_waited_when_it_last_looked() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql()) {
      database.change("alter table job set (autovacuum_enabled = false)");
      database.insertJobs(waiting(ROWS).replace("n < " + JOBS, "n < 5000"));
      database.change("analyze job");
      database.change("update job set state = 'succeeded', claimable = false where seq > 1");
      database.recount();
      database.change("vacuum job");

      assertThat(ofAllQueues(database, "loadsByWalk").rowsRead()).isEqualTo(1);
      assertThat(ofAllQueues(database, "loadsByLook").rowsRead()).isLessThanOrEqualTo(2);
    }
  }

  private static void assertOnlyIndexesOfLiveJobsAreRead(HotStatement loads) throws SQLException {
    assertThat(loads.explained("explain query plan ")).as(loads.id()).filteredOn(step -> step.matches("(SEARCH|SCAN) job\\b.*")).isNotEmpty()
        .allMatch(step -> step.matches(
            ".*INDEX ((job_claim_order|job_parked_by_age) \\(queue.*|job_due.*|job_by_state \\(queue=\\? AND state=\\?\\))"));
  }

  private static HotStatement ofAllQueues(TestDatabase database, String statement) {
    return new HotStatement(database.url(), "dev.agwp.server.queue.QueueMapper." + statement, Map.of("first", "q0", "last", "q999"), List.of("job"));
  }

  private static String waiting(String rows) {
    return rows.replace("'succeeded', 1 = 0", "'queued', 1 = 1");
  }

  /** All ended in one instant here; a server at work has those of a second to add up. */
  private static void settle(TestDatabase database) {
    await().atMost(Duration.ofMinutes(30)).until(() -> database.rows("select queue from job_count_change limit 1").isEmpty());
    database.change(database.isPostgresql() ? "vacuum analyze" : "analyze job");
  }

  private static String oneInEachQueue(String idPrefix) {
    return ROWS.replace("n < " + JOBS, "n < " + QUEUES).replace("'j'", "'" + idPrefix + "'");
  }

  private static void time(TestDatabase database, Api api, String what) {
    for (String path : List.of("/v1/queues/q7", "/v1/queues", "/metrics")) {
      System.out.printf("%s, %,d ended jobs, %s: %s in %.1f ms%n", database, JOBS, what, path, medianMs(api, path));
    }
  }

  /** Where no queue is given, a rare state is looked for among the latest first. */
  @Test
  void a_list_of_jobs_reads_what_it_shows_and_little_more_whatever_it_is_asked_for() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql()) {
      Api api = database.serve();
      database.insertJobs(ROWS);
      database.change("insert into queue (name, created_at) select distinct queue, 1 from job");
      database.change("update job set state = 'dead' where seq <= 10");
      database.recount();
      database.change("vacuum analyze job");
      int page = 10;
      List<String> all = List.of("queued", "claimed", "succeeded", "dead", "cancelled");

      // Each row of a page is found, put in order and then read.
      assertThat(read(database, "q7", all, page, page)).isLessThanOrEqualTo(4 * page);
      assertThat(read(database, "q7", List.of("succeeded"), page, page)).isLessThanOrEqualTo(4 * page);
      assertThat(read(database, null, all, page, page)).isLessThanOrEqualTo(4 * page);
      assertThat(read(database, null, List.of("dead"), page, null)).isLessThanOrEqualTo(QUEUES + 4 * page);
      assertThat(api.get("/v1/jobs?state=dead&page_size=7").ok().get("jobs")).hasSize(7)
          .allSatisfy(job -> assertThat(job.get("state").asText()).isEqualTo("dead"));
      assertThat(api.get("/v1/jobs?queue=q7").ok().get("jobs")).hasSize(Math.min(100, JOBS / QUEUES));
    }
  }

  @Test
  void a_rare_state_is_looked_up_though_nearly_all_jobs_are_of_one_queue_and_succeeded() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql()) {
      database.insertJobs(ROWS.replace("% " + QUEUES, "% 1"));
      database.change("insert into queue (name, created_at) values ('q0', 1)");
      database.change("vacuum analyze job");

      assertThat(read(database, "q0", List.of("dead"), 10, 10)).isZero();
      assertThat(read(database, null, List.of("dead"), 10, null)).as("the row of the queue").isEqualTo(1);
      for (String statement : List.of("ended", "overdueMs")) {
        assertThat(new HotStatement(database.url(), "dev.agwp.server.retention.RetentionMapper." + statement,
            Map.of("shelf", new Shelf("q0", "dead", 1, 1, false, ""), "afterSeq", 0L, "jobsMax", 10), List.of("job")).rowsRead()).isZero();
      }
    }
  }

  /** As behind a backlog, which is all that the latest jobs are. */
  @Test
  void sqlite_finds_the_newest_of_a_state_that_is_not_rare_without_reading_the_others() throws SQLException {
    try (TestDatabase database = TestDatabase.sqlite()) {
      database.insertJobs(ROWS.replace("% " + QUEUES, "% 2"));
      database.change("insert into queue (name, created_at) select distinct queue, 1 from job");

      assertThat(newest(database, null, List.of("succeeded"), 10, null).steps()).isLessThan(JOBS / 10);
    }
  }

  private static long read(TestDatabase database, String queue, List<String> states, int jobsMax, Integer latestMax) throws SQLException {
    return newest(database, queue, states, jobsMax, latestMax).rowsRead();
  }

  private static HotStatement newest(TestDatabase database, String queue, List<String> states, int jobsMax, Integer latestMax) {
    Map<String, Object> parameters = new HashMap<>(Map.of("states", states, "beforeSeq", Long.MAX_VALUE, "jobsMax", jobsMax));
    parameters.put("queue", queue);
    parameters.put("latestMax", latestMax);
    return new HotStatement(database.url(), "dev.agwp.server.job.store.SearchMapper.newest", parameters, List.of("job", "queue"));
  }

  /** Until the last byte is there. */
  private static double medianMs(Api api, String path) {
    HttpClient client = HttpClient.newHttpClient();
    HttpRequest request = HttpRequest.newBuilder(api.base().resolve(path)).build();
    return IntStream.range(0, TRIES).mapToLong(i -> {
      long start = System.nanoTime();
      assertThat(client.sendAsync(request, BodyHandlers.ofByteArray()).join().statusCode()).isEqualTo(200);
      return System.nanoTime() - start;
    }).sorted().skip(TRIES / 2).findFirst().orElseThrow() / 1e6;
  }
}
