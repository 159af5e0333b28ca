package dev.agwp.checks.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agwp.checks.git.GitCommit;
import dev.agwp.testing.Command;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class CheckoutCoverageTest {
  private static final String BOTH = "echo '*.bin filter=lfs' > data/.gitattributes; touch data/model.bin; git add .; "
      + "git update-index --add --cacheinfo 160000," + "a".repeat(40) + ",library";

  @TempDir
  private Path root;

  @ParameterizedTest
  @CsvSource(delimiterString = " => ", textBlock = """
      checkout: [] => the submodule library. Add submodules
      checkout: [history, lfs] => the submodule library. Add submodules
      checkout: [submodules] => the Git LFS file data/model.bin. Add lfs
      checkout: [no-submodules], inputs: [data] => the Git LFS file data/model.bin. Add no-lfs
      """)
  void a_check_must_include_or_decline_each_part(String keys, String error) {
    GitCommit commit = commit(BOTH);

    assertThatThrownBy(() -> validate("run: make, " + keys, commit)).hasMessageStartingWith("checks.yaml:1: check unit would not see " + error);
  }

  @ParameterizedTest
  @ValueSource(strings = {"run: make, checkout: [submodules, no-lfs]", "run: make, checkout: [no-submodules, lfs]",
      "run: make, inputs: [data], checkout: [no-submodules, no-lfs]", "queue: scanner"})
  void a_check_that_decides_or_has_no_checkout_is_accepted(String keys) {
    GitCommit commit = commit(BOTH);

    assertThatCode(() -> validate(keys, commit)).doesNotThrowAnyException();
  }

  @Test
  void unused_settings_need_no_decision() {
    GitCommit commit = commit("echo '*.bin filter=lfs' > .gitattributes; touch .gitmodules; git add .");

    assertThatCode(() -> validate("run: make", commit)).doesNotThrowAnyException();
  }

  @Test
  void a_commit_that_the_repository_lacks_needs_both_decisions() {
    GitCommit missing = new GitCommit("b".repeat(40));

    assertThatThrownBy(() -> validate("run: make, checkout: [lfs]", missing)).hasMessageContaining("Fetch the commit");
    validate("run: make, checkout: [lfs, no-submodules]", missing);
  }

  @Test
  void a_part_cannot_be_both_included_and_declined() {
    assertThatThrownBy(() -> parse("run: make, checkout: [lfs, no-lfs]")).hasMessageContaining("has both lfs and no-lfs");
  }

  /** Leaves an empty work tree and index, so that only the commit has the files. */
  private GitCommit commit(String setup) {
    String script = "git init -q; mkdir data src; " + setup
        + "; git -c user.name=Test -c user.email=test@example.com commit -qm Add; rm -rf data .gitattributes .git/index; git rev-parse HEAD";
    return new GitCommit(Command.run(root, List.of("env", "GIT_CONFIG_NOSYSTEM=1", "bash", "-ec", script)).orThrow().strip());
  }

  private void validate(String keys, GitCommit commit) {
    new CheckoutCoverage(parse(keys), commit, root.resolve("src")).validate();
  }

  private static ChecksFile parse(String keys) {
    return ChecksFile.parse(("checks: {unit: {" + keys + "}}").getBytes(UTF_8), "checks.yaml");
  }
}
