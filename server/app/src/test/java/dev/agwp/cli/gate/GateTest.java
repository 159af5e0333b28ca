package dev.agwp.cli.gate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.cli.Agwp;
import dev.agwp.cli.client.Json;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.faults.Gateway;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.xml.sax.InputSource;
import picocli.CommandLine;

/** {@code agwp gate} against a real server, with the test as the worker. GateEndToEndTest has real workers, signals and a restart. */
@CiTier
@Timeout(120)
final class GateTest {
  private static final String COMMIT = "ab".repeat(20);
  private static final String CHAIN = """
      checks:
        lint: {queue: ci, payload: {target: lint}}
        unit: {queue: ci, after: [lint], timeout_seconds: 600, max_attempts: 1, payload: {target: test, seed: 9007199254740993, ratio: 1.50}}
        pack: {queue: ci, after: [unit]}
      """;

  private final TestDatabase database = TestDatabase.sqlite();
  private Api api = database.serve();
  private URI server = api.base();
  private String commit = COMMIT;

  @TempDir
  private Path directory;

  @AfterEach
  void stop() {
    database.close();
  }

  @Test
  void a_second_gate_joins_the_run_and_a_third_reports_its_decision() throws IOException {
    Gate first = gate(CHAIN);
    JsonNode lint = claim("lint");
    Gate second = gate("# The same checks.\n" + CHAIN);
    second.awaitOutput("Joined the run in progress");
    first.awaitOutput("lint  running");
    complete(lint, "passed");
    pass("unit", "pack");

    assertThat(first.status()).isZero();
    assertThat(second.status()).isZero();
    assertThat(first.out.toString()).containsPattern("unit  waiting +for lint").containsPattern("pack  passed +\\d+\\.\\ds")
        .endsWith("Gate passed for commit abababababab: 3 checks passed.\n").doesNotContain("\033");
    Gate third = gate(CHAIN);
    assertThat(third.status()).isZero();
    assertThat(third.out.toString()).startsWith("Found a finished run");
    assertThat(jobs()).hasSize(3).allSatisfy(job -> assertThat(job.get("subject").asText()).isEqualTo("gitCommit:" + COMMIT));
  }

  @Test
  void a_failure_prints_the_end_of_its_log_and_the_skipped_checks_in_every_report() throws IOException, XPathExpressionException {
    Path junit = directory.resolve("reports/junit.xml");
    Path markdown = Files.writeString(directory.resolve("summary.md"), "Earlier step\n");
    Gate gate = gate(CHAIN, "--json", "--junit", junit.toString(), "--markdown", markdown.toString());
    JsonNode lint = claim("lint");
    String log = "first line\n" + "noise\n".repeat(5000) + "x ##[error]y\n\033[31m::error <a> & b\033[0m\0\n";
    call(lint, "log", "\"offset\": 0, \"data\": \"" + Base64.getEncoder().encodeToString(log.getBytes(UTF_8)) + "\"");
    complete(lint, "failed");

    assertThat(gate.status()).isOne();
    assertThat(gate.err.toString()).contains("  | x ## [error]y\n  | ::error <a> & b\n", "Failed: lint. Skipped: unit, pack.")
        .doesNotContain("first line")
        .containsPattern("pack  skipped +because lint did not pass");
    JsonNode report = Json.MAPPER.readTree(gate.out.toString());
    assertThat(report.get("decision").asText()).isEqualTo("failed");
    assertThat(report.findValuesAsText("status")).containsExactly("failed", "skipped", "skipped");
    assertThat(report.at("/checks/2/skipped_because")).hasToString("[\"lint\"]");
    assertThat(xpath(junit, "//testcase[@name='lint']/failure")).startsWith("failed\n\nnoise").endsWith("noise\nx ##[error]y\n::error <a> & b");
    assertThat(xpath(junit, "//testsuite/@name")).isEqualTo("agwp gate");
    assertThat(report.at("/checks/0/log_tail").asText()).contains("x ##[error]y");
    assertThat(gate.out + gate.err.toString()).doesNotContain("##[");
    assertThat(xpath(junit, "concat(//testsuite/@tests, //testsuite/@failures, //testsuite/@errors, //testsuite/@skipped)")).isEqualTo("3102");
    assertThat(Files.readString(markdown)).startsWith("Earlier step\n### ").contains("| `lint` | failed |", "\n    ::error <a> & b\n");
  }

  @Test
  void rerun_failed_reruns_only_what_did_not_pass() throws IOException {
    Gate gate = gate(CHAIN);
    pass("lint");
    complete(claim("unit"), "failed");
    assertThat(gate.status()).isOne();
    assertThat(gate(CHAIN).status()).isOne();
    assertThat(jobs()).hasSize(3);
    Gate plan = gate(CHAIN, "--plan", "--no-reuse");
    assertThat(plan.status()).isZero();
    assertThat(plan.out.toString()).containsPattern("lint +run +--no-reuse is set");

    Gate rerun = gate(CHAIN, "--rerun-failed");
    // The gate reruns one check at a time, so a check that finished before its turn would run once more.
    rerun.awaitOutput("Rerunning unit.");
    pass("unit", "pack");

    assertThat(rerun.status()).isZero();
    assertThat(jobs()).extracting(job -> job.get("name").asText()).containsExactlyInAnyOrder("lint", "unit", "unit", "pack");
  }

  @Test
  void every_report_shows_the_failures_before_a_pass() throws IOException, XPathExpressionException {
    String checks = "checks: {unit: {queue: ci, retry_delay_seconds: 1}}";
    Gate first = gate(checks);
    JsonNode crashed = claim("unit");
    call(crashed, "fail", "\"reason\": \"exit_status_139\"");
    complete(claim("unit"), "failed");
    assertThat(first.status()).isOne();
    Path junit = directory.resolve("junit.xml");
    Path markdown = directory.resolve("summary.md");

    Gate rerun = gate(checks, "--rerun-failed", "--json", "--junit", junit.toString(), "--markdown", markdown.toString());
    call(claim("unit"), "fail", "\"reason\": \"exit_status_137\"");
    pass("unit");

    assertThat(rerun.status()).isZero();
    String crash = "exit_status_139 (agwp jobs log " + crashed.get("job_id").asText() + " --attempt 1)";
    assertThat(rerun.err.toString()).contains("Earlier failures of unit:\n  - " + crash, "1 check passed. Flaky: unit.");
    JsonNode unit = Json.MAPPER.readTree(rerun.out.toString()).at("/checks/0");
    assertThat(unit.get("flaky").asBoolean()).isTrue();
    assertThat(unit.get("earlier_failures").findValuesAsText("reason")).containsExactly("exit_status_139", "failed", "exit_status_137");
    assertThat(Files.readString(markdown)).contains("| `unit` | passed (flaky) |", crash);
    assertThat(xpath(junit, "count(//testcase/flakyFailure)")).isEqualTo("3");
    assertThat(xpath(junit, "//testcase/system-out")).contains(crash);
  }

  @Test
  void another_spelling_or_key_order_runs_the_check_again() throws IOException {
    Gate first = gate("checks: {unit: {queue: ci, payload: {go: 1.2}}}");
    pass("unit");
    assertThat(first.status()).isZero();

    Gate second = gate("checks: {unit: {queue: ci, payload: {go: 1.20}}}");
    second.awaitOutput("Enqueued 1 check");
    complete(claim("unit"), "failed");

    assertThat(second.status()).isOne();

    for (String payload : List.of("{a: 1, b: 2}", "{b: 2, a: 1}")) {
      Gate gate = gate("checks: {unit: {queue: ci, payload: " + payload + "}}");
      pass("unit");
      assertThat(gate.status()).isZero();
    }
  }

  @Test
  void an_optional_check_decides_nothing_even_at_the_timeout() throws IOException {
    String checks = "checks: {unit: {queue: ci}, style: {queue: ci, after: [unit], optional: true}, slow: {queue: idle, optional: true}}";
    Gate gate = gate(checks, "--timeout", "8s");
    pass("unit");
    complete(claim("style"), "failed");

    assertThat(gate.status()).isZero();
    assertThat(gate.out.toString())
        .endsWith("1 check passed. Optional and not passed: style, slow.\nTo run these checks again, add --rerun-failed.\n");
  }

  @Test
  void a_gate_that_joined_run_checks_leaves_them_running_at_its_timeout() throws IOException {
    String checks = "checks: {unit: {queue: ci, run: make, checkout: [no-submodules, no-lfs]}}";
    Gate first = gate(checks);
    JsonNode unit = claim("unit");

    assertThat(gate(checks, "--timeout", "3s").status()).isEqualTo(2);

    assertThat(jobs()).extracting(job -> job.get("state").asText()).containsExactly("claimed");
    complete(unit, "passed");
    assertThat(first.status()).isEqualTo(2);
    assertThat(first.out.toString()).contains("unit passed, but it has no attestation");
  }

  @Test
  void a_dead_job_is_no_decision() throws IOException {
    Gate gate = gate(CHAIN);
    pass("lint");
    call(claim("unit"), "fail", "\"reason\": \"crashed\", \"message\": \"no disk\"");

    assertThat(gate.status()).isEqualTo(2);
    assertThat(gate.out.toString()).contains("crashed: no disk", "No decision for commit abababababab. Dead: unit. Skipped: pack.");
  }

  @Test
  void the_timeout_cancels_what_is_left_and_a_rerun_keeps_the_order() throws IOException {
    Gate gate = gate(CHAIN, "--timeout", "10s");
    call(claim("lint"), "log", "\"offset\": 0, \"data\": \"" + Base64.getEncoder().encodeToString("hanging".getBytes(UTF_8)) + "\"");

    assertThat(gate.status()).isEqualTo(2);
    assertThat(gate.out.toString()).contains("  | hanging\n", "Timed out after 10s. Cancelled: lint, unit, pack.");
    assertThat(jobs()).extracting(job -> job.get("state").asText()).containsExactly("cancelled", "cancelled", "cancelled");

    Gate rerun = gate(CHAIN, "--rerun-failed");
    rerun.awaitOutput("Rerunning pack");
    pass("lint", "unit", "pack");
    assertThat(rerun.status()).isZero();
  }

  @Test
  void a_cleanup_check_is_awaited_and_a_kept_check_is_not() throws IOException {
    Gate gate = gate("""
        checks:
          build: {queue: ci}
          test: {queue: ci, after: [build]}
          clean: {queue: ci, after: [test], on_dependency_failure: run}
          deploy: {queue: ci, after: [build], on_dependency_failure: keep}
          undeploy: {queue: ci, after: [deploy], on_dependency_failure: run}
        """);
    complete(claim("build"), "failed");
    JsonNode clean = claim("clean");
    gate.awaitOutput("clean     running");
    complete(clean, "passed");

    assertThat(gate.status()).isOne();
    assertThat(gate.out.toString()).contains("clean     passed", "Failed: build. Skipped: test, deploy, undeploy.");
  }

  @Test
  void a_queue_without_a_polling_worker_and_a_paused_queue_are_reported() throws IOException {
    api.post("/v1/jobs/claim", "{\"queues\": [\"stopped\"], \"worker\": \"gone\"}").ok();
    api.post("/v1/jobs", "{\"queue\": \"held\"}").ok();
    api.patch("/v1/queues/held", "{\"paused\": true}").ok();
    Gate gate = gate("checks: {a: {queue: typo}, b: {queue: stopped}, c: {queue: held}}");

    gate.awaitOutput("no worker is polling queue typo");
    gate.awaitOutput("no worker is polling queue stopped");
    gate.awaitOutput("queue held is paused");
    jobs().forEach(job -> api.cancel(job.get("job_id").asText()).ok());
    assertThat(gate.status()).isEqualTo(2);
  }

  @Test
  void a_passed_check_without_a_matching_statement_is_no_decision() throws IOException {
    String checks = "checks: {bare: {queue: ci}, other: {queue: ci, after: [bare]}}";
    Gate gate = gate(checks, "--attestations", directory.resolve("out").toString());
    pass("bare");
    String statement = """
        {"_type": "https://in-toto.io/Statement/v1", "subject": [{"digest": {"gitCommit": "%s"}}], "predicateType": "https://example.com/p"}"""
        .formatted(COMMIT);
    call(claim("other"), "complete", "\"outcome\": \"passed\", \"attestation\": {\"media_type\": \"application/vnd.in-toto+json\", \"body\": \""
        + Base64.getEncoder().encodeToString(statement.getBytes(UTF_8)) + "\"}");

    assertThat(gate.status()).isEqualTo(2);
    assertThat(gate.out.toString()).contains("bare passed, but it has no attestation",
        "other passed, but its statement does not match: check is missing");
    assertThat(directory.resolve("out/other.json")).hasContent(statement);
    assertThat(gate(checks).status()).isZero();

    Gate rerun = gate(checks, "--attestations", directory.resolve("out").toString(), "--rerun-failed");
    rerun.awaitOutput("Rerunning bare.\nRerunning other.");
    jobs().stream().filter(job -> job.has("rerun_of")).forEach(copy -> api.cancel(copy.get("job_id").asText()).ok());
    assertThat(rerun.status()).isEqualTo(2);
  }

  @Test
  void a_job_with_the_label_but_another_payload_does_not_count() throws IOException {
    String checks = "checks: {lint: {queue: ci, payload: {strict: true}}}";
    Gate gate = gate(checks);
    JsonNode lint = claim("lint");
    complete(lint, "failed");
    assertThat(gate.status()).isOne();
    api.post("/v1/jobs", "{\"queue\": \"ci\", \"name\": \"lint\", \"subject\": " + lint.get("subject") + ", \"labels\": " + lint.get("labels") + "}");
    pass("lint");

    assertThat(gate(checks).status()).isOne();
  }

  @Test
  void a_newer_gate_supersedes_an_older_one_and_a_late_gate_cancels_nothing() throws IOException {
    Gate older = gate(CHAIN, "--supersede", "pull/7", "--supersede-version", "2");
    String outdated = claim("lint").get("job_id").asText();
    commit = "cd".repeat(20);
    Gate newer = gate(CHAIN, "--supersede", "pull/7", "--supersede-version", "3");

    assertThat(older.status()).isEqualTo(2);
    assertThat(older.out + older.err.toString()).contains("A newer gate has superseded this gate.");
    assertThat(api.get("/v1/jobs/" + outdated).ok().at("/last_error/reason").asText()).isEqualTo("superseded");

    commit = "ef".repeat(20);
    assertThat(gate(CHAIN, "--supersede", "pull/7", "--supersede-version", "1").status()).isEqualTo(2);
    pass("lint", "unit", "pack");
    assertThat(newer.status()).isZero();
    assertThat(jobs()).hasSize(6);
  }

  @Test
  void a_superseded_commit_runs_again_with_a_higher_version() throws IOException {
    Gate older = gate(CHAIN, "--supersede", "pull/7", "--supersede-version", "1");
    claim("lint");
    commit = "cd".repeat(20);
    Gate newer = gate(CHAIN, "--supersede", "pull/7", "--supersede-version", "2");
    assertThat(older.status()).isEqualTo(2);

    commit = COMMIT;
    Gate restored = gate(CHAIN, "--supersede", "pull/7", "--supersede-version", "3", "--rerun-failed");

    assertThat(newer.status()).isEqualTo(2);
    pass("lint", "unit", "pack");
    assertThat(restored.status()).isZero();
  }

  @Test
  void a_superseding_rerun_restarts_the_checks_that_were_kept_waiting() throws IOException {
    String checks = """
        checks:
          build: {queue: ci}
          deploy: {queue: ci, after: [build], on_dependency_failure: keep}
          smoke: {queue: ci, after: [deploy]}
        """;
    Gate failed = gate(checks, "--supersede", "pull/7");
    complete(claim("build"), "failed");
    assertThat(failed.status()).isOne();

    Gate rerun = gate(checks, "--supersede", "pull/7", "--rerun-failed");
    pass("build", "deploy", "smoke");

    assertThat(rerun.status()).isZero();
  }

  @Test
  void partial_run_has_the_dependencies_and_no_report_says_that_the_commit_passed() throws IOException, XPathExpressionException {
    Path junit = directory.resolve("junit.xml");
    Path markdown = directory.resolve("summary.md");
    Gate plan = gate(CHAIN, "--only", "unit", "--plan");
    assertThat(plan.status()).isZero();
    assertThat(plan.out.toString()).containsPattern("lint +run").containsPattern("pack +skip +not selected by --only");

    Gate gate = gate(CHAIN, "--only", "unit", "--json", "--junit", junit.toString(), "--markdown", markdown.toString());
    pass("lint", "unit");

    assertThat(gate.status()).isZero();
    assertThat(jobs()).hasSize(2);
    assertThat(gate.err.toString())
        .endsWith("Partial run for commit abababababab: 2 checks passed. 1 check was not selected. Only a gate without --only decides the commit.\n");
    JsonNode report = Json.MAPPER.readTree(gate.out.toString());
    assertThat(report.get("decision").asText() + report.get("only") + report.get("not_selected")).isEqualTo("partial[\"unit\"][\"pack\"]");
    assertThat(xpath(junit, "//testsuite/@name")).isEqualTo("agwp gate, partial run");
    assertThat(xpath(junit, "//testcase[@name='pack']/skipped")).isEqualTo("not run: not selected by --only");
    assertThat(Files.readString(markdown)).startsWith("### Partial run for ").contains("1 check was not selected.");
    assertThat(api.get("/v1/gates").ok().get("gates")).isEmpty();
  }

  @Test
  void partial_run_of_every_check_neither_joins_nor_cancels_nor_decides_a_gate() throws IOException {
    String checks = "checks: {unit: {queue: ci}}";
    Gate full = gate(checks, "--supersede", "pull/7");
    JsonNode unit = claim("unit");

    assertThat(gate(checks, "--only", "unit", "--timeout", "2s").status()).isEqualTo(2);
    Gate partial = gate(checks, "--only", "unit", "--rerun-failed");
    pass("unit");

    assertThat(partial.status()).isZero();
    assertThat(partial.out.toString()).contains("Partial run for commit").doesNotContain("Gate passed");
    assertThat(api.get("/v1/gates").ok().findValuesAsText("decision")).containsExactly("running");
    complete(unit, "failed");
    assertThat(full.status()).isOne();
  }

  @Test
  void selected_check_decides_the_exit_status_although_it_is_optional() throws IOException {
    Gate gate = gate("checks: {unit: {queue: ci}, style: {queue: ci, optional: true}}", "--only", "style");
    complete(claim("style"), "failed");

    assertThat(gate.status()).isOne();
    assertThat(gate.out.toString()).contains("Partial run failed for commit abababababab. Failed: style.");
  }

  @Test
  void details_name_a_lost_service_and_a_later_gate_ignores_the_failure_of_a_partial_run() throws IOException {
    String checks = "checks: {unit: {queue: ci, run: make, checkout: [no-submodules, no-lfs]}}";
    Gate partial = gate(checks, "--only", "unit");
    call(claim("unit"), "complete", "\"outcome\": \"failed\", \"result\": {\"exit_code\": 1, \"lost_services\": [\"db\"]}");

    assertThat(partial.status()).isOne();
    assertThat(partial.out.toString()).contains("exit status 1; service db stopped");

    Gate full = gate(checks);
    complete(claim("unit"), "failed");

    assertThat(full.status()).isOne();
    assertThat(full.out.toString()).doesNotContain("Earlier failures", "service db");
  }

  @Test
  void partial_run_rejects_an_unknown_name_and_the_options_of_a_full_gate() throws IOException {
    Gate unknown = gate(CHAIN, "--only", "lint", "--only", "unti");
    assertThat(unknown.status()).isEqualTo(2);
    assertThat(unknown.err.toString()).contains("\"unti\", which is not a check", "did you mean unit?");

    for (String option : List.of("--attestations=" + directory.resolve("out"), "--notes", "--push-notes=origin", "--supersede=pull/7")) {
      Gate gate = gate(CHAIN, "--only", "lint", option);
      assertThat(gate.status()).isEqualTo(2);
      assertThat(gate.err.toString()).contains(option.replaceFirst("=.*", "") + " cannot be combined with --only");
    }
    assertThat(jobs()).isEmpty();
  }

  @Test
  @Thorough
  void matrices_with_more_dependencies_than_one_batch_allows_are_enqueued_in_several() throws IOException {
    Gate gate = gate(matrices(101, 100, ""));
    gate.awaitOutput("Enqueued 201 checks");

    List<JsonNode> jobs = jobs();
    List<String> builds = jobs.stream().filter(job -> !job.has("after")).map(job -> job.get("job_id").asText()).toList();
    assertThat(builds).hasSize(101);
    assertThat(jobs).filteredOn(job -> job.has("after")).hasSize(100)
        .allSatisfy(job -> assertThat(job.get("after").valueStream().map(JsonNode::asText)).containsExactlyInAnyOrderElementsOf(builds));
    builds.forEach(id -> api.cancel(id).ok());
    assertThat(gate.status()).isEqualTo(2);
  }

  @Test
  @Thorough
  void invalid_check_in_a_later_batch_cancels_the_earlier_batch() throws IOException {
    Gate gate = gate(matrices(101, 100, "") + "  last: {run: make, max_attempts: 0}\n");

    assertThat(gate.status()).isEqualTo(2);
    assertThat(gate.out.toString()).contains(".yaml:5: last.max_attempts must be");
    assertThat(jobs()).extracting(job -> job.get("state").asText()).containsOnly("cancelled");
  }

  @Test
  void gate_that_exceeds_the_body_limit_names_its_check_and_enqueues_nothing() throws IOException {
    Gate gate = gate(matrices(500, 500, "-with-a-long-name"));

    assertThat(gate.status()).isEqualTo(2);
    assertThat(gate.err.toString()).containsPattern("\\.yaml:4: with check test:\\d+, the gate exceeds").contains("its 500 dependencies");
    assertThat(jobs()).isEmpty();
  }

  @Test
  void bad_input_enqueues_nothing() throws IOException {
    Gate unknownKey = gate("checks:\n  a: {queue: ci}\n  b: {queue: ci, needs: [a]}\n");
    assertThat(unknownKey.status()).isEqualTo(2);
    assertThat(unknownKey.err.toString()).contains(".yaml:3: unknown key needs");

    Gate outOfRange = gate("checks:\n  a: {queue: ci}\n  b:\n    queue: ci\n    max_attempts: 0\n");
    assertThat(outOfRange.status()).isEqualTo(2);
    assertThat(outOfRange.out.toString()).contains(".yaml:5: b.max_attempts must be");

    Gate notATime = gate("checks:\n  a:\n    queue: ci\n    run_at: soon\n");
    assertThat(notATime.status()).isEqualTo(2);
    assertThat(notATime.out.toString()).contains(".yaml:4: a.run_at must be");

    Gate invalidType = gate("checks:\n  a: {queue: ci}\n  b:\n    queue: ci\n    type: two words\n");
    assertThat(invalidType.status()).isEqualTo(2);
    assertThat(invalidType.out.toString()).contains(".yaml:5: b.type must");
    assertThat(jobs()).isEmpty();
  }

  @Test
  void the_gate_is_created_before_its_jobs_and_then_reads_only_the_job_that_changed() throws IOException {
    List<String> calls = new CopyOnWriteArrayList<>();
    try (Gateway gateway = new Gateway(api)) {
      gateway.answers(call -> !calls.add(call), 0, "");
      server = gateway.uri();
      Gate gate = gate(CHAIN);
      JsonNode lint = claim("lint");
      assertThat(calls).filteredOn(call -> call.startsWith("POST")).extracting(call -> call.split(" ", -1)[1])
          .containsExactly("/v1/gates", "/v1/jobs/batch");
      assertThat(calls.get(0)).startsWith("GET /v1/events");
      gate.awaitOutput("lint  running");

      calls.clear();
      // At most the next long poll starts, and one more after an event that was still on its way.
      await().during(Duration.ofSeconds(3)).atMost(Duration.ofSeconds(30)).until(() -> calls.size() <= 3);
      api.post("/v1/jobs", "{\"queue\": \"ci\", \"delay_seconds\": 3600}").ok();
      complete(lint, "passed");
      // Well before the long poll would expire.
      await().atMost(Duration.ofSeconds(10)).untilAsserted(() -> assertThat(gate.out.toString()).contains("lint  passed"));
      // The warning about stalled queues may also have read the next check's job.
      assertThat(calls).filteredOn(call -> call.startsWith("GET /v1/jobs")).startsWith("GET /v1/jobs/" + lint.get("job_id").asText() + " ")
          .hasSizeBetween(1, 2).noneMatch(call -> call.startsWith("GET /v1/jobs?"));

      pass("unit", "pack");
      assertThat(gate.status()).isZero();
    }
  }

  @Test
  void a_waiting_gate_with_a_restricted_token_follows_every_queue_and_a_rerun() throws IOException {
    String token = database.aToken("team", new NamePatterns(List.of("ci", "slow")), Scope.ENQUEUE, Scope.READ);
    String admin = database.aToken("admin", Scope.values());
    api = database.serve().as(admin);
    server = api.base();
    Path tokenFile = Files.writeString(directory.resolve("token"), token);
    Gate gate = gate("checks: {last: {queue: slow}, unit: {queue: ci}}", "--token-file", tokenFile.toString());
    JsonNode unit = claim("unit");
    complete(unit, "failed");
    gate.awaitOutput("unit  failed");

    api.rerun(unit.get("job_id").asText()).ok();
    pass("unit");
    await().atMost(Duration.ofSeconds(15)).untilAsserted(() -> assertThat(gate.out.toString()).contains("unit  passed"));
    complete(api.post("/v1/jobs/claim", "{\"queues\": [\"slow\"], \"worker\": \"w\"}").ok().at("/jobs/0"), "passed");

    assertThat(gate.exit).succeedsWithin(Duration.ofSeconds(15)).isEqualTo(0);
  }

  @Test
  void a_gate_continues_after_a_restore_has_shortened_the_event_log() throws IOException {
    try (Gateway gateway = new Gateway(api)) {
      server = gateway.uri();
      Gate gate = gate("checks: {unit: {queue: ci}}");
      gate.awaitOutput("unit  queued");
      try (TestDatabase restored = database.restoredBackup()) {
        Stream.generate(api::aQueuedJob).limit(10).forEach(id -> api.cancel(id).ok());
        claim("unit");
        gate.awaitOutput("unit  running");
        Api lost = api;
        api = restored.serve();
        pass("unit");
        gateway.switchTo(api);
        lost.server().close();

        assertThat(gate.exit).succeedsWithin(Duration.ofSeconds(30)).isEqualTo(0);
      }
    }
  }

  @Test
  void a_gate_finishes_although_a_proxy_rejects_long_polls() throws IOException {
    try (Gateway gateway = new Gateway(api)) {
      gateway.answers(call -> call.contains("wait_seconds") && call.contains("/v1/events"), 504, "Gateway Timeout");
      server = gateway.uri();
      Gate gate = gate("checks: {unit: {queue: ci}}");
      gate.awaitOutput("unit  queued");
      pass("unit");

      assertThat(gate.exit).succeedsWithin(Duration.ofSeconds(30)).isEqualTo(0);
    }
  }

  private record Gate(StringWriter out, StringWriter err, CompletableFuture<Integer> exit) {
    int status() {
      return exit.orTimeout(3, TimeUnit.MINUTES).join();
    }

    void awaitOutput(String text) {
      await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> assertThat(out.toString()).contains(text));
    }
  }

  private Gate gate(String checks, String... options) throws IOException {
    Path file = Files.writeString(Files.createTempFile(directory, "checks", ".yaml"), checks);
    String[] arguments = Stream.concat(Stream.of("gate", file.toString(), "--commit", commit, "--server", server.toString()), Stream.of(options))
        .toArray(String[]::new);
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    CommandLine command = new CommandLine(Agwp.class).setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true));
    return new Gate(out, err, CompletableFuture.supplyAsync(() -> command.execute(arguments), task -> new Thread(task).start()));
  }

  /** Asserts that the named check is the only claimable one. */
  private JsonNode claim(String name) {
    JsonNode jobs = api.post("/v1/jobs/claim", "{\"queues\": [\"ci\"], \"worker\": \"w\", \"max_jobs\": 5, \"wait_seconds\": 30}").ok().get("jobs");
    assertThat(jobs.findValuesAsText("name")).containsExactly(name);
    return jobs.get(0);
  }

  private void pass(String... names) {
    Stream.of(names).forEach(name -> complete(claim(name), "passed"));
  }

  private void complete(JsonNode job, String outcome) {
    call(job, "complete", "\"outcome\": \"" + outcome + "\"");
  }

  private void call(JsonNode job, String operation, String fields) {
    api.post("/v1/jobs/" + job.get("job_id").asText() + "/" + operation,
        "{\"worker\": \"w\", \"fencing_token\": " + job.get("attempts") + ", " + fields + "}")
        .ok();
  }

  private static String matrices(int builds, int tests, String buildSuffix) {
    return """
        defaults: {queue: ci, checkout: [no-submodules, no-lfs]}
        checks:
          build%s: {run: make, matrix: {N: %s}}
          test: {run: make test, after: [build%s], matrix: {N: %s}}
        """.formatted(buildSuffix, IntStream.range(0, builds).boxed().toList(), buildSuffix, IntStream.range(0, tests).boxed().toList());
  }

  private List<JsonNode> jobs() {
    return api.get("/v1/jobs?page_size=1000").ok().get("jobs").valueStream().toList();
  }

  private static String xpath(Path file, String expression) throws XPathExpressionException {
    return XPathFactory.newInstance().newXPath().evaluate(expression, new InputSource(file.toUri().toString()));
  }
}
