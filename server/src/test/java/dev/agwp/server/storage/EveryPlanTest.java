package dev.agwp.server.storage;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.queue.fair.FairMapper;
import dev.agwp.server.queue.fair.KeyIndex;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.ibatis.session.SqlSession;
import org.junit.jupiter.api.Test;

/**
 * ADR-0023, of all statements that there are: PostgreSQL took its statistics at night, when it had done much and had nothing to do. It then believes
 * the indexes of what is under way to be empty, and keeps what it plans through the day.
 */
@Thorough
final class EveryPlanTest {
  private static final String SERVER = "dev.agwp.server.";
  private static final Set<String> GROWING =
      Set.of("job", "job_label", "job_dependency", "attestation", "lease", "lease_path", "integration", "integration_path", "audit_event",
          "job_log_chunk", "job_attempt_error", "job_artifact", "job_artifact_chunk", "reusable_result", "gate", "enqueue_request", "job_deadline",
          "job_sequence", "sequence_member", "job_step", "job_child", "job_definition", "key_claims", "job_signal");
  /** The first ones store rows from arrays, whose type no plan knows without them. Searches have {@link SearchIndexesTest}. */
  private static final Set<String> NOT_EXPLAINED =
      Set.of("AttestationMapper.store", "AuditMapper.seal", "SearchMapper.search", "SearchMapper.searchedTo", "SearchMapper.lockFound",
          "SearchMapper.indexText", "SearchMapper.deleteText");
  private static final List<String> AT_AN_END = List.of("AuditMapper.removeCut audit_event_pkey", "SearchMapper.lastSeq job_pkey",
      "DependencyMapper.anyUnsettled job_dependency_unsettled", "DependencyMapper.takeUnsettled job_dependency_unsettled",
      "FairMapper.find job_pkey", "DatabaseMapper.raiseSequences job_pkey", "DatabaseMapper.sequencesBehind job_pkey",
      "DatabaseMapper.writtenAhead job_pkey", "IdentityMapper.raiseTokens job_pkey", "ClaimMapper.claim job_deadline_pkey",
      "ClaimMapper.claimFromAny job_deadline_pkey", "ClaimMapper.claimFromBookmarks job_deadline_pkey",
      "ClaimMapper.countJobsThatMayWait job_deadline_pkey");
  /** After a restore or an upgrade, and the report that is chosen where it is the quicker one. */
  private static final List<String> MEANT_TO_READ_ALL =
      List.of("LeaseMapper.endAll lease", "LeaseMapper.endAllPaths lease_path_of_lease", "QueueMapper.loadsByWalk job_due",
          "DowntimeMapper.extendFileLeases lease_path_of_lease");
  /** The same ones, as far as SQLite has no key for them. */
  private static final List<String> ON_SQLITE = List.of("DatabaseMapper.writtenAhead job", "DependencyMapper.anyUnsettled job_dependency_unsettled",
      "DependencyMapper.takeUnsettled job_dependency_unsettled", "LeaseMapper.endAll lease", "LeaseMapper.endAllPaths lease_path_of_lease",
      "DowntimeMapper.extendFileLeases lease_path_of_lease");
  private static final String OF_THE_CATALOG = "(CommitMapper|DatabaseMapper|ReplicaMapper)\\..*";
  /** The queues of one claim, the webhooks that a server sends to at once, or one row. */
  private static final List<String> WITH_FEW_ROWS =
      List.of("ClaimMapper.claimLimited", "FairMapper.find", "LeaseMapper.release", "LeaseMapper.renew", "WebhookMapper.takeTurns");
  /** Of as many jobs and leases as numbers, which are then under way. */
  private static final List<String> BY_DAY = List.of(
      "insert into job (job_id, queue, state, claimable, priority, run_at, max_attempts, created_at, updated_at, unique_key) "
          + "select 'j' || n, 'q', 'queued', true, 0, n, 5, n, n, 'k' || n from numbers",
      "insert into job_definition (seq, job_id, payload) select n, 'j' || n, '{}' from numbers",
      "insert into job_sequence (queue, sequence_key, last_seq) select 'q', 'k' || n, n from numbers",
      "insert into sequence_member (seq, queue, sequence_key, place, burst_started_at) select n, 'q', 'k' || n, n, n from numbers",
      "insert into job_deadline (start_by, job_id) select n, 'j' || n from numbers",
      "update job set state = 'claimed', claimable = false, recheck_at = seq, lease_expires_at = seq, attempts = 1, attempts_used = 1, "
          + "claimed_by = 'local|' || md5(cast(seq % 16 as text)), claim_request_id = gen_random_uuid(), claim_position = 1",
      "insert into job_label (label, seq) select 'l' || n % 100, n from numbers",
      "insert into job_dependency (job_id, after_id, unsettled) select 'j' || n, 'j' || n + 1, true from numbers",
      "insert into attestation (job_id, attempts, media_type, digest, body, stored_at) select 'j' || n, 1, 't', 'd', 'b', n from numbers",
      "insert into audit_event (seq, preimage, chain_hash) select n, 'e', sha256('e') from numbers",
      "insert into job_change (job_change_id, state, request, principal, before_seq, found, changed, refused, created_at, finished_at) "
          + "select 'c' || n, 'done', '{}', 'local', n, 0, 0, 0, n, n from numbers",
      "insert into gate (gate_id, commit_id, created_at, updated_at) select md5(cast(n as text)), md5(cast(-n as text)), n, n from numbers",
      "insert into reusable_result select n, 'q', md5(cast(n as text)), n, true, 1 from numbers",
      "insert into job_artifact select n, 1, 'f', 0, 1, 'd', false, 'file' from numbers",
      "insert into job_step select n, 's', 1, 0, null, 1, false, 1, 'local|w', n from numbers",
      "insert into job_signal select n, 's', 'local', 'r' || n, n, '{}' from numbers",
      "insert into job_child select n, 1, 0, 'j' || n from numbers", "insert into key_claims select 'q', 'k' || n, n, 1 from numbers",
      "insert into lease_repo (repo, last_token, last_sequence) select 'r', max(n), max(n) from numbers",
      "insert into lease (repo, fencing_token, lease_id, paths, holder, request_id, state, acquired_at, expires_at) "
          + "select 'r', n, 'l' || n, '[]', 'local|' || md5(cast(n % 16 as text)), gen_random_uuid(), 'held', n, n from numbers",
      "insert into lease_path (repo, path, fencing_token, held) select 'r', md5(cast(n as text)) || '/f', n, true from numbers",
      "insert into integration (repo, sequence, integration_id, change_digest, paths, fencing_tokens, holder, request_id, job_id, created_at) "
          + "select 'r', n, 'i' || n, 'd', '[]', '[]', 'local|w', 'q' || n, 'j' || n, n from numbers",
      "insert into integration_path (repo, path, sequence, fencing_token) select 'r', md5(cast(n as text)) || '/f', n, n from numbers");
  private static final List<String> BY_NIGHT = List.of(
      "update job set state = 'succeeded', outcome = 'passed', recheck_at = null, lease_expires_at = null, finished_at = seq",
      "update job_dependency set unsettled = false, ended_as = 'passed'", "update lease set state = 'released', ended_at = 1",
      "update lease_path set held = false", "delete from sequence_member", "delete from job_sequence", "delete from job_deadline",
      "vacuum analyze");

  @Test
  void no_statement_reads_all_of_a_table_that_grows_or_of_its_index_but_those_that_are_meant_to() throws SQLException, IOException {
    try (TestDatabase database = atNight()) {
      assertThat(scansWithoutAKey(database))
          .containsExactlyInAnyOrderElementsOf(Stream.concat(AT_AN_END.stream(), MEANT_TO_READ_ALL.stream()).toList());
    }
  }

  /** Without hash and merge joins, one that has no index reads all of one side for each row of the other. */
  @Test
  void no_statement_joins_without_a_key_but_those_with_few_rows_on_one_side() throws SQLException, IOException {
    try (TestDatabase database = atNight()) {
      Map<String, JsonNode> plans = plans(database);

      assertThat(plans.keySet()).filteredOn(name -> !name.matches(OF_THE_CATALOG))
          .filteredOn(name -> steps(plans.get(name)).anyMatch(step -> step.has("Join Filter") && !step.at("/Plans/1").has("Index Cond")))
          .containsExactlyInAnyOrderElementsOf(WITH_FEW_ROWS);
    }
  }

  private static void createKeyIndex(TestDatabase database) {
    try (Database opened = AgwpDatabase.open(database.url())) {
      new KeyIndex(opened, database.url()).create();
    }
  }

  private static TestDatabase atNight() {
    TestDatabase database = TestDatabase.postgresql();
    database.change("insert into queue (name, created_at) values ('q', 1)");
    createKeyIndex(database);
    BY_DAY.forEach(change -> database.change("with numbers (n) as (select generate_series(1, 6000)) " + change));
    BY_NIGHT.forEach(database::change);
    return database;
  }

  @Test
  void on_sqlite_too_no_statement_reads_all_of_a_table_that_grows_but_those_that_are_meant_to() throws SQLException {
    Set<String> scans = new TreeSet<>();
    try (TestDatabase database = TestDatabase.sqlite(); Database opened = AgwpDatabase.open(database.url());
        SqlSession session = opened.openSession()) {
      session.getMapper(FairMapper.class).createIndex();
      // A plan names a table by its alias, where it has one.
      List<String> indexes =
          database.rows("select name from sqlite_schema where type = 'index' and tbl_name in ('" + String.join("', '", GROWING) + "')");
      for (String id : explainable(session)) {
        new HotStatement(database.url(), id, lists(), List.of()).explained(session, "explain query plan ").stream()
            .map(step -> step.split(" ")).filter(words -> words[0].equals("SCAN"))
            .filter(words -> GROWING.contains(words[1]) || indexes.contains(words[words.length - 1]))
            .forEach(words -> scans.add(name(id) + " " + words[words.length - 1]));
      }
    }

    assertThat(scans).containsExactlyInAnyOrderElementsOf(ON_SQLITE);
  }

  @Test
  void no_claim_has_a_bare_parameter_as_its_limit_for_which_sqlite_would_plan_it_at_each_call() {
    try (TestDatabase database = TestDatabase.sqlite(); Database opened = AgwpDatabase.open(database.url());
        SqlSession session = opened.openSession()) {
      assertThat(explainable(session)).filteredOn(id -> name(id).matches("ClaimMapper\\.(claim|claimFromAny|claimLimited)|DueJobMapper.settleDue"))
          .hasSize(4)
          .noneMatch(id -> session.getConfiguration().getMappedStatement(id).getBoundSql(lists()).getSql().matches("(?s).*limit\\s+\\?.*"));
    }
  }

  private static List<String> explainable(SqlSession session) {
    return session.getConfiguration().getMappedStatementNames().stream()
        .filter(id -> id.startsWith(SERVER) && !NOT_EXPLAINED.contains(name(id)))
        .filter(id -> session.getConfiguration().getMappedStatement(id).getBoundSql(lists()).getSql()
            .matches("(?s)(with|select|insert|update|delete)\\s.*"))
        .toList();
  }

  private static String name(String id) {
    return id.replaceAll(".*\\.(\\w+\\.\\w+)$", "$1");
  }

  /** Each as its statement, and the index or table that it reads without knowing the first column of what it wants; one repo may have all rows. */
  private static Set<String> scansWithoutAKey(TestDatabase database) throws SQLException, IOException {
    Map<String, String> firstColumns = database.rows("select cast(indexrelid as regclass), "
        + "coalesce(nullif(pg_get_indexdef(indexrelid, 1, true), 'repo'), pg_get_indexdef(indexrelid, 2, true)) from pg_index").stream()
        .map(row -> row.split("\\|", 2)).collect(toMap(row -> row[0], row -> row[1]));
    Set<String> scans = new TreeSet<>();
    plans(database).forEach((name, plan) -> steps(plan)
        .filter(step -> step.get("Node Type").asText().endsWith("Scan") && GROWING.contains(step.path("Relation Name").asText()))
        .filter(step -> !step.has("TID Cond"))
        .filter(step -> !step.path("Index Cond").asText().contains("(" + firstColumns.get(step.path("Index Name").asText()) + " "))
        .forEach(step -> scans.add(name + " " + step.path("Index Name").asText(step.get("Relation Name").asText()))));
    return scans;
  }

  /** Those of PostgreSQL, by the names of their statements. */
  private static Map<String, JsonNode> plans(TestDatabase database) throws SQLException, IOException {
    Map<String, JsonNode> plans = new HashMap<>();
    try (Database opened = AgwpDatabase.open(HotStatement.withOpenParameters(database.url())); SqlSession session = opened.openSession()) {
      for (String id : explainable(session)) {
        String plan = new HotStatement(database.url(), id, lists(), List.of()).explained(session, "explain (generic_plan, format json) ").get(0);
        plans.put(name(id), new ObjectMapper().readTree(plan).get(0).get("Plan"));
      }
    }
    return plans;
  }

  private static Stream<JsonNode> steps(JsonNode plan) {
    return Stream.concat(Stream.of(plan), plan.path("Plans").valueStream().flatMap(EveryPlanTest::steps));
  }

  /** What the text of some statements depends on. */
  private static Map<String, Object> lists() {
    Map<String, Object> lists = new HashMap<>(Map.of("rows", List.of(Map.of(), Map.of()), "byQueue", Map.of("a", List.of(), "b", List.of())));
    List.of("jobIds", "names", "notInZones", "notNamed", "patterns", "queues", "scanned", "states", "tickets", "tokens")
        .forEach(name -> lists.put(name, List.of("a", "b")));
    return lists;
  }
}
