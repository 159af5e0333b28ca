package dev.agwp.checks.git;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.agwp.spec.text.InvalidInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** The uncommitted state of the repository in the working directory. */
public final class WorkTree {
  private WorkTree() {}

  /** Returns whether the commit is checked out and the work tree differs from it. */
  public static boolean differsFrom(GitCommit commit, boolean includeUntracked) {
    return Git.run("rev-parse", "HEAD").text().equals(commit.id())
        && !Git.run("status", "--porcelain", "--untracked-files=" + (includeUntracked ? "normal" : "no")).text().isEmpty();
  }

  /** Returns whether a submodule has uncommitted changes, which no snapshot includes. */
  public static boolean hasChangedSubmodule() {
    return Git.run("status", "--porcelain=v2").text().lines().anyMatch(line -> line.matches("[12] .. S.(M.|.U) .*"));
  }

  /**
   * Returns a commit with the files of the work tree, except ignored ones, or HEAD if they are the same. The same files give the same commit. The
   * index and all refs stay unchanged.
   *
   * @throws InvalidInputException if git fails
   */
  public static GitCommit snapshot() {
    Path index = Path.of(Git.run("rev-parse", "--git-path", "index").orThrow("find the repository")).toAbsolutePath();
    Path copy = index.resolveSibling("agwp-index-" + UUID.randomUUID());
    try {
      if (Files.exists(index)) {
        // The copy keeps its modification time, which git compares with those of the files.
        Files.copy(index, copy, StandardCopyOption.COPY_ATTRIBUTES);
      }
      Map<String, String> variables = Map.of("GIT_INDEX_FILE", copy.toString());
      // Without --sparse, git rejects a new file outside the directories of a sparse checkout.
      boolean sparse = Git.run("config", "--type=bool", "core.sparseCheckout").text().equals("true");
      Git.run(variables, new byte[0], "add", "--all", sparse ? "--sparse" : "--").orThrow("snapshot the work tree");
      return commit(Git.run(variables, new byte[0], "write-tree").orThrow("snapshot the work tree"));
    } catch (IOException unwritable) {
      throw new InvalidInputException("Cannot snapshot the work tree: " + unwritable);
    } finally {
      copy.toFile().delete();
    }
  }

  private static GitCommit commit(String tree) {
    Optional<String> head = Git.run("rev-parse", "--verify", "--quiet", "HEAD").value();
    if (head.isPresent() && Git.run("rev-parse", "HEAD^{tree}").text().equals(tree)) {
      return new GitCommit(head.get());
    }
    String author = "agwp <> " + Git.run("log", "-1", "--no-show-signature", "--format=%ct").value().orElse("0") + " +0000\n";
    String content = "tree " + tree + "\n" + head.map(id -> "parent " + id + "\n").orElse("") + "author " + author + "committer " + author
        + "\nUncommitted changes\n";
    return new GitCommit(
        Git.run(Map.of(), content.getBytes(UTF_8), "hash-object", "-t", "commit", "-w", "--stdin").orThrow("snapshot the work tree"));
  }
}
