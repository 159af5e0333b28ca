package dev.agwp.compat.gate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.agwp.testing.Command;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Reuse by {@code inputs} in a repository with two packages. */
@Thorough
@Timeout(400)
@EnabledOnOs(OS.LINUX)
final class ReuseTest {
  private static final String VERIFY = "agwp verify ../out --key ../worker.pub";
  private static final String CHECKS = """
      checks:
        web:
          inputs: [web]
          run: |
            [ "$(ls | xargs) ${AGWP_COMMIT-none}" = "smoke.sh web none" ]
            [ "$(cat web/page)" = ok ]
        build: {inputs: [api], run: mkdir dist && cp api/main dist, artifacts: [dist]}
        smoke: {inputs: [smoke.sh], after: [build], run: bash smoke.sh}
      """;

  private final GateSite site;

  ReuseTest(@TempDir Path directory) throws IOException {
    Command.installed("bwrap", "bubblewrap");
    site = new GateSite(directory);
    // An ordinary checkout would end the page with CRLF, because of a setting that is not among the inputs.
    site.shell("""
        mkdir web api && echo ok > web/page && echo 'echo v1' > api/main && chmod +x api/main && echo notes > api/notes
        echo dist/main > smoke.sh && git config --global core.autocrlf true && git config core.autocrlf false
        """);
    site.commit(CHECKS);
  }

  @AfterEach
  void stop() {
    site.close();
  }

  @Test
  void only_the_checks_whose_inputs_changed_run_again_and_verify_accepts_the_others() throws IOException {
    site.startServer();
    site.worker("--run-checks --concurrency 2");
    assertThat(ran("")).containsExactly("web", "build", "smoke");
    site.shell("cp -r ../out ../first");

    change("echo more > web/other");
    assertThat(site.shell("agwp gate --plan")).containsPattern("web +run +no signed pass").containsPattern("smoke +reuse");
    assertThat(site.shell("agwp jobs list --json").lines()).hasSize(3);
    assertThat(ran("")).containsExactly("web");
    assertThat(site.expect(0, VERIFY)).contains("reused from " + site.shell("git rev-parse --short=12 HEAD~"));
    assertThat(site.shell("agwp gates show HEAD")).containsPattern("branch +main").containsPattern("subject +Change")
        .containsPattern("smoke +passed .* reused from " + site.shell("git rev-parse --short=12 HEAD~")).endsWith("3 checks passed, 2 reused.");
    assertThat(site.expect(1, VERIFY.replace("out", "first"))).contains("and the inputs differ", "NOT VERIFIED").endsWith(": web\n");

    site.shell("git checkout -q -b base HEAD~ && mkdir docs && touch docs/README && git add . && git commit -qm Base && git rebase -q base main");
    assertThat(ran("")).isEmpty();
    site.expect(0, VERIFY);
    assertThat(site.expect(1, VERIFY + " --reuse-within 1s")).contains("the reused result is older than 1s");

    // The same artifact from other inputs, and then another artifact.
    change("git mv api/notes api/renamed");
    assertThat(ran("")).containsExactly("build");
    change("chmod +x api/renamed");
    assertThat(ran("")).containsExactly("build");
    change("echo 'echo v2' > api/main");
    assertThat(ran("")).containsExactly("build", "smoke");
    assertThat(site.shell("agwp gates show HEAD")).endsWith("3 checks passed, 1 reused.");
    assertThat(site.expect(0, VERIFY + " --artifact api/main")).contains("is the artifact dist/main of check build");
    site.expect(1, VERIFY + " --artifact web/page");
    assertThat(site.expect(1, "cp ../first/smoke.json ../out; " + VERIFY)).contains("did not receive the artifacts of the build that passed");

    change("sed -i 's/bash smoke/bash -u smoke/' checks.yaml");
    assertThat(ran("")).containsExactly("smoke");
    assertThat(ran("--no-reuse")).containsExactly("web", "build", "smoke");
    assertThat(site.shell("agwp gates show HEAD")).endsWith("3 checks passed.");
  }

  @Test
  void a_consumer_runs_again_only_if_its_reused_producer_has_a_newer_result() throws IOException {
    site.startServer();
    site.worker("--run-checks");
    site.commit("checks: {build: {inputs: [api], run: echo $AGWP_JOB_ID > id, artifacts: id}, smoke: {after: [build], run: test -s id}}");
    site.expect(0, "agwp gate");
    change("true");
    assertThat(ran("")).containsExactly("smoke");

    assertThat(site.expect(0, "agwp gate --rerun-failed")).contains("Found a finished run").doesNotContain("Rerunning");

    site.expect(0, "agwp gate --commit HEAD~ --no-reuse");
    assertThat(site.expect(0, "agwp gate")).contains("Rerunning smoke.", "2 checks passed, 1 reused.");
  }

  @Test
  void no_failed_expired_forged_or_revoked_result_is_reused() throws IOException {
    site.startServer();
    site.commit("checks: {web: {inputs: [web], run: test $MODE = good}}");
    Process failing = site.worker("--run-checks --env MODE=bad");
    site.expect(1, "agwp gate");
    GateSite.stop(failing);

    Process forger = site.worker("--run-checks --env MODE=good --key $(openssl genpkey -algorithm ed25519 -out ../other.pem; echo ../other.pem)");
    change("true");
    assertThat(ran("")).containsExactly("web");
    GateSite.stop(forger);

    site.worker("--run-checks --env MODE=good");
    change("true");
    assertThat(ran("")).containsExactly("web");
    change("sleep 1");
    assertThat(site.shell("agwp gate --plan")).containsPattern("web +reuse");
    assertThat(site.shell("agwp gate --plan --reuse-within 1s")).containsPattern("web +run");
    site.shell("cd ..; agwp-server key revoke sha256:$(openssl pkey -pubin -in worker.pub -outform DER | sha256sum | cut -c -64)");
    assertThat(site.shell("agwp gate --plan")).containsPattern("web +run");
  }

  @Test
  void a_local_gate_reuses_its_own_results_and_rejects_an_input_without_files() throws IOException {
    assertThat(ran("--local --sandbox bubblewrap")).containsExactly("web", "build", "smoke");
    site.shell("echo more > web/other");
    assertThat(ran("--local --sandbox bubblewrap --dirty")).containsExactly("web");
    assertThat(site.shell("agwp gate --local --sandbox bubblewrap --plan --worker-option=--env=MODE=other"))
        .containsPattern("build +run .*other worker options");

    site.commit(CHECKS.replace("[api]", "[api, lib]"));
    assertThat(site.expect(2, "agwp gate --local")).contains("checks.yaml:7: no file of the commit matches the input lib");
  }

  @Test
  void inputs_hide_neither_a_stale_generated_file_nor_a_parent_directory_setting() throws IOException {
    site.startServer();
    site.worker("--run-checks --concurrency 2");
    site.shell("echo 'exit 1' > settings");
    site.commit("""
        checks:
          generated:
            inputs: [web]
            run: |
              echo new > web/page
              test -z "$(git status --porcelain)"
          configured: {inputs: [api], run: "if [ -f settings ]; then sh settings; fi"}
        """);
    assertThat(site.expect(1, "agwp gate --timeout 2m")).contains("Failed: generated, configured.");

    change("echo new > web/page; echo 'exit 0' > settings");
    assertThat(ran("")).containsExactly("generated", "configured");
  }

  private void change(String script) {
    site.shell(script + "; git add -A; git commit -q --allow-empty -m Change");
  }

  /** Runs a gate that must pass, and returns the checks that were not reused. */
  private List<String> ran(String options) throws IOException {
    site.shell("rm -rf ../out; agwp gate --timeout 2m --attestations ../out --json " + options + " > ../report.json");
    return new ObjectMapper().readTree(site.directory.resolve("report.json").toFile()).get("checks").valueStream()
        .filter(check -> !check.has("reused_from")).map(check -> check.get("name").asText()).toList();
  }
}
