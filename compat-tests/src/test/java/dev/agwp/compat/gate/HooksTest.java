package dev.agwp.compat.gate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import dev.agwp.testing.Command.Finished;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The git side of the hooks. A stub that exits with {@code $GATE_STATUS} stands in for {@code agwp}. */
@CiTier
@EnabledOnOs(OS.LINUX)
final class HooksTest {
  private final Path directory;

  HooksTest(@TempDir Path directory) {
    Command.installed("git", "git");
    this.directory = directory;
    run("""
        git config --global user.name Test && git config --global user.email test@example.com
        printf '#!/bin/sh\\nexit "${GATE_STATUS:-0}"\\n' > agwp && chmod +x agwp
        git init -q --bare -b main origin.git && git init -q -b main work && cd work
        git remote add origin "file://$HOME/origin.git" && git commit -q --allow-empty -m First
        """).orThrow();
  }

  @Test
  void replacement_ref_does_not_hide_a_rewrite_of_the_notes() {
    String proof = run("""
        cp "$HOOKS/pre-receive" origin.git/hooks
        git -C origin.git config agwp.branch main && git -C origin.git config agwp.key worker.pub
        cd work && git notes --ref agwp add -m proof && git push -q origin main refs/notes/agwp && git rev-parse refs/notes/agwp
        """).orThrow();

    Finished rewrite = run("""
        cd work
        empty=$(git commit-tree -m Empty HEAD^{tree})
        git replace --graft "$empty" refs/notes/agwp && git push -q origin 'refs/replace/*'
        git push --force origin "$empty:refs/notes/agwp"
        """);

    assertThat(rewrite.output()).contains("cannot be deleted or rewritten");
    assertThat(run("git -C origin.git rev-parse refs/notes/agwp").orThrow()).isEqualTo(proof);
  }

  @Test
  void pre_push_uploads_lfs_files_of_any_ref_unless_the_gate_fails() {
    Command.installed("git-lfs", "git-lfs");
    run("""
        cd work && cp "$HOOKS/pre-push" .git/hooks && git push -q origin main
        git lfs install --skip-repo && git lfs track '*.bin' && echo first > a.bin && git add -A && git commit -qm Binary
        """).orThrow();

    assertThat(run("GATE_STATUS=1 git -C work push origin main").status()).isOne();
    assertThat(run("git -C work push -q origin main && git clone -q file://$HOME/origin.git clone && cat clone/a.bin").orThrow()).contains("first");
    assertThat(run("""
        cd work && echo second > a.bin && git commit -qam Candidate && git push -q origin HEAD:refs/agwp/candidates/1
        cd ../clone && git pull -q origin refs/agwp/candidates/1 && cat a.bin
        """).orThrow()).contains("second");
  }

  private Finished run(String script) {
    ProcessBuilder shell = new ProcessBuilder(List.of("bash", "-ec", script)).directory(directory.toFile());
    shell.environment().clear();
    shell.environment().putAll(Map.of("HOME", directory.toString(), "PATH", directory + ":" + System.getenv("PATH"), "HOOKS",
        Path.of("../server/gate/hooks").toAbsolutePath().toString()));
    return Command.run(shell);
  }
}
