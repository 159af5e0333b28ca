package dev.agwp.checks.git;

import dev.agwp.spec.git.GitProcess;
import dev.agwp.spec.git.GitResult;
import java.io.IOException;
import java.util.Map;

/** Runs git in the working directory. */
public final class Git {
  private Git() {}

  public static GitResult run(String... arguments) {
    return run(Map.of(), new byte[0], arguments);
  }

  /** Returns the variables that give git an identity for a commit that no person writes, if the user has configured none. */
  public static Map<String, String> fallbackIdentity() {
    return run("var", "GIT_COMMITTER_IDENT").succeeded() ? Map.of()
        : Map.of("GIT_AUTHOR_NAME", "agwp", "GIT_AUTHOR_EMAIL", "agwp@localhost", "GIT_COMMITTER_NAME", "agwp", "GIT_COMMITTER_EMAIL",
            "agwp@localhost");
  }

  /** Runs git with additional environment variables and standard input. A missing git is reported like any other failure. */
  public static GitResult run(Map<String, String> variables, byte[] input, String... arguments) {
    ProcessBuilder git = GitProcess.command(arguments);
    git.environment().putAll(variables);
    git.environment().put("GIT_OPTIONAL_LOCKS", "0");
    try {
      return GitProcess.await(git.start(), input);
    } catch (IOException missing) {
      return GitResult.unfinished("git cannot be run");
    }
  }
}
