package dev.agwp.spec.diff.gate;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Asks the git of the machine. */
final class Git {
  /** What a short name can stand for, as in gitrevisions(7). */
  private static final List<String> LONG_NAMES = List.of("refs/%s", "refs/tags/%s", "refs/heads/%s", "refs/remotes/%s", "refs/remotes/%s/HEAD");
  private static final String NAME_AND_COMMIT = "--format=%(refname) %(if)%(*objectname)%(then)%(*objectname)%(else)%(objectname)%(end)";

  private Git() {}

  /** @throws IOException with what git says, when it fails */
  static byte[] run(Path folder, String... arguments) throws IOException {
    Process git;
    try {
      git = new ProcessBuilder(Stream.concat(Stream.of("git"), Stream.of(arguments)).toList()).directory(folder.toAbsolutePath().toFile()).start();
    } catch (IOException missing) {
      throw new IOException("revisions need git on the PATH", missing);
    }
    git.getOutputStream().close();
    byte[] content = git.getInputStream().readAllBytes();
    // What git says of a mistake is shorter than what its pipe holds.
    String error = new String(git.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
    if (git.onExit().join().exitValue() != 0) {
      throw new IOException("git says " + error.strip().replaceAll("\\s*\\n", "; "));
    }
    return content;
  }

  /** False too where there is no git, or no repository. */
  static boolean has(Path folder, String revisionAndPath) {
    try {
      run(folder, "cat-file", "-e", revisionAndPath);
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
  static void refuseAmbiguous(Path folder, String name) throws IOException {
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
      throw new IOException(name + " is short for " + String.join(" and ", commits.keySet()) + ", which differ; write the one that you mean in full");
    }
  }

  static List<String> lines(Path folder, String... arguments) throws IOException {
    return new String(run(folder, arguments), StandardCharsets.UTF_8).lines().filter(line -> !line.isEmpty()).toList();
  }
}
