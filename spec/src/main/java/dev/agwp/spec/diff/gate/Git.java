package dev.agwp.spec.diff.gate;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Asks the git of the machine. */
final class Git {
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

  static List<String> lines(Path folder, String... arguments) throws IOException {
    return new String(run(folder, arguments), StandardCharsets.UTF_8).lines().filter(line -> !line.isEmpty()).toList();
  }
}
