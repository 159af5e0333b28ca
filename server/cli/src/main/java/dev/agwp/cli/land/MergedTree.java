package dev.agwp.cli.land;

import dev.agwp.checks.git.Git;
import dev.agwp.checks.git.GitCommit;
import dev.agwp.spec.git.GitResult;
import dev.agwp.spec.text.InvalidInputException;
import java.util.List;

/**
 * The result of merging two commits.
 *
 * @param conflicts the files in which the tree has a conflict
 * @param clean false if there is any conflict, which need not be in a file
 */
record MergedTree(String tree, List<String> conflicts, boolean clean) {
  private static final int CONFLICT_STATUS = 1;
  private static final int USAGE_STATUS = 129;

  static MergedTree of(GitCommit ours, GitCommit theirs) {
    GitResult merged = Git.run("merge-tree", "--write-tree", "--name-only", "--no-messages", "-z", ours.id(), theirs.id());
    if (!merged.succeeded() && (merged.status() != CONFLICT_STATUS || merged.text().isEmpty())) {
      throw new InvalidInputException(merged.status() == USAGE_STATUS ? "agwp land needs git 2.38 or later."
          : "Cannot merge: " + merged.errors() + ". " + Candidates.SHALLOW_HINT);
    }
    List<String> fields = List.of(merged.text().split("\0"));
    return new MergedTree(fields.get(0), fields.stream().skip(1).distinct().toList(), merged.succeeded());
  }
}
