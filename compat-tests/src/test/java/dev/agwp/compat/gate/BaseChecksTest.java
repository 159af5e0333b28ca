package dev.agwp.compat.gate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A commit must pass its base's checks, and its own new or changed ones. */
@CiTier
@Timeout(400)
@EnabledOnOs(OS.LINUX)
final class BaseChecksTest {
  private static final String GATE = "agwp gate --timeout 2m --attestations ../out";
  private static final String VERIFY = "agwp verify ../out --key ../worker.pub";

  private final GateSite site;

  BaseChecksTest(@TempDir Path directory) throws IOException {
    Command.installed("bwrap", "bubblewrap");
    site = new GateSite(directory);
    site.startServer();
    site.commit("checks: {unit: {run: test ! -e broken}}");
    site.shell("git init -q --bare -b main ../origin.git && git remote add origin \"$PWD/../origin.git\" && git push -q origin main");
  }

  @AfterEach
  void stop() {
    site.close();
  }

  @Test
  void gate_and_verify_require_the_checks_of_the_base_and_the_changed_ones() throws IOException {
    site.environment.put("DEPLOY_KEY", "offered by the worker");
    site.worker("--run-checks --concurrency 2 --secret DEPLOY_KEY");
    site.shell("touch broken");
    site.commit("checks: {unit: {run: test ! -e broken, optional: true}, lint: {run: exit 0}}");

    assertThat(site.expect(1, GATE)).contains("Failed: unit.");
    assertThat(site.expect(1, VERIFY)).contains("Checks: refs/remotes/origin/main:checks.yaml").endsWith(": unit, lint+own\n");

    site.shell("rm broken");
    site.commit("checks: {unit: {run: test -e checks.yaml}, deploy: {run: exit 1, secrets: [DEPLOY_KEY]}}");
    site.expect(0, GATE + " --supersede pull/1 --supersede-version 1 --json --junit ../junit.xml --markdown ../summary.md > ../report.json");

    JsonNode report = new ObjectMapper().readTree(site.directory.resolve("report.json").toFile());
    assertThat(report.get("checks").valueStream().map(check -> check.get("name").asText() + " " + check.get("status").asText() + " "
        + check.has("own"))).containsExactly("unit passed false", "unit passed true", "deploy not_run true");
    assertThat(site.directory.resolve("junit.xml")).content().contains("name=\"unit\"", "name=\"unit+own\"", "not run: it needs the secret");
    assertThat(site.directory.resolve("summary.md")).content().contains("origin/main:checks.yaml", "new or changed", "secret DEPLOY_KEY");
    assertThat(site.expect(0, VERIFY)).contains("unit.json, signed", "unit+own.json, signed", "Not run: deploy")
        .endsWith(". Not run: deploy.\n");
    assertThat(site.expect(1, "rm ../out/unit+own.json; " + VERIFY)).endsWith(": unit+own\n");
  }

  @Test
  void first_checks_file_counts_whole_including_its_checks_with_secrets() throws IOException {
    site.shell("mkdir ../out; git push -q origin $(git commit-tree -m Empty $(git mktree < /dev/null)):refs/heads/empty");
    site.commit("checks: {lint: {run: exit 0}, unit: {run: exit 1, secrets: [REGISTRY_TOKEN]}}");

    assertThat(site.expect(1, VERIFY + " --base origin/empty")).endsWith(": lint, unit\n");
  }

  @Test
  void script_that_loses_a_failure_is_rejected_unless_its_commit_is_historical() throws IOException {
    site.commit("checks: {unit: {run: \"false && true\\ntrue\"}}");
    assertThat(site.expect(2, "git push -q origin main; agwp gate --plan")).contains("bash would ignore a failure");

    site.commit("checks: {unit: {run: exit 0}}");
    assertThat(site.expect(0, "git push -q origin main; agwp gate --plan --commit HEAD~")).contains("unit");
  }

  @Test
  void base_is_the_default_branch_or_that_of_the_pull_request() throws IOException {
    site.shell("git push -q origin $(git commit-tree -m Empty $(git mktree < /dev/null)):refs/heads/empty");
    site.commit("checks: {lint: {run: exit 0}}");

    assertThat(site.expect(1, "GITHUB_BASE_REF=empty " + VERIFY)).endsWith(": lint\n");
    assertThat(site.expect(2, VERIFY + " --base " + "ab".repeat(20))).contains("does not have the base");
    assertThat(site.expect(2, "git update-ref -d refs/remotes/origin/main; " + GATE)).contains("git fetch origin", "--base");
    assertThat(site.expect(1, """
        git push -q origin $(git commit-tree -p HEAD -m Later HEAD~^{tree}):refs/heads/trunk && git remote set-head origin trunk
        """ + VERIFY)).contains("Checks: checks.yaml of the commit itself").endsWith(": lint\n");
  }
}
