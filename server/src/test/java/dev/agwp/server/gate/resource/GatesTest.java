package dev.agwp.server.gate.resource;

import static dev.agwp.server.gate.resource.GateCalls.reusing;
import static java.util.Comparator.reverseOrder;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.Signer;
import dev.agwp.server.testing.TestDatabase;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
final class GatesTest {
  private static final String UNIT = "{name: unit, queue: ci}";

  @EveryDatabase
  void the_decision_follows_the_jobs_and_a_rerun_makes_the_check_flaky(TestDatabase database) {
    GateCalls gate = new GateCalls(database.serve(), 1)
        .create(UNIT + ", {name: pack, queue: ci, after: [unit]}, {name: docs, queue: x, optional: true}");
    assertThat(listedState(gate)).isEqualTo("undecided: not_started not_started not_started");
    assertThat(database.rows("select * from job")).isEmpty();
    gate.enqueue("docs", "x", "").complete("x", "failed", "");
    assertThat(listedState(gate.enqueue("unit", "ci", ""))).isEqualTo("running: queued waiting failed");
    gate.api().call("fail", gate.claim("ci"), "w", "\"reason\": \"crashed\", \"retry_delay_seconds\": 0").ok();

    String failed = gate.complete("ci", "failed", "result: {tests: {total: 297, failed: 1, skipped: -2, failures: [{name: total, message: wrong}]}}");
    assertThat(listedState(gate)).isEqualTo("failed: failed skipped failed");
    assertThat(gate.get().at("/checks/0/tests").toString())
        .isEqualTo("{\"total\":297,\"failed\":1,\"skipped\":0,\"failures\":[{\"name\":\"total\",\"message\":\"wrong\"}]}");

    gate.api().rerun(failed).ok();
    String passed = gate.complete("ci", "passed", "");
    gate.enqueue("pack", "ci", "").complete("ci", "passed", "");
    JsonNode result = gate.get();
    assertThat(listedState(gate)).isEqualTo("passed: passed passed failed");
    assertThat(result.get("summary").asText()).endsWith("2 checks passed. Optional and not passed: docs. Flaky: unit.");
    assertThat(List.of("check_count", "passed_count", "failed_count")).extracting(count -> result.get(count).asInt()).containsExactly(3, 2, 1);
    assertThat(result.at("/checks/0/job_id").asText()).isEqualTo(passed);
    assertThat(result.at("/checks/0/earlier_failures").findValuesAsText("reason")).containsExactly("crashed", "failed");
    assertThat(result.findValuesAsText("flaky")).containsExactly("true", "false", "false");
  }

  @EveryDatabase
  void a_copy_in_another_queue_or_with_another_payload_does_not_change_the_decision(TestDatabase database) {
    String payload = "payload: {v: 1.20, a: 1}";
    GateCalls gate = new GateCalls(database.serve(), 1).create("{name: unit, queue: ci, " + payload + "}");

    gate.enqueue("unit", "ci", payload).complete("ci", "failed", "");
    gate.enqueue("unit", "debug", payload).complete("debug", "passed", "");
    for (String other : List.of("payload: {v: 1.2, a: 1}", "payload: {a: 1, v: 1.20}", payload + ", type: other",
        payload + ", subject_digest: \"" + GateCalls.INPUT_DIGEST + '"')) {
      gate.enqueue("unit", "ci", other).complete("ci", "passed", "");
    }
    assertThat(listedState(gate)).isEqualTo("failed: failed");

    String passed = gate.enqueue("unit", "ci", payload).complete("ci", "passed", "");
    assertThat(listedState(gate)).isEqualTo("passed: passed");
    database.deleteJobs("job_id = '" + passed + "'");
    assertThat(listedState(gate)).isEqualTo("failed: failed");
  }

  @EveryDatabase
  void a_pass_counts_only_while_it_has_a_required_statement(TestDatabase database) {
    Api api = database.serve();
    GateCalls plain = new GateCalls(api, 1);
    plain.tryCreate(UNIT, "require_statements: true").ok();
    plain.enqueue("unit", "ci", "").complete("ci", "passed", Signer.attestation("text/plain", "trust me"));
    GateCalls run = new GateCalls(api, 2).create("{name: unit, queue: ci, payload: " + GateCalls.RUN + "}");
    run.passRunCheck("unit", "ci", Signer.ed25519());

    assertThat(listedState(plain)).isEqualTo("undecided: passed");
    assertThat(plain.get().at("/checks/0/problem").asText()).startsWith("its attestation is not a valid statement");
    assertThat(listedState(run)).isEqualTo("passed: passed");
    database.change("delete from attestation");
    assertThat(listedState(run)).isEqualTo("undecided: passed");
  }

  @EveryDatabase
  void a_reused_job_counts_only_for_its_queue_and_inputs_and_until_its_key_is_revoked(TestDatabase database) {
    Signer signer = Signer.ed25519().addedFor("local", database);
    Api api = database.serve();
    GateCalls earlier = new GateCalls(api, 1);
    String signed = earlier.passRunCheck("unit", "ci", signer);
    String forged = earlier.passRunCheck("unit", "ci", Signer.ed25519());
    GateCalls gate = new GateCalls(api, 2);

    for (String check : List.of(reusing("unit", "other", signed), reusing("unit", "ci", forged), reusing("unit", "ci", "unknown"),
        reusing("unit", "ci", signed).replace(GateCalls.INPUT_DIGEST, "sha256:" + "2".repeat(64)))) {
      assertThat(listedState(gate.create(check))).isEqualTo("undecided: not_started");
    }
    assertThat(listedState(gate.create(reusing("lint", "ci", signed)))).isEqualTo("undecided: passed");
    assertThat(listedState(gate.create(reusing("unit", "ci", signed)))).isEqualTo("passed: passed");
    assertThat(gate.get().at("/checks/0/reused_from").asText()).isEqualTo(earlier.commit());
    assertThat(gate.get().get("reused_count").asInt()).isOne();

    signer.revoke(database);
    assertThat(listedState(gate)).isEqualTo("undecided: not_started");
  }

  @EveryDatabase
  void a_second_create_replaces_the_checks_and_keeps_the_context(TestDatabase database) {
    GateCalls gate = new GateCalls(database.serve(), 1).create("{name: old, queue: ci}");
    String createdAt = gate.get().get("created_at").asText();

    assertThat(gate.tryCreate(UNIT, "repository: shop, branch: main").ok().toString()).isEqualTo("{\"gate_id\":\"" + gate.id() + "\"}");
    gate.tryCreate("{name: lint, queue: ci}", "branch: fix, author: bot").ok();

    JsonNode stored = gate.get();
    assertThat(List.of("repository", "branch", "author", "created_at")).extracting(field -> stored.get(field).asText())
        .containsExactly("shop", "fix", "bot", createdAt);
    assertThat(stored.findValuesAsText("name")).containsExactly("lint");
  }

  @EveryDatabase
  void invalid_checks_and_another_commit_are_rejected(TestDatabase database) {
    GateCalls gate = new GateCalls(database.serve(), 1).create(UNIT);
    List<String> before = database.rows("select * from gate");

    Map.of(UNIT + "," + UNIT, "checks[1].name must be unique", "{name: a, queue: ci, after: [unit]}," + UNIT, "checks[0].after must name earlier",
        "{name: a, queue: ci, after: [a]}", "checks[0].after must name earlier", "", "checks",
        "{name: a, queue: ci, reused_job_id: j}", "checks[0].input_digest is required",
        "{name: a, queue: ci, payload: {a: \"" + "x".repeat(256 * 1024) + "\"}}", "checks[0].payload must be at most")
        .forEach((checks, error) -> assertThat(gate.tryCreate(checks, "").json().path("detail").asText()).startsWith(error));
    gate.api().post("/v1/gates", "{\"gate_id\": \"%s\", \"commit\": \"%s\", \"checks\": [{\"name\": \"a\", \"queue\": \"ci\"}]}"
        .formatted(gate.id(), "0".repeat(40))).refused(409, "already_exists");

    assertThat(database.rows("select * from gate")).isEqualTo(before);
  }

  @EveryDatabase
  void a_restricted_credential_needs_all_queues_of_a_gate(TestDatabase database) {
    String adminToken = database.aToken("admin", Scope.values());
    Api api = database.serve();
    Api admin = api.as(adminToken);
    Api team = api.as(database.aToken("team", new NamePatterns(List.of("ci*")), Scope.READ, Scope.ENQUEUE));
    GateCalls own = new GateCalls(team, 1).create(UNIT + ", {name: lint, queue: ci2}");
    new GateCalls(admin, 1).enqueue("unit", "secret", "");
    new GateCalls(admin, 2).create(UNIT + ", {name: release, queue: secret}");
    List<String> before = database.rows("select * from gate order by gate_id");

    assertThat(own.get().findValues("job_id")).isEmpty();
    assertThat(ids(admin, "")).hasSize(2);
    assertThat(ids(team, "page_size=1")).containsExactly(own.id());
    new GateCalls(team, 2).tryGet().refused(404, "not_found");
    new GateCalls(team, 2).tryCreate(UNIT, "").refused(403, "permission_denied");
    new GateCalls(team, 4).tryCreate("{name: a, queue: secret}", "").refused(403, "permission_denied");
    assertThat(database.rows("select * from gate order by gate_id")).isEqualTo(before);
  }

  @EveryDatabase
  void labels_alone_create_no_gate(TestDatabase database) {
    GateCalls gate = new GateCalls(database.serve(), 1);
    gate.api().aQueuedJob("\"name\": \"unit\"", "\"subject\": \"gitCommit:" + gate.commit() + '"',
        "\"labels\": [\"source=gate\", \"gate=" + gate.id() + "\"]");

    gate.tryGet().refused(404, "not_found");
    assertThat(ids(gate.api(), "")).isEmpty();
  }

  @EveryDatabase
  void a_list_reads_no_checks_or_results_of_an_unchanged_gate(TestDatabase database) {
    GateCalls gate = new GateCalls(database.serve(), 1).create(UNIT);
    gate.enqueue("unit", "ci", "").complete("ci", "passed", "result: {tests: {total: 1}}");
    JsonNode listed = gate.api().get("/v1/gates").ok();

    database.change("update gate set checks = 'unreadable'");
    database.change("update job set result = 'unreadable'");

    assertThat(gate.api().get("/v1/gates").ok()).isEqualTo(listed);
  }

  @EveryDatabase
  void a_page_of_large_gates_ends_early(TestDatabase database) {
    Api api = database.serve();
    String checks = IntStream.range(0, 1000).mapToObj(i -> "{name: c" + i + ", queue: ci}").collect(joining(","));
    List<String> ids = IntStream.of(1, 2, 3, 4).mapToObj(number -> new GateCalls(api, number).create(checks).id()).sorted(reverseOrder()).toList();

    assertThat(api.get("/v1/gates").ok().get("gates")).hasSizeBetween(1, 3);
    assertThat(api.get("/v1/gates?include_checks=true").ok().get("gates")).hasSizeBetween(1, 3);
    assertThat(ids(api, "")).isEqualTo(ids);
    assertThat(ids(api, "include_checks=true")).isEqualTo(ids);
  }

  @EveryDatabase
  void lists_are_filtered_and_paged_newest_first(TestDatabase database) {
    Api api = database.serve();
    List<GateCalls> gates = IntStream.range(0, 5).mapToObj(i -> new GateCalls(api, i)).toList();
    gates.forEach(gate -> gate.tryCreate(UNIT, "repository: r%d, branch: b%d, author: a%d, subject_line: \"Fix Über %d\""
        .formatted(gate.number() % 2, gate.number() % 3, gate.number(), gate.number())).ok());
    database.change("update gate set created_at = case when author = 'a0' then 2 else 1 end");

    Map.of("page_size=2", List.of(0, 4, 3, 2, 1), "repository=r1", List.of(3, 1), "repository=r0&branch=b1", List.of(4), "author=a2", List.of(2),
        "text=%C3%BCBER+3", List.of(3), "commit=" + gates.get(1).commit().substring(0, 4), List.of(1), "commit=" + gates.get(2).commit(), List.of(2))
        .forEach((query, numbers) -> assertThat(ids(api, query)).as(query).isEqualTo(numbers.stream().map(i -> gates.get(i).id()).toList()));
    assertThat(api.get("/v1/gates").ok().findValues("checks")).isEmpty();
    api.get("/v1/gates?page_token=Z2F0ZXM6eA").refused(400, "invalid_argument");
  }

  @EveryDatabase
  void include_checks_lists_each_gate_as_get_gate_returns_it(TestDatabase database) {
    Api api = database.serve();
    GateCalls failed = new GateCalls(api, 1).create(UNIT + ", {name: pack, queue: ci, after: [unit]}");
    failed.enqueue("unit", "ci", "").complete("ci", "failed", "result: {tests: {total: 2, failed: 1, failures: [{name: total, message: wrong}]}}");
    GateCalls passed = new GateCalls(api, 2).create(UNIT);
    passed.enqueue("unit", "ci", "").complete("ci", "passed", "");

    JsonNode first = api.get("/v1/gates?include_checks=true&page_size=1").ok();
    JsonNode second = api.get("/v1/gates?include_checks=true&page_token=" + first.get("next_page_token").asText()).ok();

    assertThat(first.get("gates")).containsExactly(passed.get());
    assertThat(second.get("gates")).containsExactly(failed.get());
    assertThat(second.findValuesAsText("status")).containsExactly("failed", "skipped");
    assertThat(api.get("/v1/gates?include_checks=false").ok().get("gates")).hasSize(2).noneMatch(gate -> gate.has("checks"));
  }

  @EveryDatabase
  void a_rare_filter_continues_on_the_next_page(TestDatabase database) {
    Api api = database.serve();
    GateCalls rare = new GateCalls(api, 1);
    rare.tryCreate(UNIT, "branch: rare").ok();
    database.change("with recursive numbers (n) as (select 1 union all select n + 1 from numbers where n < 2100) "
        + "insert into gate (gate_id, commit_id, queues, reused_job_ids, checks, created_at, updated_at) "
        + "select 'a' || n, commit_id, queues, reused_job_ids, checks, created_at + n, 0 from gate cross join numbers");

    assertThat(api.get("/v1/gates?branch=rare").ok().get("gates")).isEmpty();
    assertThat(ids(api, "branch=rare")).containsExactly(rare.id());
  }

  /** Returns {@link GateCalls#state}, and asserts that the list, which has a cache, agrees with getGate. */
  private static String listedState(GateCalls gate) {
    ObjectNode summary = gate.get().<ObjectNode>deepCopy().without("checks");
    assertThat(gate.api().get("/v1/gates?commit=" + gate.commit()).ok().get("gates")).containsExactly(summary);
    return gate.state();
  }

  private static List<String> ids(Api api, String query) {
    JsonNode page = api.get("/v1/gates?" + query).ok();
    List<String> ids = new ArrayList<>(page.findValuesAsText("gate_id"));
    while (page.has("next_page_token")) {
      page = api.get("/v1/gates?" + query + "&page_token=" + page.get("next_page_token").asText()).ok();
      ids.addAll(page.findValuesAsText("gate_id"));
    }
    return ids;
  }
}
