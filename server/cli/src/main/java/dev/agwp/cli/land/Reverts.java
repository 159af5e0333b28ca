package dev.agwp.cli.land;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.agwp.checks.git.Git;
import dev.agwp.checks.git.GitCommit;
import dev.agwp.spec.text.InvalidInputException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Detects that a branch has undone a change, although git still counts the change as merged or applied. */
final class Reverts {
  private Reverts() {}

  /**
   * Requires that applying a change again, which has landed before, would add nothing to the target.
   *
   * @throws InvalidInputException if the target has reverted all or part of the change
   */
  static void requireNone(GitCommit target, GitCommit change) {
    if (!target.contains(change)) {
      GitCommit base = mergeBase(target.id(), change);
      requireNone(target, change, base, base);
      return;
    }
    GitCommit landing = landing(target, change);
    if (!landing.equals(change)) {
      requireNone(target, change, mergeBase(landing.id() + "^", change), landing);
    } else {
      Git.run("rev-parse", "--verify", "--quiet", change.id() + "^").value()
          .ifPresent(parent -> requireNone(target, change, new GitCommit(parent), landing));
    }
  }

  /** A conflict shows only that the lines were edited, before or after a revert. The history before that edit decides, back to {@code oldest}. */
  private static void requireNone(GitCommit target, GitCommit change, GitCommit base, GitCommit oldest) {
    Optional<GitCommit> next = Optional.of(target);
    while (next.isPresent()) {
      GitCommit commit = next.get();
      MergedTree merged = MergedTree.of(Candidates.graft(commit.id() + "^{tree}", base), change);
      String changed = Git.run("diff-tree", "-r", "--name-only", "-z", commit.id(), merged.tree()).orThrow("compare the change");
      List<String> undone = Stream.of(changed.split("\0", -1)).filter(file -> !file.isEmpty() && !merged.conflicts().contains(file)).toList();
      if (!undone.isEmpty()) {
        throw new InvalidInputException("The change has landed before, but the branch no longer has it in " + String.join(", ", undone)
            + ". To restore it, revert the commit that undid it, and land that revert.");
      }
      next = merged.conflicts().isEmpty() ? Optional.empty() : beforeLastEdit(oldest, commit, merged.conflicts());
    }
  }

  private static Optional<GitCommit> beforeLastEdit(GitCommit oldest, GitCommit newest, List<String> files) {
    String selection = oldest.id() + ".." + newest.id() + "\n--\n" + String.join("\n", files) + "\n";
    return Git.run(Map.of("GIT_LITERAL_PATHSPECS", "1"), selection.getBytes(UTF_8), "rev-list", "-1", "--first-parent", "--stdin")
        .orThrow("read the history").lines().findFirst().map(edit -> GitCommit.resolve(edit + "^"));
  }

  /** Returns the oldest commit of the target's first-parent history that contains the change. */
  private static GitCommit landing(GitCommit target, GitCommit change) {
    String range = change.id() + ".." + target.id();
    Set<String> descendants = Git.run("rev-list", "--ancestry-path", range).orThrow("read the history").lines().collect(Collectors.toSet());
    return Git.run("rev-list", "--first-parent", "--reverse", range).orThrow("read the history").lines().filter(descendants::contains).findFirst()
        .map(GitCommit::new).filter(first -> !GitCommit.resolve(first.id() + "^").equals(change)).orElse(change);
  }

  private static GitCommit mergeBase(String revision, GitCommit change) {
    return new GitCommit(Git.run("merge-base", revision, change.id()).orThrow("find the commit that the change started from"));
  }
}
