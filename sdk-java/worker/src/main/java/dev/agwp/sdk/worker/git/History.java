package dev.agwp.sdk.worker.git;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Fetches the full history of a commit, and of all branches and tags, into a checkout. */
final class History {
  /** Selects in a local clone what {@link #fetch} asks of it. */
  static final List<String> REFS = List.of("--branches", "--tags", "--remotes=origin");

  private static final String BRANCHES = "refs/remotes/origin/";
  /** Holds refs until {@link #adopt} has given them their names. */
  private static final String CANDIDATES = "refs/candidates/";

  private History() {}

  /** Fetches what {@code origin} has, which is truncated if it is shallow. A local clone also supplies its remote-tracking branches. */
  static void fetch(CheckoutGit git, String commit, boolean isLocal) throws IOException, InterruptedException {
    // Without --update-shallow, git omits the refs of a shallow repository, and succeeds.
    git.run(Stream.concat(Stream.of("fetch", "--quiet", "--update-shallow", "--tags", "origin", "+refs/heads/*:" + BRANCHES + "*"),
        isLocal ? Stream.of("+" + BRANCHES + "*:" + CANDIDATES + "remotes/origin/*") : Stream.empty()).toArray(String[]::new));
    git.run("fetch", "--quiet", "--update-shallow", "origin", commit);
    if (isLocal) {
      adopt(git);
    }
  }

  /** Completes a truncated history from the remotes of the local clone, or throws. The clone does not change. */
  static void complete(CheckoutGit git, GitRepository repository, Optional<LocalClone> clone) throws IOException, InterruptedException {
    String problem = "";
    if (clone.isPresent()) {
      for (Upstream remote : clone.get().remotes()) {
        try {
          remote.connect(git).run("fetch", "--quiet", "--unshallow", "--no-tags", "--no-write-fetch-head", Upstream.NAME,
              "+refs/heads/*:" + CANDIDATES + "remotes/origin/*", "+refs/tags/*:" + CANDIDATES + "tags/*");
          adopt(git);
          if (!git.isShallow()) {
            return;
          }
        } catch (IOException failure) {
          problem = "\n" + failure.getMessage();
        }
      }
    }
    throw new IncompleteCloneException("the check needs the full history; run git fetch --unshallow in the shallow clone "
        + repository.publicLocation().replaceFirst("/\\.git$", "") + problem);
  }

  /** Gives each candidate its name, unless an earlier ref has that name or conflicts with it, as {@code a} does with {@code a/b}. */
  private static void adopt(CheckoutGit git) throws IOException, InterruptedException {
    NavigableSet<String> refs = new TreeSet<>(git.lines("for-each-ref", "--format=%(refname)"));
    StringBuilder updates = new StringBuilder();
    for (String candidate : refs.stream().filter(ref -> ref.startsWith(CANDIDATES)).toList()) {
      String name = "refs/" + candidate.substring(CANDIDATES.length());
      if (!name.equals(BRANCHES + "HEAD") && isFree(name, refs)) {
        updates.append("create ").append(name).append(' ').append(candidate).append('\n');
      }
      updates.append("delete ").append(candidate).append('\n');
    }
    if (!updates.isEmpty()) {
      git.run(updates.toString().getBytes(UTF_8), "update-ref", "--stdin");
    }
  }

  private static boolean isFree(String name, NavigableSet<String> refs) {
    for (int end = name.length(); end > 0; end = name.lastIndexOf('/', end - 1)) {
      if (refs.contains(name.substring(0, end))) {
        return false;
      }
    }
    String next = refs.ceiling(name + "/");
    return next == null || !next.startsWith(name + "/");
  }
}
