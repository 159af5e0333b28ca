package dev.agwp.cli.land;

import dev.agwp.checks.git.GitCommit;
import dev.agwp.checks.git.GitRemote;
import dev.agwp.spec.git.GitResult;
import dev.agwp.spec.text.InvalidInputException;

/** The branch on a remote that changes land on. */
public record TargetBranch(GitRemote remote, String name) {
  /**
   * Fetches the branch.
   *
   * @throws InvalidInputException if the remote cannot be read or lacks the branch
   */
  public GitCommit tip() {
    return remote.fetch(ref()).orElseThrow(() -> new InvalidInputException("The remote has no branch " + name + "."));
  }

  /**
   * Moves the branch to a descendant of its expected tip. The remote compares that tip, so no commit is overwritten even if the lease is lost.
   *
   * @return false if the branch has moved meanwhile
   * @throws InvalidInputException if the remote rejects the push for another reason
   */
  public boolean advance(GitCommit expected, GitCommit candidate) {
    // The pre-push hook has run for the candidate's temporary ref.
    GitResult pushed = remote.push(candidate.id() + ":" + ref(), "--no-verify", "--force-with-lease=" + ref() + ":" + expected.id());
    if (pushed.succeeded()) {
      return true;
    }
    GitCommit current = tip();
    if (current.equals(expected)) {
      pushed.orThrow("push to " + name);
    }
    // The push may have succeeded although its response was lost.
    return current.contains(candidate);
  }

  private String ref() {
    return "refs/heads/" + name;
  }
}
