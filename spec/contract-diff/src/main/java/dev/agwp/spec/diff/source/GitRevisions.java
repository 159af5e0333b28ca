package dev.agwp.spec.diff.source;

import dev.agwp.spec.git.GitProcess;
import dev.agwp.spec.git.GitResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the files and the history of a git repository. */
public final class GitRevisions {
  /** What a short name can stand for, as in gitrevisions(7). */
  private static final List<String> LONG_NAMES = List.of("refs/%s", "refs/tags/%s", "refs/heads/%s", "refs/remotes/%s", "refs/remotes/%s/HEAD");
  private static final String NAME_AND_COMMIT = "--format=%(refname) %(if)%(*objectname)%(then)%(*objectname)%(else)%(objectname)%(end)";
  private static final Pattern OF_REMOTE = Pattern.compile("(?:refs/remotes/)?([^/]+)/([\\w./-]+)");
  private static final String GIT_DIR = "GIT_DIR";
  private static final String REGULAR_FILE_MODE = "100";

  private GitRevisions() {}

  /**
   * A file of a revision, by way of symbolic links as in a checkout; git follows none in the index.
   *
   * @throws IOException with what git says, and what may help
   */
  public static byte[] file(Path folder, String revisionAndPath) throws IOException {
    String revision = revisionAndPath.split("[:~^]", 2)[0];
    refuseAmbiguous(folder, revision);
    // That tells the hash of what it has found; of all else the second call says best what is wrong.
    String found = revision.isEmpty() ? "" : new String(
        run(folder, revisionAndPath + "\n", "cat-file", "--batch-check=%(objectname)", "--follow-symlinks"), StandardCharsets.UTF_8).strip();
    try {
      return run(folder, "", "cat-file", "blob", found.matches("\\p{XDigit}{40,}") ? found : revisionAndPath);
    } catch (IOException failed) {
      throw revision.isEmpty() ? failed : new IOException(failed.getMessage() + advice(folder, revision, revisionAndPath.split(":")[0]));
    }
  }

  /** @param name with which {@code revision} begins, as {@code origin/main} in {@code origin/main~1} */
  private static String advice(Path folder, String name, String revision) throws IOException {
    if (has(folder, revision)) {
      return "; check the path; a new document can be compared only after it is in the base revision";
    }
    Matcher remote = OF_REMOTE.matcher(name);
    if (remote.matches() && !has(folder, name) && lines(folder, "remote").contains(remote.group(1))) {
      // A clone of one branch keeps no other that it fetches, unless it is told where.
      return "; fetch it: git fetch %1$s %2$s:refs/remotes/%1$s/%2$s".formatted(remote.group(1), remote.group(2));
    }
    return isShallow(folder) ? "; this is a shallow clone: fetch the revision with git fetch" : "";
  }

  /** All files of the repository in a revision. */
  public static GitFiles revisionFiles(Path folder, String revision) throws IOException {
    String name = revision.split("[:~^]", 2)[0];
    String root = root(folder);
    refuseAmbiguous(folder, name);
    if (!has(folder, revision + "^{tree}")) {
      throw new IOException("git has no such revision" + advice(folder, name, revision));
    }
    GitFiles files = new GitFiles(new HashSet<>(), new HashSet<>());
    for (String entry : entries(folder, "ls-tree", "-r", "-z", revision, "--", root)) {
      String path = entry.substring(entry.indexOf('\t') + 1);
      files.paths().add(path);
      if (!entry.startsWith(REGULAR_FILE_MODE)) {
        files.links().add(path);
      }
    }
    return files;
  }

  /** All files of the repository that are tracked or not ignored, relative to the directory. A tracked file may have been deleted. */
  public static List<String> workingFiles(Path folder) throws IOException {
    return entries(folder, "ls-files", "-z", "--cached", "--others", "--exclude-standard", "--", root(folder));
  }

  private static String root(Path folder) throws IOException {
    return lines(folder, "rev-parse", "--show-cdup").stream().findFirst().orElse(".");
  }

  private static List<String> entries(Path folder, String... arguments) throws IOException {
    return Stream.of(new String(run(folder, "", arguments), StandardCharsets.UTF_8).split("\0")).filter(entry -> !entry.isEmpty()).toList();
  }

  public static boolean isShallow(Path folder) throws IOException {
    return lines(folder, "rev-parse", "--is-shallow-repository").contains("true");
  }

  /** @throws IOException with what git says, when it fails */
  private static byte[] run(Path folder, String input, String... arguments) throws IOException {
    return output(inWorkTree(folder, arguments), input);
  }

  /** Starts a process that responds to each line such as {@code revisionAndPath} with the type, size and content of that object. */
  static Process batch(Path folder, String revisionAndPath) throws IOException {
    String revision = revisionAndPath.split("[:~^]", 2)[0];
    refuseAmbiguous(folder, revision);
    String links = revision.isEmpty() ? "--no-follow-symlinks" : "--follow-symlinks";
    return start(inWorkTree(folder, "cat-file", "--batch=%(objecttype) %(objectsize)", links).redirectError(ProcessBuilder.Redirect.DISCARD));
  }

  private static ProcessBuilder inWorkTree(Path folder, String... arguments) {
    ProcessBuilder git = command(folder, arguments);
    // A hook of a linked worktree has it, and with it git takes any folder for the top of the tree.
    if (System.getenv(GIT_DIR) != null && System.getenv("GIT_WORK_TREE") == null && isInRepository(folder, System.getenv(GIT_DIR))) {
      git.environment().remove(GIT_DIR);
    }
    return git;
  }

  private static boolean isInRepository(Path folder, String gitDir) {
    ProcessBuilder find = command(folder, "rev-parse", "--absolute-git-dir");
    find.environment().remove(GIT_DIR);
    try {
      return Files.isSameFile(Path.of(new String(output(find, ""), StandardCharsets.UTF_8).strip()), folder.resolve(gitDir));
    } catch (IOException inNone) {
      return false;
    }
  }

  private static ProcessBuilder command(Path folder, String... arguments) {
    return GitProcess.command(arguments).directory(folder.toAbsolutePath().toFile());
  }

  private static Process start(ProcessBuilder command) throws IOException {
    try {
      return command.start();
    } catch (IOException missing) {
      throw new IOException("revisions need git on the PATH", missing);
    }
  }

  private static byte[] output(ProcessBuilder command, String input) throws IOException {
    GitResult result = GitProcess.await(start(command), input.getBytes(StandardCharsets.UTF_8));
    if (!result.succeeded()) {
      throw new IOException("git: " + result.errors().replaceAll("\\s*\\n", "; "));
    }
    return result.output();
  }

  /** False too where there is no git, or no repository. */
  public static boolean has(Path folder, String revisionAndPath) {
    try {
      run(folder, "", "cat-file", "-e", revisionAndPath);
      return true;
    } catch (IOException none) {
      return false;
    }
  }

  /**
   * Of a tag and a branch that have one name git takes the tag, and whoever can push one would choose the base of a gate.
   *
   * @param name of a tag or branch, such as {@code origin/main}, or the beginning of a hash; empty for the index
   * @throws IOException when it is short for the names of different commits
   */
  private static void refuseAmbiguous(Path folder, String name) throws IOException {
    if (name.isEmpty()) {
      return;
    }
    List<String> meanings = LONG_NAMES.stream().map(form -> form.formatted(name)).toList();
    Map<String, String> commits = new TreeMap<>();
    for (String line : lines(folder, Stream.concat(Stream.of("for-each-ref", NAME_AND_COMMIT), meanings.stream()).toArray(String[]::new))) {
      commits.put(line.split(" ")[0], line.split(" ")[1]);
    }
    // Git also lists all whose names go on after a slash.
    commits.keySet().retainAll(meanings);
    if (!commits.isEmpty() && name.matches("\\p{XDigit}{7,39}")) {
      lines(folder, "rev-parse", "--disambiguate=" + name).forEach(hash -> commits.put(hash, hash));
    }
    if (Set.copyOf(commits.values()).size() > 1) {
      throw new IOException(name + " is ambiguous: " + String.join(" and ", commits.keySet()) + " are different commits; specify the full name");
    }
  }

  public static List<String> lines(Path folder, String... arguments) throws IOException {
    return new String(run(folder, "", arguments), StandardCharsets.UTF_8).lines().filter(line -> !line.isEmpty()).toList();
  }
}
