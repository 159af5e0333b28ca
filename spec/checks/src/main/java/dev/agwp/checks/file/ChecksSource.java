package dev.agwp.checks.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.agwp.checks.git.Git;
import dev.agwp.checks.git.GitCommit;
import dev.agwp.spec.git.GitResult;
import dev.agwp.spec.text.InvalidInputException;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A checks file and where it came from.
 *
 * @param description names the source for a person
 * @param isOwn whether the file is the commit's own or is on disk, and not that of another revision
 * @param notes what the user may not expect, such as a difference from the commit's own file
 */
public record ChecksSource(ChecksFile file, String description, boolean isOwn, List<String> notes) {
  public static final String DEFAULT_PATH = "checks.yaml";
  /** More than 1,000 checks need. It keeps a wrong file from exhausting the heap. */
  private static final int MAX_BYTES = 16 << 20;
  private static final Pattern REVISION_AND_PATH = Pattern.compile("(?![./]|[A-Za-z]:\\\\)([^:]+):(.+)");

  /**
   * Reads the checks for a commit.
   *
   * @param argument a file or {@code REVISION:PATH}; by default, the commit's own {@value #DEFAULT_PATH}
   * @throws InvalidInputException if the file is missing or invalid
   */
  public static ChecksSource read(Optional<String> argument, GitCommit commit) {
    if (argument.isEmpty()) {
      return ofCommit(commit, DEFAULT_PATH).orElseThrow(() -> missing(commit, DEFAULT_PATH));
    }
    String name = argument.get();
    Matcher inGit = REVISION_AND_PATH.matcher(name);
    // A commit could contain a file that is named like the protected branch's, so only an untracked file takes precedence.
    if (inGit.matches() && !(new File(name).isFile() && !isInGit(inGit.group(1), name))) {
      Optional<String> revision = resolve(inGit.group(1));
      byte[] content =
          revision.flatMap(id -> blob(id, inGit.group(2))).orElseThrow(() -> new InvalidInputException("Cannot read the checks file " + name
              + (revision.isPresent() ? ": the revision has no such file. To introduce a checks file, merge it before you require it."
                  : ": the repository has no such revision. Fetch the revision first; for a file with a colon in its name, write ./" + name)));
      return of(content, name, name + " (" + revision.orElseThrow().substring(0, 12) + ")", revision.orElseThrow().equals(commit.id()), commit,
          inGit.group(2));
    }
    try (InputStream file = new FileInputStream(name)) {
      Path relative = Path.of("").toAbsolutePath().relativize(Path.of(name).toAbsolutePath());
      return of(file.readNBytes(MAX_BYTES + 1), name, "the file " + name, true, commit, "./" + relative);
    } catch (IOException unreadable) {
      throw new InvalidInputException("Cannot read the checks file: " + unreadable.getMessage());
    }
  }

  /** Reads the commit's own file, if it has one. */
  public static Optional<ChecksSource> ofCommit(GitCommit commit, String path) {
    return fileIn(commit, path).map(content -> new ChecksSource(parse(content, path), path + " of the commit itself", true, List.of()));
  }

  /** Reads the base's file, if it has one. */
  public static Optional<ChecksSource> ofBase(Base base, String path) {
    String name = base.name() + ":" + path;
    return fileIn(base.tip(), path)
        .map(content -> new ChecksSource(parse(content, name), name + " (" + base.tip().abbreviated() + ")", false, List.of()));
  }

  /** A file that cannot be read, as in a partial clone that is offline, must not count as a missing one. */
  private static Optional<byte[]> fileIn(GitCommit commit, String path) {
    Optional<byte[]> content = blob(commit.id(), path);
    String name = commit.abbreviated() + ":" + path;
    String root = path.startsWith("./") || path.startsWith("../") ? "--no-full-tree" : "--full-tree";
    if (content.isEmpty() && !Git.run("ls-tree", root, commit.id(), "--", path).orThrow("read the checks file " + name).isEmpty()) {
      throw new InvalidInputException("Cannot read the checks file " + name + ": it is not a file, or this clone lacks its content.");
    }
    return content;
  }

  static InvalidInputException missing(GitCommit commit, String path) {
    return new InvalidInputException(
        "Commit " + commit.abbreviated() + " has no " + path + ". Create the file with agwp init and commit it, or specify a checks file.");
  }

  /** As {@link #read}, but by default falls back to the work tree's file, so that a new one can be tried before it is committed. */
  public static ChecksSource readLocal(Optional<String> argument, GitCommit commit) {
    if (argument.isEmpty() && fileIn(commit, DEFAULT_PATH).isEmpty()) {
      String uncommitted = Git.run("rev-parse", "--show-cdup").text() + DEFAULT_PATH;
      return read(Optional.of(uncommitted).filter(file -> new File(file).isFile()), commit);
    }
    return read(argument, commit);
  }

  /** Git prefers a tag to a branch of the same name, and anyone who can push a tag could then replace the checks. */
  static Optional<String> resolve(String revision) {
    GitResult found = Git.run(Map.of("LC_ALL", "C"), new byte[0], "-c", "core.warnAmbiguousRefs=true", "rev-parse", "--verify", "--end-of-options",
        revision);
    if (found.succeeded() && found.errors().contains("ambiguous")) {
      throw new InvalidInputException("The revision " + revision + " is ambiguous; specify a full name, such as refs/heads/main.");
    }
    return found.value();
  }

  private static boolean isInGit(String revision, String file) {
    return Git.run("rev-parse", "--verify", "--quiet", "--end-of-options", revision).succeeded()
        || Git.run("--literal-pathspecs", "ls-files", "--error-unmatch", "--", Path.of(file).getName(0).toString()).succeeded();
  }

  private static ChecksSource of(byte[] content, String name, String description, boolean isOwn, GitCommit commit, String pathInCommit) {
    boolean differs =
        blob(commit.id(), pathInCommit).or(() -> blob(commit.id(), DEFAULT_PATH)).filter(own -> !lines(own).equals(lines(content))).isPresent();
    return new ChecksSource(parse(content, name), description, isOwn,
        differs ? List.of("The checks come from " + description + ", which differs from the commit's own checks file.") : List.of());
  }

  private static ChecksFile parse(byte[] content, String name) {
    if (content.length > MAX_BYTES) {
      throw new InvalidInputException(name + " exceeds 16 MiB, which is too large for a checks file.");
    }
    return ChecksFile.parse(content, name);
  }

  private static List<String> lines(byte[] content) {
    return new String(content, ISO_8859_1).lines().toList();
  }

  private static Optional<byte[]> blob(String revision, String path) {
    return Optional.of(Git.run("cat-file", "blob", "--end-of-options", revision + ":" + path)).filter(GitResult::succeeded).map(GitResult::output);
  }
}
