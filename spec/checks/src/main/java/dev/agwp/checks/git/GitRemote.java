package dev.agwp.checks.git;

import dev.agwp.spec.git.GitResult;
import dev.agwp.spec.text.InvalidInputException;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A remote of the repository in the working directory. No method changes a local branch.
 *
 * @param name a remote's name or a URL
 */
public record GitRemote(String name) {
  /**
   * Fetches a ref, and returns its commit, or nothing if the remote does not have the ref.
   *
   * @throws InvalidInputException if the remote cannot be read
   */
  public Optional<GitCommit> fetch(String ref) {
    // Unlike FETCH_HEAD or a remote-tracking branch, no concurrent command writes this ref.
    try (TemporaryRef local = new TemporaryRef("refs/agwp/fetched/")) {
      GitResult fetched = Git.run(Map.of("LC_ALL", "C"), new byte[0], "fetch", "--quiet", "--no-tags", "--no-write-fetch-head", "--refmap=",
          "--no-recurse-submodules", "--no-auto-gc", "--", name, ref + ":" + local.name());
      if (!fetched.succeeded() && fetched.errors().contains("couldn't find remote ref")) {
        return Optional.empty();
      }
      fetched.orThrow("fetch " + ref);
      return Optional.of(GitCommit.resolve(local.name()));
    }
  }

  /** Pushes one refspec. */
  public GitResult push(String refspec, String... options) {
    return Git.run(
        Stream.of(Stream.of("push", "--quiet", "--no-follow-tags", "--recurse-submodules=no"), Stream.of(options), Stream.of("--", name, refspec))
            .flatMap(arguments -> arguments).toArray(String[]::new));
  }

  /** Returns a name that is the same for every clone, whatever form of the URL it uses. */
  public String repositoryName() {
    return CommitContext.repositoryName(Git.run("remote", "get-url", "--", name).value().orElse(name));
  }
}
