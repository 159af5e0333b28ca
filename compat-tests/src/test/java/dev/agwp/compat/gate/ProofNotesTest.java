package dev.agwp.compat.gate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.testing.CiTier;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The notes of a payload check, which passes while the file {@code healthy} exists. */
@CiTier
@Timeout(300)
@EnabledOnOs(OS.LINUX)
final class ProofNotesTest {
  private final GateSite site;

  ProofNotesTest(@TempDir Path directory) throws IOException {
    site = new GateSite(directory);
    site.startServer();
    site.commit("checks: {scan: {queue: checks, payload: {}}}");
    site.shell("git clone -q --bare . ../origin.git && git remote add origin \"$PWD/../origin.git\" && git fetch -q && touch ../healthy");
    site.worker("-- test -e " + directory.resolve("healthy"));
  }

  @AfterEach
  void stop() {
    site.close();
  }

  @Test
  void payload_check_lands_only_if_land_and_the_hook_allow_it() {
    site.shell("""
        openssl genpkey -algorithm ed25519 | openssl pkey -pubout > ../other.pub
        cp HOOKS/pre-receive ../origin.git/hooks
        git -C ../origin.git config agwp.branch main && git -C ../origin.git config agwp.key "$PWD/../other.pub"
        git checkout -qb change && git commit -q --allow-empty -m Next
        """.replace("HOOKS", Path.of("../server/gate/hooks").toAbsolutePath().toString()));

    assertThat(site.expect(2, "agwp land --onto main --key ../worker.pub")).contains("the check ran without a sandbox");
    site.shell("git -C ../origin.git config agwp.allowUnsandboxedCheck \"scan=$PWD/../worker.pub\"");
    assertThat(site.expect(0, "agwp land --onto main --key ../other.pub --allow-unsandboxed-check scan=../worker.pub")).contains("Landed on main");
  }

  @Test
  void history_is_read_in_batches_and_each_commit_is_judged_by_its_own_note() {
    String audit = "agwp verify --notes HEAD~40..HEAD --key ../worker.pub --allow-unsandboxed";
    site.shell("""
        for i in $(seq 40); do git commit -q --allow-empty -m "Change $i"; done
        agwp gate --commit HEAD~5 --notes
        for commit in HEAD~4 HEAD~20; do git notes --ref agwp copy HEAD~5 $commit; done
        git notes --ref agwp show HEAD~5 | sed -E 's/("sig":")......../\\1AAAAAAAA/' | git notes --ref agwp add -F - HEAD~3
        """);

    String report = site.expect(1, "GIT_TRACE=$PWD/../trace " + audit);

    assertThat(report).contains("proven    Change 35", "Change 34 (no statements)", "no proof for 39 of 40 commits")
        .containsPattern("Change 20 .*scan: commit is").containsPattern("Change 36 .*scan: commit is")
        .containsPattern("Change 37 .*no valid signature");
    assertThat(site.shell("grep 'built-in: git' ../trace").lines()).hasSizeLessThan(15);

    site.shell("rm -f .git/objects/$(git notes --ref agwp list HEAD~3 | sed 's|..|&/|')");
    assertThat(site.expect(2, audit)).contains("Cannot read the note of");
  }

  @Test
  void timeout_ends_a_stalled_push_and_a_later_failure_overrides_the_pass() {
    String verify = "agwp verify --notes HEAD --key ../worker.pub --allow-unsandboxed";
    site.shell("git config remote.origin.receivepack 'sleep 100; git-receive-pack' && agwp gate");

    assertThat(site.expect(2, "timeout -s KILL 60 agwp gate --timeout 5s --push-notes origin")).contains("Timed out after 5s");
    site.expect(0, verify);

    site.shell("rm ../healthy && agwp jobs rerun \"$(agwp jobs list --json | grep -o '\"job_id\":\"[^\"]*' | head -n 1 | cut -d '\"' -f 4)\"");
    site.expect(1, "agwp gate --notes");
    assertThat(site.expect(1, verify)).contains("a newer run failed");
  }
}
