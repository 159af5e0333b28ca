package dev.agwp.server.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.agwp.server.job.HotStatements;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What a call costs when very many jobs wait, told by the plan and not by a clock; {@code -Dbacklog.jobs=1000000} has a million wait. */
@Thorough
final class LargeBacklogTest {
  private static final int JOBS = Integer.getInteger("backlog.jobs", Thorough.ASKED ? 100_000 : 10_000);
  private static final String COLUMNS = "insert into job (job_id, queue, state, claimable, recheck_at, priority, run_at, "
      + "max_attempts, created_at, updated_at) ";
  private static final String VALUES = "'j' || n, 'q' || (n % 2), 'queued', n % 10 <> 0, "
      + "case when n % 10 = 0 then 4102444800000 end, n % 7, case when n % 10 = 0 then 4102444800000 else n end, 5, n, n";

  /** The first one has just been filled: the planner knows nothing of it yet. */
  static IntStream backlogs() {
    return IntStream.of(3_000, JOBS);
  }

  @ParameterizedTest
  @MethodSource("backlogs")
  void every_statement_of_a_job_on_postgresql_reads_a_few_rows_of_many(int jobs) throws SQLException, IOException {
    try (TestDatabase database = TestDatabase.postgresql()) {
      Api api = database.serve();
      database.change("alter table job set (autovacuum_enabled = false)");
      // Claimed from the start: a row that is updated leaves one behind, which is read for as long as anybody may still see it.
      database.insertJobs(COLUMNS.replace(") ", ", claimed_by, attempts, attempts_used) ") + "select "
          + VALUES.replace("'queued', n % 10 <> 0", "'claimed', false") + ", 'local|w', 1, 1 from generate_series(1, 32) as g (n)");
      database.insertJobs(COLUMNS + "select " + VALUES + " from generate_series(33, " + jobs + ") as g (n)");
      database.change("insert into queue (name, created_at) values ('q0', 1), ('q1', 1)");
      if (jobs == JOBS) {
        database.change("vacuum analyze job, job_definition");
      }

      for (Map.Entry<String, HotStatement> hot : hotStatements(database).entrySet()) {
        JsonNode plan = new ObjectMapper().readTree(hot.getValue().explained("explain (generic_plan, format json) ").get(0));
        assertThat(plan.findParents("Relation Name")).as(hot.getKey())
            .noneMatch(node -> node.get("Relation Name").asText().matches("job(_definition)?") && node.get("Node Type").asText().equals("Seq Scan"));
        // 32 jobs are asked for, of each of two queues at most; a row that is found and then updated counts twice.
        assertThat(hot.getValue().rowsRead()).as(hot.getKey()).isLessThanOrEqualTo(4 * 32L);
        if (hot.getKey().startsWith("claim")) {
          assertThat(plan.toString()).contains("job_claim_order");
        }
      }
      assertThat(api.post("/v1/jobs/claim", "{\"queues\": [\"q0\", \"q1\"], \"worker\": \"w\", \"max_jobs\": 5}").ok()
          .get("jobs")).hasSize(5);
    }
  }

  /** A server that starts with an empty database plans its statements there, and keeps the plans while the table grows. */
  @Test
  void what_is_planned_while_there_are_no_jobs_looks_up_each_job_by_a_key_of_its_own() throws SQLException, IOException {
    try (TestDatabase database = TestDatabase.postgresql()) {
      for (Map.Entry<String, HotStatement> hot : hotStatements(database).entrySet()) {
        JsonNode plan = new ObjectMapper().readTree(hot.getValue().explained("explain (generic_plan, format json) ").get(0));
        assertThat(plan.findParents("Relation Name")).as(hot.getKey())
            .filteredOn(node -> node.get("Relation Name").asText().matches("job(_definition)?") && node.has("Index Name"))
            .allMatch(node -> node.has("Index Cond") || node.get("Index Name").asText().equals("job_due"))
            .noneMatch(node -> node.get("Index Name").asText().equals("job_by_state"));
      }
    }
  }

  @Test
  void every_statement_of_a_job_on_sqlite_finds_its_rows_by_an_index() throws SQLException {
    try (TestDatabase database = TestDatabase.sqlite()) {
      Api api = database.serve();
      database.insertJobs("with recursive numbers (n) as (select 1 union all select n + 1 from numbers where n < " + JOBS + ") "
          + COLUMNS + "select " + VALUES + " from numbers");
      database.change("insert into queue (name, created_at) values ('q0', 1), ('q1', 1)");

      for (Map.Entry<String, HotStatement> hot : hotStatements(database).entrySet()) {
        List<String> plan = hot.getValue().explained("explain query plan ");
        assertThat(plan).as(hot.getKey()).noneMatch(step -> step.matches("SCAN job(_definition)?( .*)?"));
        if (hot.getKey().startsWith("claim")) {
          assertThat(plan).anyMatch(step -> step.contains("SEARCH job USING INDEX job_claim_order"));
        }
      }
      assertThat(api.post("/v1/jobs/claim", "{\"queues\": [\"q0\", \"q1\"], \"worker\": \"w\", \"max_jobs\": 5}").ok()
          .get("jobs")).hasSize(5);
    }
  }

  @Test
  void heartbeats_touch_no_index() {
    try (TestDatabase database = TestDatabase.postgresql()) {
      Api api = database.serve();
      String jobId = api.aClaimedJob("w1");
      String updates = "select n_tup_upd from pg_stat_user_tables where relname = 'job'";
      String inPlace = "select n_tup_hot_upd from pg_stat_user_tables where relname = 'job'";

      // As many as fit one page: while another test has a transaction open, PostgreSQL frees no room there.
      for (int i = 0; i < 15; i++) {
        api.call("heartbeat", jobId, "w1", "\"progress\": " + i, "\"status_message\": \"step " + i + "\"").ok();
      }

      // A connection tells its counts at the latest when it ends.
      api.server().close();
      // The claim itself is one update, and is not in place.
      await().until(() -> database.number(updates) == 16);
      assertThat(database.number(inPlace)).isEqualTo(15);
    }
  }

  private static Map<String, HotStatement> hotStatements(TestDatabase database) {
    Map<String, HotStatement> statements = new LinkedHashMap<>();
    HotStatements.all().forEach(
        (name, parameters) -> statements.put(name, new HotStatement(database.url(), HotStatements.id(name), parameters, List.of("job"))));
    return statements;
  }
}
