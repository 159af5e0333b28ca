package dev.agwp.checks.git;

import java.util.List;

/** Where a commit comes from, for people who read a list of gates. A value that is unknown is the empty string. */
public record CommitContext(String repository, String branch, String subjectLine, String author) {
  /** CI services check out a detached HEAD, and name the branch in one of these variables. */
  private static final List<String> BRANCH_VARIABLES = List.of("GITHUB_HEAD_REF", "GITHUB_REF_NAME", "CI_COMMIT_REF_NAME", "BUILDKITE_BRANCH");

  /** Reads the repository in the working directory. {@code revision} is how the user named the commit. */
  public static CommitContext of(GitCommit commit, String revision) {
    List<String> lines =
        Git.run("log", "-1", "--no-show-signature", "--encoding=UTF-8", "--format=%an%n%s", commit.id(), "--").text().lines().toList();
    if (lines.isEmpty()) {
      return new CommitContext("", "", "", "");
    }
    String ref = Git.run("rev-parse", "--verify", "--symbolic-full-name", "--end-of-options", revision).text();
    String branch = ref.startsWith("refs/") ? ref.replaceFirst("^refs/(heads|tags|remotes/[^/]+)/", "")
        : BRANCH_VARIABLES.stream().map(name -> System.getenv().getOrDefault(name, "")).filter(name -> !name.isEmpty()).findFirst().orElse("");
    return new CommitContext(
        repositoryName(Git.run("remote", "get-url", "origin").value().orElseGet(() -> Git.run("rev-parse", "--show-toplevel").text())),
        branch, lines.size() > 1 ? lines.get(1) : "", lines.get(0));
  }

  /** Returns {@code HOST/PATH} for every form of URL, without credentials, or the name of a local directory. */
  public static String repositoryName(String location) {
    String name = location.replaceFirst("/*(\\.git)?/*$", "").replaceFirst("/$", "");
    if (name.startsWith("file://") || !name.matches("[^/]+:.*")) {
      return name.substring(name.lastIndexOf('/') + 1);
    }
    return name.contains("://") ? name.replaceFirst("^[^/]*//(.*@)?([^/:]*)(:\\d+)?", "$2") : name.replaceFirst("^(.*@)?([^:]*):/?", "$2/");
  }
}
