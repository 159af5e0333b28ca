package dev.agwp.checks.file;

import dev.agwp.checks.git.Git;
import dev.agwp.checks.git.GitCommit;
import dev.agwp.checks.run.GitTree;
import dev.agwp.checks.run.InputDigest;
import dev.agwp.spec.git.GitResult;
import dev.agwp.spec.text.InvalidInputException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Computes input digests from the repository in the working directory. They are unknown if that repository lacks the commit. */
public final class CommitInputs implements InputDigests {
  private final GitCommit commit;
  private final Map<List<String>, List<GitTree.Entry>> selections = new HashMap<>();
  private final Map<List<Object>, String> digests = new HashMap<>();
  private Optional<GitTree> tree = Optional.empty();
  private boolean listed;

  public CommitInputs(GitCommit commit) {
    this.commit = commit;
  }

  /** Throws {@link InvalidInputException} if an input of a check matches no file. */
  public void validate(ChecksFile file) {
    for (Check check : file.checks()) {
      try {
        files(check);
      } catch (IllegalArgumentException unmatched) {
        throw new InvalidInputException(file.location(check, "inputs") + ": " + unmatched.getMessage() + " of check " + check.name());
      }
    }
  }

  @Override
  public Optional<String> of(Check check, Map<String, String> received) {
    try {
      return files(check).map(files -> digests.computeIfAbsent(List.of(check, Map.copyOf(received)),
          key -> InputDigest.of(check.name(), check.payload(), received, files)));
    } catch (IllegalArgumentException unmatched) {
      return Optional.empty();
    }
  }

  /** Also accepts version 1, so that stored statements verify. A gate never reuses one, because it looks results up by {@link #of}. */
  @Override
  public boolean matches(Check check, Map<String, String> received, String digest) {
    return of(check, received)
        .filter(current -> digest.equals(current)
            || digest.equals(InputDigest.ofVersion1(check.name(), check.payload(), received, tree.orElseThrow())))
        .isPresent();
  }

  private Optional<List<GitTree.Entry>> files(Check check) {
    if (!check.hasInputs()) {
      return Optional.empty();
    }
    if (!listed) {
      listed = true;
      tree = Optional.of(Git.run(Stream.concat(GitTree.LIST.stream(), Stream.of(commit.id())).toArray(String[]::new))).filter(GitResult::succeeded)
          .map(listing -> GitTree.parse(listing.output()));
    }
    return tree.map(all -> selections.computeIfAbsent(check.files().inputs(), all::select));
  }
}
