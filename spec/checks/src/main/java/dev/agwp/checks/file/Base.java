package dev.agwp.checks.file;

import dev.agwp.checks.git.Git;
import dev.agwp.checks.git.GitCommit;
import dev.agwp.spec.text.InvalidInputException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The revision whose checks a commit must pass.
 *
 * @param name how the user or the repository names the revision
 */
public record Base(String name, GitCommit tip) {
  /** CI services name the base branch of a pull request in one of these variables. */
  private static final List<String> BRANCH_VARIABLES =
      List.of("GITHUB_BASE_REF", "CI_MERGE_REQUEST_TARGET_BRANCH_NAME", "BUILDKITE_PULL_REQUEST_BASE_BRANCH");

  /**
   * Finds the base in the repository of the working directory, without contacting a remote.
   *
   * @param revision by default, the base branch of the pull request, or else the default branch
   * @throws InvalidInputException if the repository lacks the base
   */
  static Base find(Optional<String> revision) {
    String name = revision.orElseGet(Base::defaultRef);
    return ChecksSource.resolve(name + "^{commit}").map(id -> new Base(name, new GitCommit(id)))
        .orElseThrow(() -> new InvalidInputException("This clone does not have the base " + name + ". Fetch it, or specify another --base."));
  }

  /** In a clone, a local branch is no base, because it can have commits that have not landed. */
  private static String defaultRef() {
    if (Git.run("rev-parse", "--is-bare-repository").text().equals("true")) {
      return Git.run("symbolic-ref", "HEAD").orThrow("find the default branch");
    }
    List<String> remotes = Git.run("remote").text().lines().toList();
    if (remotes.isEmpty()) {
      List<String> branches = Git.run("for-each-ref", "--format=%(refname)", "refs/heads").text().lines().toList();
      return branches.size() == 1 ? branches.get(0) : mainOrMaster("refs/heads/").orElseThrow(() -> unknown("Specify it with --base."));
    }
    String remote = remotes.size() == 1 ? remotes.get(0) : "origin";
    String prefix = "refs/remotes/" + remote + "/";
    return BRANCH_VARIABLES.stream().map(variable -> System.getenv().getOrDefault(variable, "")).filter(branch -> !branch.isEmpty()).findFirst()
        .map(branch -> prefix + branch).or(() -> Git.run("symbolic-ref", "--quiet", prefix + "HEAD").value().filter(Base::exists))
        .or(() -> mainOrMaster(prefix)).orElseThrow(() -> unknown("Push that branch if it is new, and run git fetch " + remote
            + " and git remote set-head " + remote + " --auto; or specify --base."));
  }

  private static Optional<String> mainOrMaster(String prefix) {
    return Stream.of(prefix + "main", prefix + "master").filter(Base::exists).findFirst();
  }

  private static boolean exists(String ref) {
    return Git.run("show-ref", "--verify", "--quiet", ref).succeeded();
  }

  private static InvalidInputException unknown(String remedy) {
    return new InvalidInputException("Cannot find the default branch, whose checks the commit must pass. " + remedy);
  }
}
