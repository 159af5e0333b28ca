package dev.agwp.sdk.worker.git;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checkouts from shallow and partial clones, and from linked work trees. */
@CiTier
final class LocalCloneTest {
  private static final String GIT = "git() { command git -c user.name=Test -c user.email=test@example.com -c protocol.file.allow=always \"$@\"; }\n";
  private static final String STATE = "git for-each-ref; cat .git/config; cksum .git/index; cat .git/shallow .git/FETCH_HEAD 2>&1 || true";

  private final Path directory;
  private final Path clone;

  LocalCloneTest(@TempDir Path directory) {
    Command.installed("git", "git");
    this.directory = directory;
    this.clone = directory.resolve("clone");
    shell(directory, """
        git init -q -b main origin && cd origin && git config uploadpack.allowFilter true && mkdir a b
        for n in 1 2 3; do echo a$n > a/file; echo b$n > b/file; git add .; git commit -qm $n; [ $n != 1 ] || git tag -a -m v1 v1; done
        git branch topic/old HEAD~
        """);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--depth=1", "--filter=blob:none", "--filter=tree:0 --sparse", "--depth=1 --filter=blob:none --sparse"})
  void history_is_complete_and_the_clone_keeps_its_refs(String options) throws IOException, InterruptedException {
    shell(directory, "git clone -q " + options + " file://$PWD/origin clone && git -C clone commit -q --allow-empty -m Unpushed");
    String before = shell(clone, STATE);

    Path checkout = checkOut(clone, "history");

    assertThat(shell(checkout, "git fsck --no-dangling; git rev-list --count origin/main; git describe --abbrev=0; git show origin/topic/old:b/file")
        .lines()).containsExactly("4", "v1", "b2");
    assertThat(shell(checkout, "git for-each-ref --format='%(refname)'").lines())
        .containsExactly("refs/remotes/origin/main", "refs/remotes/origin/topic/old", "refs/tags/v1");
    assertThat(shell(clone, STATE)).isEqualTo(before);
  }

  @Test
  void local_branch_overrides_a_conflicting_remote_one() throws IOException, InterruptedException {
    shell(directory, "git clone -q origin clone && git -C clone branch topic");

    assertThat(shell(checkOut(clone, "history"), "git for-each-ref --format='%(refname:short)' refs/remotes").lines())
        .containsExactly("origin/main", "origin/topic");
  }

  @Test
  void history_comes_with_the_transport_settings_of_the_clone() throws IOException, InterruptedException {
    shell(directory, """
        git clone -q --depth=1 file://$PWD/origin clone && git -C clone remote set-url origin "host.invalid:$PWD/origin"
        git -C clone config ssh.variant simple && git -C clone config core.sshCommand 'f() { sh -c "$2"; }; f'
        """);

    assertThat(shell(checkOut(clone, "history"), "git rev-list --count HEAD; cat .git/config")).startsWith("3\n").doesNotContain("invalid");
  }

  @Test
  void truncated_history_is_rejected() {
    shell(directory, "git clone -q --depth=1 file://$PWD/origin clone && rm -rf origin");

    assertThatThrownBy(() -> checkOut(clone, "history")).hasMessageContaining("run git fetch --unshallow in the shallow clone " + clone);
    assertThatThrownBy(() -> source("file://" + clone).checkOut(head(clone), empty(), List.of("history"))).hasMessageContaining("--unshallow");
  }

  @ParameterizedTest
  @ValueSource(strings = {"blob:none", "tree:0"})
  void partial_clone_downloads_only_what_a_check_needs(String filter) throws IOException, InterruptedException {
    shell(directory, "git clone -q --no-checkout --filter=" + filter + " file://$PWD/origin clone");
    String blobs = "git cat-file --batch-all-objects --batch-check 2>&1 | grep -c ' blob '";
    Path inputs = empty();

    source(clone.toString()).checkOutInputs(head(clone), inputs, List.of("a"), empty());
    assertThat(shell(inputs, "git fsck --no-dangling 2> /dev/null; git ls-files; cat a/file").lines()).containsExactly("a/file", "a3");
    assertThat(shell(clone, blobs)).isEqualTo("1");

    assertThat(checkOut(clone).resolve("b/file")).hasContent("b3");
    assertThat(shell(clone, blobs)).isEqualTo("2");
  }

  @Test
  void partial_clone_without_its_remote_does_not_report_a_missing_commit() {
    shell(directory, "git clone -q --sparse --filter=blob:none file://$PWD/origin clone && rm -rf origin");

    assertThatThrownBy(() -> checkOut(clone)).isNotInstanceOf(CommitNotFoundException.class).hasMessageContaining("is a partial clone");
    assertThatThrownBy(() -> source(clone.toString()).checkOut("1".repeat(40), empty(), List.of())).isInstanceOf(CommitNotFoundException.class);
  }

  @Test
  void submodule_comes_from_the_clone_of_a_linked_work_tree() throws IOException, InterruptedException {
    addSubmodule();
    shell(clone, "git worktree add -q ../linked && git -C ../linked submodule -q update --init --depth=1 && rm -rf ../origin");
    Path linked = directory.resolve("linked");

    assertThat(checkOut(linked, "submodules").resolve("library/a/file")).hasContent("a3");
    assertThat(checkOut(clone.resolve(".git"), "submodules").resolve("library/a/file")).hasContent("a3");
    assertThatThrownBy(() -> checkOut(linked, "submodules", "history")).hasMessageContaining("--unshallow");
  }

  /** Git accepts no local URL of a submodule by default, so the test reads the URL that git has resolved. */
  @Test
  void relative_url_of_a_submodule_is_relative_to_the_remote_of_the_clone() throws IOException {
    addSubmodule();
    Path checkout = empty();

    assertThatThrownBy(() -> source(clone + "/.git").checkOut(head(clone), checkout, List.of("submodules")))
        .hasMessageContaining("run git submodule update --init");
    assertThat(shell(checkout, "git config submodule.library.url")).isEqualTo("file://" + directory.resolve("origin"));
  }

  @Test
  void lfs_files_that_the_clone_lacks_come_from_its_remote() throws IOException, InterruptedException {
    Command.installed("git-lfs", "git-lfs");
    shell(directory, """
        (cd origin && git lfs install --local && git lfs track '*.bin' && echo weights > b/model.bin && git add . && git commit -qm Model)
        git clone -q --sparse file://$PWD/origin clone
        """);

    assertThat(checkOut(clone, "lfs").resolve("b/model.bin")).hasContent("weights");
  }

  /** Clones a repository that has {@code origin} as a submodule with a relative URL. */
  private void addSubmodule() {
    shell(directory, """
        git init -q parent && git -C parent submodule -q add ../origin library && git -C parent commit -qm Library
        git clone -q file://$PWD/parent clone
        """);
  }

  private Path checkOut(Path repository, String... parts) throws IOException, InterruptedException {
    Path checkout = empty();
    source(repository.toString()).checkOut(head(repository), checkout, List.of(parts));
    return checkout;
  }

  private Path empty() throws IOException {
    return Files.createTempDirectory(directory, "checkout");
  }

  private static GitCheckout source(String location) {
    return new GitCheckout(GitRepository.of(location), Duration.ofSeconds(1));
  }

  private static String head(Path repository) {
    return shell(repository, "git rev-parse HEAD");
  }

  private static String shell(Path directory, String script) {
    return Command.run(directory, List.of("sh", "-ec", GIT + script)).orThrow().strip();
  }
}
