package dev.agwp.compat.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.testing.Command;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code agwp gate --local}. */
@Thorough
@Timeout(300)
final class LocalGateTest {
  private final GateSite site;

  LocalGateTest(@TempDir Path directory) throws IOException {
    site = new GateSite(directory);
  }

  @AfterEach
  void stop() {
    site.close();
  }

  @Test
  void checks_run_concurrently_with_the_users_environment_and_the_dashboard_opens_afterwards() throws IOException {
    site.shell("git commit -q --allow-empty -m First");
    Files.writeString(site.repository.resolve("checks.yaml"), """
        checks:
          meet:
            matrix: {NAME: [a, b, c]}
            run: touch ~/$NAME; until [ -e ~/a -a -e ~/b -a -e ~/c ]; do sleep 0.1; done; [ "$GREETING$AGWP_TOKEN" = hello ]
        """);
    site.environment.putAll(Map.of("GREETING", "hello", "AGWP_TOKEN", "unrelated", "AGWP_SERVER", "invalid", "AGWP_DB", "invalid"));

    String gate = site.expect(0, "agwp gate --local --timeout 2m");

    assertThat(gate).contains("3 checks passed.", "sign in with the token in .git/agwp/token");
    assertThat(GateSite.processesWith(site.directory.toString())).isEmpty();
    site.start("dashboard", Pattern.compile("agwp-server serve .*").matcher(gate).results().findFirst().orElseThrow().group() + " --port 0");
    site.awaitOutput("dashboard", "Dashboard: ");
    String server = Pattern.compile("http://[\\d.:]+").matcher(site.output("dashboard")).results().findFirst().orElseThrow().group();
    assertThat(site.shell("agwp jobs list --json --token-file .git/agwp/token --server " + server).lines()).hasSize(3);
    site.expect(1, "agwp jobs list --server " + server);
  }

  @Test
  void dirty_checks_the_work_tree_and_changes_neither_index_nor_refs() throws IOException {
    site.shell("echo old > tracked; echo ignored > .gitignore");
    site.commit("checks: {unit: {run: grep new tracked && test -e untracked && test ! -e ignored}}");
    site.shell("echo staged > tracked; git add tracked; echo new > tracked; touch untracked ignored");
    String state = "cksum .git/index; git for-each-ref; git rev-parse HEAD";
    String before = site.shell(state);

    assertThat(site.expect(1, "agwp gate --local")).contains("To include them, add --dirty.");
    site.expect(0, "agwp gate --local --dirty");

    assertThat(site.shell(state)).isEqualTo(before);
  }

  @Test
  void an_editable_install_of_a_changed_work_tree_prevents_a_decision() throws IOException {
    Command.installed("python3", "python3");
    site.shell("""
        mkdir -p src/shop && echo 'total = 41' > src/shop/__init__.py && printf '.venv\\nlocal.py\\n' > .gitignore
        python3 -m venv --without-pip .venv
        echo "$PWD/src" > "$(.venv/bin/python -c 'import site; print(site.getsitepackages()[0])')/shop.pth"
        """);
    site.commit("checks: {unit: {run: python3 -c 'import shop; assert shop.total == 42'; eval \"$DURING_CHECK\"}}");
    site.shell("git worktree add -q ../other && echo 'total = 42' > src/shop/__init__.py");
    String gate = "source .venv/bin/activate; agwp gate --local";

    assertThat(site.expect(2, gate)).contains("shop.pth points to", "src/shop/__init__.py differs from commit", "--dirty");
    assertThat(site.expect(2, gate.replace("; ", "; cd ../other; ") + " --dirty")).contains("src/shop/__init__.py differs from commit");
    assertThat(site.expect(2, "touch src/shop/local.py; " + gate + " --dirty")).contains("git ignores src/shop/local.py");
    site.shell("rm src/shop/local.py");
    assertThat(site.expect(2, "echo '# edited' >> checks.yaml; " + gate)).contains("src/shop/__init__.py differs from commit");
    site.expect(0, gate + " --dirty");
    assertThat(site.expect(2, "echo > notes; export DURING_CHECK='echo >> ~/../repository/notes'; " + gate + " --dirty"))
        .contains("notes differs from commit").doesNotContain("Gate passed");
  }

  @Test
  void a_sandboxed_local_gate_reuses_no_unsandboxed_pass_and_offers_no_variable() throws IOException {
    Command.installed("bwrap", "bubblewrap");
    site.commit("checks: {unit: {run: echo $PRIVATE, secrets: [PRIVATE]}}");
    site.environment.put("PRIVATE", "value");
    site.expect(0, "agwp gate --local");

    String gate = site.expect(2, "agwp gate --local --sandbox bubblewrap");

    String logCommand = Pattern.compile("full log: (.*)\\):").matcher(gate).results().findFirst().orElseThrow().group(1);
    assertThat(site.shell(logCommand)).contains("does not offer the secret PRIVATE");
  }

  @Test
  void submodules_come_from_the_users_own_clones() throws IOException {
    site.shell("""
        git() { command git -c protocol.file.allow=always "$@"; }
        git init -q ../inner && echo inner > ../inner/file && git -C ../inner add . && git -C ../inner commit -qm Inner
        git init -q ../library && git -C ../library submodule -q add ../inner && git -C ../library commit -qm Library
        git submodule -q add --name lib.one ../library vendor/library && git submodule -q update --init --recursive
        rm -rf ../library ../inner
        cd vendor/library && echo unpushed > file && git add . && git commit -qm Unpushed
        """);
    site.commit("checks: {unit: {checkout: [submodules], run: 'cd vendor/library; grep unpushed file; grep inner inner/file'}}");

    site.expect(0, "agwp gate --local");
  }

  @Test
  void a_shallow_sparse_clone_is_completed_from_its_remote_or_gives_no_decision() throws IOException {
    site.shell("git config uploadpack.allowFilter true; git commit -q --allow-empty -m First; git tag v1; mkdir a b; echo 1 > a/f; echo 2 > b/f");
    site.commit("""
        checks:
          inputs: {inputs: [a], run: grep 1 a/f}
          plain: {run: grep 2 b/f && test -e b/new}
          history: {checkout: [history], run: git describe --tags}
        """);
    site.shell("git clone -q --depth=1 --filter=tree:0 --sparse file://$PWD ../clone; mkdir ../clone/b; touch ../clone/b/new");

    site.expect(0, "cd ../clone; agwp gate --local --dirty");

    assertThat(site.expect(2, "cd ../clone; git remote set-url origin ../gone; agwp gate --local --dirty"))
        .contains("run git fetch --unshallow").doesNotContain("Failed:");
  }

  @Test
  void a_submodules_name_cannot_select_another_repository() throws IOException {
    site.shell("""
        git init -q ../private && git -C ../private commit -q --allow-empty -m Private
        git update-index --add --cacheinfo "160000,$(git -C ../private rev-parse HEAD),library" && mkdir library .git/modules
        printf '[submodule "../../../private/.git"]\\npath = library\\nurl = ./missing\\n' > .gitmodules
        """);
    site.commit("checks: {unit: {checkout: [submodules], max_attempts: 1, run: git -C library log}}");

    assertThat(site.expect(2, "agwp gate --local")).contains("checkout_failed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"INT", "KILL"})
  void no_process_is_left_after_a_signal_to_the_process_group(String signal) throws IOException, InterruptedException {
    Command.installed("setsid", "util-linux");
    site.commit("checks: {slow: {run: 'tail -f ~/.gitconfig & touch ~/started; wait'}}");
    Process gate = site.start("gate", "setsid agwp gate --local");
    await().atMost(GateSite.PATIENCE).until(() -> Files.exists(site.directory.resolve("home/started")));

    site.shell("kill -" + signal + " -- -" + gate.pid());

    if (signal.equals("INT")) {
      assertThat(gate.waitFor()).isEqualTo(2);
      assertThat(site.output("gate")).contains("Interrupted. Cancelled: slow.");
      assertThat(GateSite.processesWith(site.directory.toString())).isEmpty();
    }
    await().atMost(GateSite.PATIENCE).untilAsserted(() -> assertThat(GateSite.processesWith(site.directory.toString())).isEmpty());
  }

  @Test
  void the_next_gate_does_not_wait_for_the_claims_of_a_killed_gate() throws IOException, InterruptedException {
    site.commit("checks: {slow: {max_attempts: 1, run: 'test -e ~/started || { touch ~/started; sleep 300; }'}}");
    Process gate = site.start("gate", "agwp gate --local");
    await().atMost(GateSite.PATIENCE).until(() -> Files.exists(site.directory.resolve("home/started")));
    gate.destroyForcibly().waitFor();

    site.expect(0, "agwp gate --local --timeout 50s");
  }

  @Test
  void a_gate_runs_in_one_process_and_logs_to_files() throws IOException {
    site.commit("checks: {unit: {run: echo printed; echo $PPID > ~/parent}}");

    String gate = site.shell("agwp gate --local --worker-option=--print-output 2>&1 & wait $! && test $! = $(cat ~/parent)");

    assertThat(gate).doesNotContain("printed", "claimed", "INFO", "WARN");
    assertThat(site.repository.resolve(".git/agwp/worker.log")).content().contains("claimed", "\nprinted\n");
    assertThat(site.repository.resolve(".git/agwp/server.log")).isNotEmptyFile();
  }

  @Test
  void the_jar_of_agwp_needs_only_the_jar_of_the_server_beside_it() throws IOException {
    site.commit("checks: {unit: {run: exit 0}}");
    String lib = "\"$(dirname \"$(command -v agwp)\")\"/../lib";
    String gate = Command.ofJdk("java") + " -XX:TieredStopAtLevel=1 -jar ../agwp.jar gate --local";

    assertThat(site.expect(2, "cp " + lib + "/agwp.jar ..; " + gate)).contains("agwp-server.jar is missing; install the whole release archive");
    assertThat(site.expect(0, "ln -s " + lib + "/agwp-server.jar ..; " + gate)).contains("Gate passed").doesNotContain("SLF4J");
  }

  @Test
  void bad_input_and_a_worker_that_cannot_start_are_explained() throws IOException {
    site.commit("checks: {unit: {queue: ci}}");
    assertThat(site.expect(2, "agwp gate --local")).contains("checks.yaml:1: check unit has no run");
    assertThat(site.expect(2, "agwp gate --dirty")).contains("--dirty requires --local");

    site.commit("checks: {unit: {run: exit 0}}");
    assertThat(site.expect(2, "agwp gate --local --sandbox container")).contains("--sandbox container requires --image");
  }
}
