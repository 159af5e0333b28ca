package dev.agwp.checks.git;

import java.nio.file.Files;
import java.nio.file.Path;

/** Names a queue after a repository, so that {@code agwp init} and {@code agwp-server gate-setup} agree without coordination. */
public final class RepositoryName {
  /** Below the limit of a queue name, so that the names of the queue's principals fit too. */
  private static final int MAX_LENGTH = 100;
  private static final String FALLBACK = "checks";

  private RepositoryName() {}

  /** Returns a repository's queue. A work tree's queue is named after its origin, or else the main work tree. */
  public static String defaultQueue(String urlOrPath) {
    if (!isPath(urlOrPath) || !Files.exists(Path.of(urlOrPath, ".git"))) {
      return queueOf(urlOrPath);
    }
    return queueOf(Git.run("-C", urlOrPath, "remote", "get-url", "origin").value().filter(url -> !url.startsWith("."))
        .or(() -> Git.run("-C", urlOrPath, "worktree", "list", "--porcelain").value().flatMap(trees -> trees.lines().findFirst())
            .map(main -> main.replaceFirst("^worktree ", "")))
        .orElse(urlOrPath));
  }

  /**
   * Returns a valid queue name: the last path segment without {@code .git}, with a hyphen for characters other than {@code A-Z a-z 0-9 . _ -}.
   *
   * @param urlOrPath a git URL in any form, or a path, which may be relative to the working directory
   */
  public static String queueOf(String urlOrPath) {
    String location = isPath(urlOrPath) ? Path.of(urlOrPath).toAbsolutePath().normalize().toString() : urlOrPath.replaceFirst("\\?[^@]*$", "");
    String repository = CommitContext.repositoryName(location.replace('\\', '/'));
    String name = repository.substring(repository.lastIndexOf('/') + 1).replaceAll("[^A-Za-z0-9._-]+", "-").replaceAll("^[.-]+|-+$", "");
    return name.isEmpty() ? FALLBACK : name.substring(0, Math.min(name.length(), MAX_LENGTH));
  }

  /** Returns whether git reads the location as a local path, not as {@code SCHEME://...} or {@code HOST:PATH}. */
  public static boolean isPath(String urlOrPath) {
    return !urlOrPath.matches("(?s)[^/]+:.*");
  }
}
