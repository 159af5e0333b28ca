package dev.agwp.compat.gate;

import static org.assertj.core.api.Assertions.assertThat;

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

/** {@code run} checks on a team's server, from the checks file to {@code agwp verify}. */
@CiTier
@Timeout(300)
@EnabledOnOs(OS.LINUX)
final class RunChecksTest {
  private static final String GATE = "agwp gate --timeout 2m --attestations ../out";
  private static final String VERIFY = "agwp verify ../out --key ../worker.pub";

  private final GateSite site;

  RunChecksTest(@TempDir Path directory) throws IOException {
    Command.installed("bwrap", "bubblewrap");
    site = new GateSite(directory);
    site.startServer();
  }

  @AfterEach
  void stop() {
    site.close();
  }

  @Test
  void any_exit_status_or_signal_fails_a_check_without_another_attempt() throws IOException {
    site.commit("""
        checks:
          first-line: {run: "false\\ntrue"}
          pipe: {run: false | true, env: {BASH: /bin/true}}
          crash: {run: kill -SEGV $$}
          retried: {run: 'test ! -e left; touch left; exit 2', retries: 1}
          text:
            matrix: {VERSION: [3.10]}
            env: {MODE: 0755, NAME: é}
            run: '[ "$VERSION $MODE $NAME $CI $(cat)" = "3.10 0755 é true " ] && [ -z "$(trap -p INT)" ]'
        """);
    site.worker("--run-checks --concurrency 4");

    String gate = site.expect(1, GATE);

    assertThat(gate).contains("Failed: first-line, pipe, crash, retried.", "exit status 139", "It ran without network access", "try 1 failed")
        .containsPattern("text:3.10 +passed").containsPattern("retried +failed .* exit status 2").doesNotContain("attempt 2");
  }

  @Test
  void verify_rejects_a_generic_worker_and_by_default_an_unsandboxed_one() throws IOException {
    site.commit("checks: {unit: {retries: 1, run: 'test -e \"$MARKER\" || ! touch \"$MARKER\"'}}");
    Process generic = site.worker("-- true");

    assertThat(site.expect(2, GATE)).contains("the worker did not have --run-checks");
    assertThat(site.expect(2, "agwp gate")).contains("No matching statement: unit.", summaryOnServer());
    assertThat(site.shell("agwp gates show HEAD")).containsPattern("decision +undecided").contains("the worker did not have --run-checks");
    assertThat(site.expect(1, VERIFY + " --allow-unsandboxed")).contains("the worker did not have --run-checks");

    GateSite.stop(generic);
    site.worker("--run-checks --sandbox none --env MARKER=$HOME/marker");

    assertThat(site.expect(0, GATE + " --rerun-failed")).contains("Flaky: unit.", summaryOnServer());
    assertThat(site.expect(1, VERIFY)).contains("the check ran without a sandbox");
    assertThat(site.expect(0, VERIFY + " --allow-unsandboxed")).contains("unsandboxed, flaky: passed on try 2");
  }

  @Test
  void the_checks_come_from_the_commit_or_from_a_protected_branch() throws IOException {
    site.commit("checks: {unit: {run: test -e fixed}}");
    // The weakened checks are also in a file that is named like the protected branch's.
    site.shell("git checkout -q -b change && echo 'checks: {unit: {run: exit 0}}' > main:checks.yaml");
    site.commit("checks: {unit: {run: exit 0}}");
    site.shell("echo 'not: checks' > checks.yaml");
    site.worker("--run-checks");

    assertThat(site.expect(0, GATE + " HEAD:checks.yaml")).contains("The work tree has uncommitted changes");
    assertThat(site.expect(1, VERIFY)).contains("Checks: refs/heads/main:checks.yaml").endsWith(": unit\n");
    assertThat(site.expect(1, VERIFY + " --checks main:checks.yaml")).contains("Checks: main:checks.yaml", "differs from the commit's own");
    assertThat(site.expect(1, "agwp gate main:checks.yaml")).contains("differs from the commit's own", "Failed: unit.");
    assertThat(site.expect(2, "git tag main HEAD; " + VERIFY + " --checks main:checks.yaml")).contains("main is ambiguous");
    assertThat(site.expect(2, "git tag -d main; git branch -q -D main; agwp gate main:checks.yaml")).contains("Fetch the revision first");
  }

  @Test
  void an_unpushed_commit_and_a_worker_of_another_repository_are_explained() throws IOException {
    site.shell("git init -q --bare ../origin.git && git init -q --bare ../other.git && git remote add origin ../origin.git");
    site.shell("git commit -q --allow-empty -m First && git push -q origin main");
    site.commit("checks: {lint: {run: exit 0}, unit: {run: exit 0, after: [lint]}}");
    Process other = site.worker("--run-checks --checkout ../other.git");

    assertThat(site.expect(2, GATE)).contains("push it first");
    assertThat(site.expect(2, "git push -q origin main; " + GATE)).contains("a worker of another repository polls the queue", "other.git")
        .doesNotContain("push it first");

    GateSite.stop(other);
    site.worker("--run-checks --checkout ../origin.git");
    assertThat(site.expect(0, GATE)).contains("2 checks passed.").doesNotContain("Flaky");
  }

  @Test
  void the_worker_fetches_history_submodules_and_lfs_files_on_request() throws IOException {
    Command.installed("git-lfs", "git-lfs");
    site.shell("""
        git config --global protocol.file.allow always
        git init -q ../library && echo code > ../library/file && git -C ../library add . && git -C ../library commit -qm Library
        git commit -q --allow-empty -m First && git tag v1
        git submodule -q add "$PWD/../library" library
        git lfs install --local && git lfs track '*.bin' && echo weights > model.bin
        """);
    site.commit("""
        checks:
          plain: {checkout: [no-submodules, no-lfs], run: '! git describe --tags && test ! -e library/file && grep -q git-lfs model.bin'}
          full:
            checkout: [history, submodules, lfs]
            run: |
              git describe --tags | grep ^v1-1-
              grep code library/file
              grep weights model.bin
              git diff --exit-code
        """);
    site.worker("--run-checks --checkout file://$PWD");

    assertThat(site.expect(2, "echo 'checks: {plain: {run: exit 0}}' > ../undecided.yaml; " + GATE + " ../undecided.yaml"))
        .contains("check plain would not see the submodule library");
    assertThat(site.expect(0, GATE)).contains("2 checks passed").doesNotContain("plain: ", "full: ");
  }

  @Test
  void a_secret_that_the_worker_does_not_offer_is_no_decision() throws IOException {
    site.commit("checks: {deploy: {run: exit 0, secrets: [DEPLOY_KEY]}}");
    site.environment.put("DEPLOY_KEY", "set, but not offered");
    site.worker("--run-checks");

    assertThat(site.expect(2, GATE)).contains("start it with --secret DEPLOY_KEY");
  }

  private String summaryOnServer() throws IOException {
    return new ObjectMapper().readTree(site.shell("agwp gates show HEAD --json")).get("summary").asText();
  }
}
