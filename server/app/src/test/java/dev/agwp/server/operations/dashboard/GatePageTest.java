package dev.agwp.server.operations.dashboard;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.agwp.cli.Agwp;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.gate.resource.GateCalls;
import dev.agwp.server.job.artifact.ArtifactCalls;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.Signer;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The gate page for jobs that {@code agwp gate} has enqueued. */
@CiTier
final class GatePageTest {
  private static final String CHECKS = """
      checks:
        lint: {queue: ci}
        unit: {queue: ci, after: [lint]}
        pack: {queue: release, after: [unit]}
      """;

  @TempDir
  private Path directory;
  private final StringWriter output = new StringWriter();

  private static Browser browser;
  private final TestDatabase database = TestDatabase.sqlite();
  private final Api api = database.serve();

  @BeforeAll
  static void openBrowser() {
    browser = Browser.open();
  }

  @AfterEach
  void stopServer() {
    browser.script("location = 'about:blank'");
    database.close();
  }

  @AfterAll
  static void closeBrowser() {
    if (browser != null) {
      browser.close();
    }
  }

  @Test
  void printed_link_follows_the_run_and_its_rerun_button_changes_the_decision() throws IOException {
    CompletableFuture<Integer> gate = gate();
    browser.open(link());
    assertThat(browser.text()).contains("Checks are still running", "0 of 3 checks passed.");

    complete("failed");
    assertThat(gate.join()).isOne();
    browser.awaitText("Failed: lint. Skipped: unit, pack.");
    await().until(() -> api.get("/v1/jobs?state=cancelled").ok().get("jobs").size() == 2);
    browser.open(link().resolve("/ui#/gates/" + "ab".repeat(20)));
    assertThat(browser.agree("Rerun failed checks")).endsWith("Reran 1 check.");
    List.of("passed", "passed", "passed").forEach(this::complete);

    browser.awaitText("This commit may ship");
    assertThat(gate().join()).isZero();
    assertThat(api.get("/v1/jobs").ok().get("jobs")).hasSize(4);
  }

  @Test
  void a_run_with_a_hidden_check_is_not_shown() throws IOException {
    CompletableFuture<Integer> gate = gate();
    List.of("passed", "passed", "failed").forEach(this::complete);
    assertThat(gate.join()).isOne();
    String token = database.aToken("team", new NamePatterns(List.of("ci")), Scope.READ);

    browser.open(database.serve().base().resolve("/ui#" + link().getFragment()));
    browser.enter("token", token);

    assertThat(browser.text()).contains("one of its checks is outside your queues").doesNotContain("may ship");
  }

  @Test
  void rerun_skips_a_check_that_was_rerun_while_the_dialog_was_open() throws IOException {
    CompletableFuture<Integer> gate = gate();
    List.of("passed", "passed", "failed").forEach(this::complete);
    assertThat(gate.join()).isOne();
    browser.open(link());
    browser.ask("Rerun failed checks");

    api.rerun(api.get("/v1/jobs?outcome=failed").ok().at("/jobs/0/job_id").asText()).ok();
    complete("passed");
    browser.answer("Rerun failed checks");

    assertThat(browser.told()).isEqualTo("Reran 0 checks.");
    browser.awaitText("This commit may ship");
  }

  @Test
  void suggested_workers_run_the_kind_of_check_that_waits() throws IOException {
    CompletableFuture<Integer> gate =
        gate("checks: {lint: {queue: release}, unit: {queue: ci, run: make test, after: [lint], checkout: [no-submodules, no-lfs]}}");
    browser.open(link());
    String runChecks = "ag-worker --queue ci --checkout REPOSITORY --key worker.pem --run-checks";
    assertThat(browser.text()).contains("ag-worker --queue release --checkout REPOSITORY --key worker.pem -- ./check.sh");
    assertThat(browser.page("workers")).contains(runChecks);
    assertThat(browser.page("queues/ci")).contains(runChecks);

    complete("passed");
    String job = "jobs/" + api.get("/v1/jobs?queue=ci").ok().at("/jobs/0/job_id").asText();
    await().until(() -> !api.get("/v1/" + job).ok().has("waiting_for"));
    assertThat(browser.page(job)).contains(runChecks);
    complete("failed");
    gate.join();
  }

  @Test
  void a_copy_that_passes_in_a_debug_queue_changes_neither_the_page_nor_the_command() throws IOException {
    CompletableFuture<Integer> gate = gate();
    List.of("passed", "passed", "failed").forEach(this::complete);
    assertThat(gate.join()).isOne();
    ObjectNode failed = (ObjectNode) api.get("/v1/jobs?outcome=failed").ok().at("/jobs/0");

    api.post("/v1/jobs", failed.retain("name", "subject", "labels", "payload").put("queue", "debug").toString()).ok();
    new GateCalls(api, 0).complete("debug", "passed", "");

    browser.open(link());
    assertThat(browser.text()).contains("This commit must not ship", "Failed: pack.");
    assertThat(gate().join()).isOne();
  }

  @Test
  void shows_reused_optional_and_flaky_checks_and_failed_tests() throws IOException {
    Signer signer = Signer.ed25519().addedFor("local", database);
    Api signing = database.serve();
    GateCalls earlier = new GateCalls(signing, 1).create("{name: lint, queue: ci, payload: " + GateCalls.RUN + "}");
    GateCalls gate = new GateCalls(signing, 2);
    gate.tryCreate(GateCalls.reusing("lint", "ci", earlier.passRunCheck("lint", "ci", signer))
        + ", {name: build, queue: ci}, {name: docs, queue: ci, optional: true}, {name: unit, queue: ci, after: [build]}, "
        + "{name: pack, queue: ci, after: [unit, lint]}", "repository: shop, branch: main, subject_line: \"Apply the discount\"").ok();
    signing.rerun(gate.enqueue("build", "ci", "").complete("ci", "failed", "")).ok();
    gate.complete("ci", "passed", "");
    gate.enqueue("unit", "ci", "")
        .complete("ci", "failed", "result: {tests: {total: 297, failed: 2, failures: [{name: test_total, message: \"<b>expected</b> 107.10\"}]}}");

    browser.open(signing.base().resolve("/ui#/gates"));
    browser.enter("text", "DISCOUNT");
    browser.click(gate.commit().substring(0, 12));

    assertThat(browser.text()).contains("Apply the discount", "shop · main", "2 of 5 checks passed, 1 reused.", "Failed tests of unit",
        "2 of 297 tests failed", "test_total", "<b>expected</b> 107.10", "1 more");
    assertThat(browser.text("[aria-label=Timeline]")).containsSubsequence("lint", "Reused from " + earlier.commit().substring(0, 12), "build",
        "Flaky", "Failed earlier: failed", "docs", "Not started", "Optional", "pack", "Skipped");
    assertThat(browser.text(".graph")).contains("Passed · reused", "Passed · flaky", "Not started · optional");
    browser.checkLooks("gate-details");

    browser.click(earlier.commit().substring(0, 12));
    assertThat(browser.text("h1")).isEqualTo("Commit " + earlier.commit().substring(0, 12));
    assertThat(browser.text()).contains("This commit may ship", "1 of 1 check passed.");
  }

  @Test
  void each_failure_shows_its_tests_or_the_end_of_its_output_once_without_colour_codes() throws IOException {
    GateCalls gate = new GateCalls(api, 1)
        .create("{name: docs, queue: ci, optional: true}, {name: lint, queue: ci}, {name: unit, queue: ci}, {name: scan, queue: ci}");
    gate.enqueue("docs", "ci", "").complete("ci", "failed", "summary: \"broken link\"");
    String lint = gate.enqueue("lint", "ci", "").claim("ci");
    String text = "first line\n" + "\033[32mok\033[0m\n".repeat(40) + "\033[31munused import\033[0m";
    String data = Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    api.call("log", lint, "w", "\"fencing_token\": 1, \"offset\": 0", "\"data\": \"" + data + "\"").ok();
    api.post("/v1/jobs/" + lint + "/complete", "{\"worker\": \"w\", \"outcome\": \"failed\", \"summary\": " + new TextNode(text) + "}").ok();
    gate.enqueue("unit", "ci", "").complete("ci", "failed", "summary: \"test_total: wrong sum\", "
        + "result: {tests: {total: 121, failed: 1, failures: [{name: test_total, message: \"\\u001b[31mwrong sum\"}]}}");
    api.call("fail", gate.enqueue("scan", "ci", "max_attempts: 1").claim("ci"), "w", "\"reason\": \"crashed\"",
        "\"message\": \"\\u001b[31mout of memory\"").ok();

    browser.open(api.base().resolve("/ui#/gates/" + gate.commit()));

    assertThat(browser.text())
        .containsSubsequence("lint failed", "unused import", "Failed tests of unit", "wrong sum", "scan is dead", "out of memory", "docs failed",
            "Optional", "broken link")
        .containsOnlyOnce("unused import").containsOnlyOnce("wrong sum").containsOnlyOnce("out of memory")
        .doesNotContain("first line", "[31m", "[32m", "Download log");
    browser.checkLooks("gate-failures");
    browser.click("Show log");
    browser.awaitText("42 lines");
    browser.click("Hide log");
    assertThat(browser.text()).doesNotContain("Download log");
  }

  @Test
  void lists_and_downloads_the_artifacts_of_the_checks() throws IOException {
    GateCalls gate = new GateCalls(api, 1).create("{name: build, queue: ci}");
    String job = gate.enqueue("build", "ci", "").claim("ci");
    IntStream.range(10, 22).forEach(i -> new ArtifactCalls(api, job, 1).upload("dist/part-" + i, ("content " + i).getBytes(UTF_8)));
    api.call("complete", job, "w").ok();

    browser.open(api.base().resolve("/ui#/gates/" + gate.commit()));

    assertThat(browser.text("[aria-label=Artifacts]")).contains("build", "dist/part-19", "2 more files").doesNotContain("part-20");
    assertThat(browser.download("Download", directory.resolve("part-10"))).asString(UTF_8).isEqualTo("content 10");
    browser.checkLooks("gate-artifacts");
  }

  @Test
  void a_shortened_commit_opens_its_gate_or_lists_the_matches() throws IOException {
    new GateCalls(api, 1).tryCreate("{name: unit, queue: ci}", "subject_line: \"First\"").ok();
    new GateCalls(api, 2).tryCreate("{name: unit, queue: ci}", "subject_line: \"Second\"").ok();
    database.change("update gate set commit_id = 'abcd' || case subject_line when 'First' then '1' else '2' end || substr(commit_id, 6)");

    browser.open(api.base().resolve("/ui#/gates/ABCD1"));
    assertThat(browser.text("h1")).isEqualTo("First");
    assertThat(browser.page("gates/abcd")).contains("Several commits start with abcd", "First", "Second");
    browser.checkLooks("gate-ambiguous");
    assertThat(browser.page("gates/abcd3")).contains("No gate has a commit that starts with \"abcd3\".");
    assertThat(browser.page("gates/main")).contains("\"main\" is not a commit ID.");
    assertThat(browser.page("gates?commit=abc")).contains("\"abc\" is not a commit ID.");
    browser.page("gates");
    browser.enter("commit", " ABCD2 ");
    assertThat(browser.text()).contains("Second").doesNotContain("First");
  }

  @Test
  void the_context_of_a_gate_filters_the_list_and_an_empty_result_names_the_filters() throws IOException {
    new GateCalls(api, 1).tryCreate("{name: unit, queue: ci}", "repository: shop, branch: main, author: \"Ada\", subject_line: \"First\"").ok();
    new GateCalls(api, 2).tryCreate("{name: unit, queue: ci}", "repository: shop, branch: tax, author: \"Bob\", subject_line: \"Second\"").ok();
    new GateCalls(api, 3).tryCreate("{name: unit, queue: ci}", "repository: bank, branch: tax, author: \"Ada\", subject_line: \"Third\"").ok();
    browser.open(api.base().resolve("/ui#/gates"));

    browser.click("Ada");
    assertThat(browser.text()).contains("First", "Third").doesNotContain("Second");
    browser.click("shop");
    assertThat(browser.text()).contains("First").doesNotContain("Second", "Third");
    browser.checkLooks("gates-filtered");
    browser.enter("branch", "tax");
    assertThat(browser.text()).contains("No gate has the repository \"shop\" and the branch \"tax\" and the author \"Ada\".");
    browser.click("Clear filters");
    browser.click("tax");
    assertThat(browser.text()).contains("Third").doesNotContain("First", "Second");
  }

  private CompletableFuture<Integer> gate() throws IOException {
    return gate(CHECKS);
  }

  private CompletableFuture<Integer> gate(String checks) throws IOException {
    Path file = Files.writeString(directory.resolve("checks.yaml"), checks);
    CommandLine agwp = new CommandLine(Agwp.class).setOut(new PrintWriter(output, true));
    return CompletableFuture.supplyAsync(() -> agwp.execute("gate", file.toString(), "--commit", "ab".repeat(20), "--server", api.base().toString()),
        task -> new Thread(task).start());
  }

  private URI link() {
    return await().until(() -> Pattern.compile("Dashboard: (\\S+)\\s").matcher(output.toString()).results().findFirst(), found -> found.isPresent())
        .map(match -> URI.create(match.group(1))).orElseThrow();
  }

  private void complete(String outcome) {
    String job =
        api.post("/v1/jobs/claim", "{\"queues\": [\"ci\", \"release\"], \"worker\": \"w\", " + Api.SOON + "}").ok().at("/jobs/0/job_id").asText();
    api.post("/v1/jobs/" + job + "/complete", "{\"worker\": \"w\", \"outcome\": \"" + outcome + "\"}").ok();
  }
}
