package dev.agwp.compat.gate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.testing.Command;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** {@code agwp land}, proof in git notes, and the hooks, with a bare repository as the remote. */
@Thorough
@Timeout(600)
@EnabledOnOs(OS.LINUX)
final class LandTest {
  private static final String LAND = "agwp land --onto main --key ../worker.pub --timeout 8m ";
  private static final Path HOOKS = Path.of("../server/gate/hooks").toAbsolutePath();
  /** A commit with the file hold waits until the test creates the file go. */
  private static final String CHECKS = """
      checks:
        unit:
          run: |
            while [ -e hold ] && [ ! -e /control/go ]; do sleep 0.1; done
            [ ! -e left ] || [ ! -e right ]
      """;

  private final GateSite site;
  private final String start;

  LandTest(@TempDir Path directory) throws IOException {
    Command.installed("bwrap", "bubblewrap");
    site = new GateSite(directory);
    site.startServer();
    site.shell("echo original > shared");
    start = site.commit(CHECKS);
    site.shell("""
        git init -q --bare -b main ../origin.git && git -C ../origin.git config core.logAllRefUpdates true
        git remote add origin "$PWD/../origin.git" && git push -q origin main && mkdir ../control
        """);
    site.worker("--run-checks --concurrency 2 --checkout ../origin.git --mount ../control:/control");
  }

  @AfterEach
  void stop() {
    site.close();
  }

  @Test
  void of_ten_concurrent_changes_all_land_except_one_of_two_that_fail_together() throws IOException {
    List<String> files = List.of("left", "a", "b", "c", "d", "right", "e", "f", "g", "h");
    files.forEach(file -> branch(file, "touch " + file, "touch " + file + "2"));
    site.shell("echo staged > shared && git add shared && echo unstaged > shared");
    String state = "git for-each-ref refs/heads; cksum .git/index shared; git rev-parse HEAD";
    String before = site.shell(state);

    Map<String, Process> landers = new LinkedHashMap<>();
    for (String file : files) {
      landers.put(file, site.start(file, LAND + file + List.of("", " --rebase", " --squash").get(landers.size() % 3)));
    }
    List<String> landed = new ArrayList<>();
    for (String file : files) {
      int status = landers.get(file).onExit().join().exitValue();
      assertThat(status).as(site.output(file)).isIn(0, 1);
      if (status == 0) {
        landed.addAll(List.of(file, file + "2"));
      }
    }

    assertThat(landed).hasSize(18).containsAnyOf("left", "right").containsAll(List.of("a", "b", "c", "d", "e", "f", "g", "h"));
    assertThat(site.shell("git -C ../origin.git ls-tree --name-only main").lines()).containsAll(landed).hasSize(20);
    assertThat(site.shell(state)).isEqualTo(before);
    assertThat(site.shell("cat ../*.out")).contains("Waiting behind").doesNotContain("trying again");
    assertThat(site.shell("git -C ../origin.git for-each-ref --format='%(refname)'").lines()).containsExactly("refs/heads/main", "refs/notes/agwp");
    String audit = audit(0);
    List<String> tips = site.shell("git -C ../origin.git reflog --format=%h --abbrev=12 main").lines().toList();
    assertThat(tips).hasSize(10);
    tips.subList(0, 9).forEach(tip -> assertThat(audit).contains(tip + "  proven"));
    assertThat(audit).contains("  series  ").doesNotContain("UNPROVEN");
  }

  @Test
  void a_lander_that_is_paused_past_its_lease_overwrites_nothing() throws IOException {
    branch("slow", "touch hold");
    branch("quick", "touch quick");
    Process paused = site.start("slow", LAND + "slow --lease 2s");
    site.awaitOutput("slow", "unit  running");
    Command.signal("STOP", paused.toHandle());

    site.expect(0, LAND + "quick");
    site.shell("touch ../control/go");
    Command.signal("CONT", paused.toHandle());

    assertThat(paused.onExit().join().exitValue()).as(site.output("slow")).isZero();
    assertThat(site.output("slow")).contains("The lease on main was lost");
    assertThat(site.shell("git -C ../origin.git ls-tree --name-only main").lines()).contains("hold", "quick");
    audit(0);
  }

  @Test
  void a_direct_push_makes_the_lander_try_again_and_is_listed_by_the_audit() throws IOException {
    branch("slow", "touch hold", "touch more");
    branch("direct", "touch direct");
    Process lander = site.start("slow", LAND + "slow --rebase");
    site.awaitOutput("slow", "unit  running");

    site.shell("git push -q origin direct:main && touch ../control/go");

    assertThat(lander.onExit().join().exitValue()).as(site.output("slow")).isZero();
    assertThat(site.output("slow")).contains("main has moved");
    assertThat(audit(1)).contains("UNPROVEN  touch direct (no statements)", "series    touch hold", "no proof for 1 of 3 commits");
  }

  @Test
  void an_interrupt_cancels_the_gate_and_leaves_neither_lease_nor_ref() throws IOException {
    branch("slow", "touch hold");
    Process lander = site.start("slow", LAND + "slow");
    site.awaitOutput("slow", "unit  running");

    Command.signal("INT", lander.toHandle());

    assertThat(lander.onExit().join().exitValue()).isEqualTo(2);
    assertThat(site.shell("agwp jobs list --json")).contains("\"state\":\"cancelled\"");
    assertThat(site.shell("git ls-remote origin").lines()).hasSize(2);
    assertThat(site.shell("touch ../control/go; " + LAND + "slow")).doesNotContain("Waiting behind");
  }

  @Test
  void the_targets_checks_decide_and_a_conflict_names_its_files() throws IOException {
    branch("first", "echo first > shared");
    branch("second", "echo second > shared");
    branch("weakened", "touch left right && echo 'checks: {unit: {run: exit 0}}' > checks.yaml");
    branch("invalid", "echo 'checks: {}' > checks.yaml");
    branch("typo", "echo '  lint: {run: tset ! -e bad}' >> checks.yaml");
    branch("stricter", "echo '  lint: {run: test ! -e bad}' >> checks.yaml");

    assertThat(site.expect(2,
        LAND.replace("worker", "other").replace("agwp", "openssl genpkey -algorithm ed25519 | openssl pkey -pubout > ../other.pub; agwp")
            + "first"))
        .contains("no valid signature");
    site.expect(0, LAND + "first");
    assertThat(site.expect(0, LAND + "first")).contains("main already has the change");
    assertThat(site.expect(1, LAND + "second --json")).contains("\"result\":\"conflict\"", "\"conflicts\":[\"shared\"]");
    assertThat(site.expect(1, LAND + "weakened")).contains("Failed: unit.");
    assertThat(site.expect(1, LAND + "invalid")).contains("checks must be a mapping");
    assertThat(site.expect(1, LAND + "typo")).contains("Failed: lint.");
    site.expect(0, LAND + "stricter");
    assertThat(site.shell("git -C ../origin.git notes --ref agwp show main").lines()).hasSize(2);

    // Statements for a commit's own, weaker checks prove nothing.
    site.shell("git checkout -q origin/main && git checkout -q weakened checks.yaml && git commit -qm Weaken && git push -q origin HEAD:main");
    site.expect(0, "agwp gate --push-notes origin");
    assertThat(audit(1)).contains("lint: no statement", "no proof for 1 of 3 commits");
  }

  @Test
  void a_reverted_series_lands_again_and_a_copied_trailer_hides_no_direct_push() {
    branch("feature", "touch one", "touch two");
    site.expect(0, LAND + "feature --rebase");
    site.shell("git checkout -q origin/main && git tag series && git rm -q one two && git commit -qm Revert && git push -q origin HEAD:main");
    site.shell("git cherry-pick series && git push -q origin HEAD:main && agwp gate --push-notes origin");
    assertThat(audit(1)).contains("UNPROVEN  Revert");

    assertThat(site.expect(0, LAND + "feature --rebase")).contains("Landed on main");
    assertThat(site.shell("git -C ../origin.git ls-tree --name-only main").lines()).contains("one", "two");
    assertThat(site.expect(0, LAND + "feature --rebase")).contains("main already has the change");
  }

  @Test
  void a_rebase_signs_an_unsigned_commit_and_a_missing_input_fails_the_change() {
    Command.installed("ssh-keygen", "openssh-client");
    branch("inputs", "echo 'checks: {unit: {inputs: [shared], run: exit 0}}' > checks.yaml");
    site.shell("ssh-keygen -q -t ed25519 -N '' -f ../ssh && git config gpg.format ssh && git config user.signingKey $PWD/../ssh");

    site.expect(0, "git config commit.gpgSign true && " + LAND + "inputs --rebase");

    assertThat(site.shell("git -C ../origin.git cat-file commit main")).contains("gpgsig");
    site.shell("git checkout -q origin/main && git mv shared moved && sed -i s/shared/moved/ checks.yaml && git commit -qam Move");
    assertThat(site.expect(1, LAND)).contains("no file of the commit matches the input shared", "First land a checks file");
  }

  @Test
  void the_timeout_ends_a_push_that_hangs() {
    branch("change", "touch change");
    site.shell("git config remote.origin.receivepack 'sleep 300; git-receive-pack'");

    assertThat(site.expect(2, LAND.replace("8m", "5s") + "change")).contains("Timed out after 5s");

    assertThat(site.shell("git config --unset remote.origin.receivepack; " + LAND + "change")).doesNotContain("Waiting behind");
  }

  @Test
  void concurrent_writers_of_notes_lose_no_statement() throws IOException {
    List<Process> gates = new ArrayList<>();
    site.shell("git clone -q ../origin.git ../other");
    for (int i = 0; i < 4; i++) {
      Path checks =
          Files.writeString(site.directory.resolve(i + ".yaml"), "checks: {check" + i + ": {run: 'until [ -e /control/go ]; do sleep 0.1; done'}}");
      gates.add(site.start("gate" + i, "env -C " + (i % 2 == 0 ? "." : "../other") + " agwp gate --push-notes origin " + checks));
    }
    for (int i = 0; i < 4; i++) {
      site.awaitOutput("gate" + i, "Enqueued");
    }
    site.shell("touch ../control/go");

    assertThat(gates).allSatisfy(gate -> assertThat(gate.waitFor()).isZero());
    assertThat(site.shell("git -C ../origin.git notes --ref agwp show main").lines()).hasSize(4).isSorted();
    assertThat(site.shell("git notes --ref agwp show main").lines()).hasSizeGreaterThanOrEqualTo(2);
  }

  @Test
  void the_hooks_reject_an_unproven_tip_and_a_commit_that_fails_locally() {
    site.shell("""
        cp HOOKS/pre-receive ../origin.git/hooks
        git -C ../origin.git config agwp.branch main && git -C ../origin.git config agwp.key "$PWD/../worker.pub"
        """.replace("HOOKS", HOOKS.toString()));
    branch("good", "touch good");
    branch("next", "touch next");
    branch("bad", "touch left right");
    branch("typo", "echo '  lint: {run: tset}' >> checks.yaml");

    assertThat(site.expect(1, "git push origin good:main")).contains("accepts only a proven commit");
    site.shell("git push -q origin typo && agwp gate main:checks.yaml --commit typo --push-notes origin");
    assertThat(site.expect(1, "git push origin typo:main")).contains("lint+own", "accepts only a proven commit");
    site.shell("git push -q origin good && agwp gate --commit good --notes && git push -q origin good:main refs/notes/agwp");
    assertThat(site.expect(1, "git push --force origin main")).contains("cannot be deleted or rewritten");
    assertThat(site.expect(1, "git push origin $(git commit-tree -p next -p good -m Merge good^{tree}):refs/heads/main")).contains("first parent");
    assertThat(site.expect(1, "git push origin :refs/notes/agwp")).contains("cannot be deleted or rewritten");

    site.shell("cp " + HOOKS + "/pre-push .git/hooks");
    assertThat(site.expect(1, "git push origin bad")).contains("Gate failed");
    assertThat(site.expect(0, "git push origin next")).contains("Gate passed");
    assertThat(site.expect(0, LAND + "next")).doesNotContain("For the dashboard");
  }

  /** Creates a branch from the first commit, with a commit for each script. */
  private void branch(String name, String... scripts) {
    site.shell("git checkout -q -b " + name + " " + start);
    for (String script : scripts) {
      site.shell(script + " && git add -A && git commit -q -F - <<'END'\n" + script + "\nEND");
    }
    site.shell("git checkout -q main");
  }

  /** Audits the remote's main branch in a fresh clone, and without a server. */
  private String audit(int status) {
    return site.expect(status, """
        rm -rf ../fresh && git clone -q --no-local ../origin.git ../fresh && cd ../fresh
        git fetch -q origin refs/notes/agwp:refs/notes/agwp-origin
        AGWP_SERVER= agwp verify --key ../worker.pub --notes""" + " " + start + "..main");
  }
}
