package dev.agwp.checks.git;

import dev.agwp.spec.git.GitResult;
import dev.agwp.spec.text.InvalidInputException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** A commit, identified by its full SHA-1 or SHA-256 in lower case. */
public record GitCommit(String id) {
  private static final Pattern FULL_ID = Pattern.compile("\\p{XDigit}{40}|\\p{XDigit}{64}");

  /**
   * Resolves a revision in the repository of the working directory. A full commit ID needs neither git nor a repository.
   *
   * @throws InvalidInputException if the revision names no commit
   */
  public static GitCommit resolve(String revision) {
    return new GitCommit(FULL_ID.matcher(revision).matches() ? revision.toLowerCase(Locale.ROOT) : revParse(revision));
  }

  /** Returns the commit as the {@code subject} of a job. */
  public String subject() {
    return "gitCommit:" + id;
  }

  /** Returns whether the other commit is this one or one of its ancestors. */
  public boolean contains(GitCommit other) {
    return Git.run("merge-base", "--is-ancestor", other.id, id).succeeded();
  }

  public String abbreviated() {
    return id.substring(0, 12);
  }

  private static String revParse(String revision) {
    GitResult found = Git.run("rev-parse", "--verify", "--quiet", "--end-of-options", revision + "^{commit}");
    if (!found.succeeded() && revision.matches("\\p{XDigit}{4,}")) {
      rejectIfAmbiguous(revision);
    }
    return found.value().filter(FULL_ID.asMatchPredicate()).orElseThrow(() -> new InvalidInputException("Cannot resolve the commit " + revision + ": "
        + found.errors().lines().findFirst().orElse("the repository has no such commit") + ". A full commit ID needs no repository."));
  }

  private static void rejectIfAmbiguous(String prefix) {
    List<String> commits = Git.run("rev-parse", "--disambiguate=" + prefix).text().lines()
        .filter(id -> Git.run("cat-file", "-t", id).value().equals(Optional.of("commit"))).toList();
    if (commits.size() > 1) {
      String newLine = System.lineSeparator() + "  ";
      throw new InvalidInputException("Several commits start with " + prefix + ". Specify one of these:" + newLine + String.join(newLine, commits));
    }
  }
}
