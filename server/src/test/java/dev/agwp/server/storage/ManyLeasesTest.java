package dev.agwp.server.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.agwp.server.lease.HotLeaseStatements;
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
import org.junit.jupiter.params.provider.ValueSource;

/** What a call on a lease costs when a repo has seen very many, told by the plan and not by a clock. */
@Thorough
final class ManyLeasesTest {
  private static final int LEASES = Thorough.ASKED ? 100_000 : 10_000;
  private static final List<String> TABLES = List.of(
      "lease_repo", "lease", "lease_path", "lease_ticket", "lease_ticket_path", "integration", "integration_path");
  /** Of as many leases as numbers. */
  private static final List<String> ROWS = List.of(
      "insert into lease_repo (repo, last_token, last_sequence) select 'r', max(n), max(n) from numbers",
      "insert into lease (repo, fencing_token, lease_id, paths, holder, request_id, state, acquired_at, expires_at) "
          + "select 'r', n, 'l' || n, '[]', 'local|w', 'q' || n, case when n % 2 = 1 then 'held' else 'released' end, n, 4102444800000 from numbers",
      "insert into lease_path (repo, path, fencing_token, held) select 'r', 'd' || (n % 1000) || '/f' || n, n, n % 2 = 1 from numbers",
      "insert into lease_ticket (repo, holder, alive_until) select 'r', 'local|w', 4102444800000 from numbers",
      "insert into lease_ticket_path (repo, path, ticket) select 'r', 'd' || (n % 1000) || '/g' || n, n from numbers",
      "insert into integration (repo, sequence, integration_id, change_digest, paths, fencing_tokens, holder, request_id, job_id, created_at) "
          + "select 'r', n, 'i' || n, 'd', '[]', '[]', 'local|w', 'q' || n, 'j' || n, n from numbers",
      "insert into integration_path (repo, path, sequence, fencing_token) select 'r', 'd' || (n % 1000) || '/f' || n, n, n from numbers");

  /** The first ones have just been written: the planner knows nothing of them yet. */
  static IntStream leases() {
    return IntStream.of(3_000, LEASES);
  }

  @ParameterizedTest
  @MethodSource("leases")
  void every_statement_of_a_lease_on_postgresql_reads_a_few_rows_of_many(int leases) throws SQLException, IOException {
    try (TestDatabase database = TestDatabase.postgresql()) {
      Api api = database.serve();
      TABLES.forEach(table -> database.change("alter table " + table + " set (autovacuum_enabled = false)"));
      fill(database, leases);
      if (leases == LEASES) {
        database.change("vacuum analyze");
      }

      for (Map.Entry<String, HotStatement> hot : hotStatements(database, leases).entrySet()) {
        JsonNode plan = new ObjectMapper().readTree(hot.getValue().explained("explain (generic_plan, format json) ").get(0));
        assertThat(plan.findValuesAsText("Node Type")).as(hot.getKey()).doesNotContain("Seq Scan");
        // Of an index that begins with the repo, the repo alone would be all of it: what another column then rules out is not counted as read.
        assertThat(scans(plan, "lease_path|lease_ticket_path|integration_path")).as(hot.getKey())
            .allMatch(scan -> scan.path("Index Cond").asText().matches(".*(path (=|>=)|ROW\\(path, (fencing_token|sequence)\\) >|ticket =).*")
                || scan.path("Index Name").asText().equals("lease_path_of_lease"), "goes to its paths");
        assertThat(hot.getValue().rowsRead()).as(hot.getKey()).isLessThanOrEqualTo(100);
      }
      assertThatLeasesGoOn(api, leases);
    }
  }

  @Test
  void every_statement_of_a_lease_on_sqlite_finds_its_rows_by_an_index() throws SQLException {
    try (TestDatabase database = TestDatabase.sqlite()) {
      Api api = database.serve();
      fill(database, LEASES);

      for (Map.Entry<String, HotStatement> hot : hotStatements(database, LEASES).entrySet()) {
        List<String> plan = hot.getValue().explained("explain query plan ");
        assertThat(plan).as(hot.getKey())
            .noneMatch(step -> step.matches("SCAN (lease|lease_path|lease_ticket|wanted|integration|integration_path)( .*)?"));
        // Of an index that begins with the repo, the repo alone would be all of it.
        assertThat(plan).as(hot.getKey()).noneMatch(step -> step.matches("SEARCH (lease_path|wanted|integration_path) .*\\(repo=\\?\\)"));
        if (hot.getKey().endsWith("firstOutdated")) {
          assertThat(plan).as("what older tokens did is passed over").filteredOn(step -> step.contains("(path,fencing_token)>(?,?)")).hasSize(2);
        }
      }
      assertThatLeasesGoOn(api, LEASES);
    }
  }

  @Test
  void of_those_who_wait_for_the_same_paths_only_the_first_has_all_of_them_looked_up() throws SQLException {
    List<String> paths = IntStream.rangeClosed(1, 30).mapToObj(i -> "f" + i).toList();
    int waiting = 50;
    try (TestDatabase database = TestDatabase.postgresql()) {
      database.change("insert into lease_ticket (repo, holder, alive_until) select 'r', 'local|w', 4102444800000 from generate_series(1, "
          + waiting + ")");
      database.change("insert into lease_ticket_path (repo, path, ticket) select 'r', 'f' || n, seq from lease_ticket, generate_series(1, "
          + paths.size() + ") as n");

      HotStatement blocked = new HotStatement(database.url(), "dev.agwp.server.lease.LeaseMapper.blocked",
          HotLeaseStatements.ofThoseWhoWaitFor(paths, waiting), List.of("lease_ticket_path"));

      assertThat(blocked.scans()).as("to find one, and to name it").isEqualTo(paths.size() + 2 * (waiting - 1));
    }
  }

  @Test
  void to_name_what_is_in_the_way_of_a_folder_a_few_of_its_paths_are_read_and_those_that_have_expired_once() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql()) {
      fill(database, 3_000);
      List.of("lease_path", "lease_ticket_path").forEach(table -> database.change("update " + table + " set path = 'src/' || path"));
      HotStatement blocker = new HotStatement(database.url(), "dev.agwp.server.lease.LeaseMapper.blocker",
          HotLeaseStatements.ofWhoAsksFor(List.of("src/")), List.of("lease_path", "lease_ticket_path"));

      assertThat(blocker.rowsRead()).isLessThanOrEqualTo(10);

      database.change("update lease set expires_at = 1 where fencing_token <> 2999");
      assertThat(blocker.rowsRead()).isBetween(1_400L, 1_510L);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void what_was_integrated_since_a_base_is_looked_up_by_the_paths_of_a_change(boolean withStatistics) throws SQLException, IOException {
    try (TestDatabase database = TestDatabase.postgresql()) {
      database.change("insert into integration_path (repo, path, sequence, fencing_token) "
          + "select 'r', 'src/m' || sequence % 5 || '/f' || n, sequence, 1 from generate_series(1, 20) as sequence, generate_series(1, 500) as n");
      if (withStatistics) {
        database.change("analyze");
      }

      for (String name : List.of("firstChangedBetween", "firstChangedWithout")) {
        JsonNode plan = new ObjectMapper().readTree(
            hotStatements(database, 100).get("integration " + name).explained("explain (generic_plan, format json) ").get(0));
        assertThat(scans(plan, "integration_path")).as(name).map(scan -> scan.path("Index Name").asText())
            .containsExactly("integration_path_sequence");
      }
    }
  }

  private static List<JsonNode> scans(JsonNode plan, String tables) {
    return plan.findParents("Index Name").stream().filter(scan -> scan.path("Relation Name").asText().matches(tables)).toList();
  }

  private static void fill(TestDatabase database, int leases) {
    String numbers = "with recursive numbers (n) as (select 1 union all select n + 1 from numbers where n < " + leases + ") ";
    ROWS.forEach(insert -> database.change(numbers + insert));
  }

  private static void assertThatLeasesGoOn(Api api, int leases) {
    String lease = "{\"repo\": \"r\", \"holder\": \"h\", \"paths\": [\"%s\"]}";
    assertThat(api.post("/v1/leases", lease.formatted("d1/new")).ok().get("fencing_token").asLong()).isEqualTo(leases + 1);
    api.post("/v1/leases", lease.formatted("d1/f1")).refused(409, "failed_precondition");
  }

  private static Map<String, HotStatement> hotStatements(TestDatabase database, int leases) {
    Map<String, HotStatement> statements = new LinkedHashMap<>();
    HotLeaseStatements.ofLeases(leases).forEach((name, parameters) -> statements.put(name,
        new HotStatement(database.url(), "dev.agwp.server.lease.LeaseMapper." + name, parameters, TABLES)));
    HotLeaseStatements.ofIntegrations(leases).forEach((name, parameters) -> statements.put("integration " + name,
        new HotStatement(database.url(), "dev.agwp.server.lease.integration.IntegrationMapper." + name, parameters, TABLES)));
    return statements;
  }
}
