package dev.agwp.sdk.worker.git;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Creates the repository that a check with {@code inputs} runs in. Its one commit depends only on those files, as the input digest does. */
final class InputRepository {
  /** The date is 2000-01-01, because builds use it for ZIP entries, which cannot be older than 1980. */
  private static final String COMMIT = """
      tree %s
      author agwp <agwp@localhost> 946684800 +0000
      committer agwp <agwp@localhost> 946684800 +0000

      Inputs
      """;
  /** The digest does not cover the worker's git configuration, which could change line endings or run filters and hooks. */
  private static final List<String> OPTIONS = List.of("-c", "core.attributesFile=/dev/null", "-c", "core.hooksPath=/dev/null", "-c",
      "core.autocrlf=false", "-c", "core.symlinks=true", "-c", "core.logAllRefUpdates=false");

  private InputRepository() {}

  /**
   * Commits the index of another repository to a new one, and checks the commit out. No other object is copied.
   *
   * @param source runs in {@code scratch}, and has the inputs in its index
   * @param directory an empty directory for the new repository
   */
  static void create(GitRepository repository, Duration killGrace, CheckoutGit source, Path scratch, Path directory)
      throws IOException, InterruptedException {
    CheckoutGit git = new CheckoutGit(repository, killGrace, directory, OPTIONS, Map.of("GIT_DEFAULT_HASH", source.resolve("--show-object-format"),
        "GIT_CONFIG_GLOBAL", "/dev/null", "GIT_CONFIG_NOSYSTEM", "1", "GIT_ATTR_NOSYSTEM", "1"));
    git.run("init", "--quiet", "--template=");
    Path content = Files.writeString(scratch.resolve("commit"), COMMIT.formatted(objectId(source, "write-tree")));
    String commit = objectId(source, "hash-object", "-w", "-t", "commit", "--no-filters", content.toString());
    Path revisions = Files.writeString(scratch.resolve("revisions"), commit + "\n");
    source.run(Redirect.from(revisions.toFile()), "pack-objects", "--quiet", "--revs", "--window=0", directory + "/.git/objects/pack/pack");
    git.run("update-ref", "--no-deref", "HEAD", commit);
    git.run("read-tree", "HEAD");
    git.run("checkout-index", "--all", "--index");
  }

  private static String objectId(CheckoutGit git, String... arguments) throws IOException, InterruptedException {
    return String.join("", git.list(arguments)).strip();
  }
}
