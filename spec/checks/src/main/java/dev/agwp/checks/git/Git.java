package dev.agwp.checks.git;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.agwp.spec.text.InvalidInputException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs git in the working directory. */
public final class Git {
  private static final int GRACE_SECONDS = 5;

  private Git() {}

  /** How a git command ended. */
  @SuppressWarnings("ArrayRecordComponent") // Results are not compared.
  public record Result(int status, byte[] output, String errors) {
    public boolean succeeded() {
      return status == 0;
    }

    /** Returns the output without its last line break. */
    public String text() {
      return new String(output, UTF_8).stripTrailing();
    }

    /** Returns the text, or nothing if the command failed. */
    public Optional<String> value() {
      return succeeded() ? Optional.of(text()) : Optional.empty();
    }

    /**
     * Returns the text.
     *
     * @param action what failed, such as "read the index"
     * @throws InvalidInputException with git's message, if the command failed
     */
    public String orThrow(String action) {
      return value().orElseThrow(() -> new InvalidInputException("Cannot " + action + ": " + errors));
    }
  }

  public static Result run(String... arguments) {
    return run(Map.of(), new byte[0], arguments);
  }

  /** Returns the variables that give git an identity for a commit that no person writes, if the user has configured none. */
  public static Map<String, String> fallbackIdentity() {
    return run("var", "GIT_COMMITTER_IDENT").succeeded() ? Map.of()
        : Map.of("GIT_AUTHOR_NAME", "agwp", "GIT_AUTHOR_EMAIL", "agwp@localhost", "GIT_COMMITTER_NAME", "agwp", "GIT_COMMITTER_EMAIL",
            "agwp@localhost");
  }

  /** Runs git with additional environment variables and standard input. A missing git is reported like any other failure. */
  public static Result run(Map<String, String> variables, byte[] input, String... arguments) {
    ProcessBuilder builder = new ProcessBuilder(Stream.concat(Stream.of("git"), Stream.of(arguments)).toList());
    builder.environment().putAll(variables);
    // Replacement objects would show other content than a worker checks out.
    builder.environment().putAll(Map.of("GIT_OPTIONAL_LOCKS", "0", "GIT_NO_REPLACE_OBJECTS", "1"));
    try {
      Process git = builder.start();
      CompletableFuture<byte[]> output = read(git.getInputStream());
      CompletableFuture<byte[]> errors = read(git.getErrorStream());
      new Thread(() -> feed(git, input), "git-input").start();
      if (!awaitExit(git)) {
        return new Result(-1, new byte[0], "git was stopped");
      }
      return new Result(git.exitValue(), output.join(), new String(errors.join(), UTF_8).strip());
    } catch (IOException missing) {
      return new Result(-1, new byte[0], "git cannot be run");
    }
  }

  private static CompletableFuture<byte[]> read(InputStream stream) {
    return CompletableFuture.supplyAsync(() -> {
      try (stream) {
        return stream.readAllBytes();
      } catch (IOException closed) {
        throw new UncheckedIOException(closed);
      }
    }, task -> new Thread(task, "git-output").start());
  }

  /** After an interrupt, git may still finish or clean up, but it must not wait for a passphrase or a stalled remote. */
  private static boolean awaitExit(Process git) {
    try {
      git.waitFor();
      return true;
    } catch (InterruptedException stopping) {
      boolean exited = git.onExit().thenApply(process -> true).completeOnTimeout(false, GRACE_SECONDS, TimeUnit.SECONDS).join();
      if (!exited) {
        git.descendants().forEach(ProcessHandle::destroy);
        git.destroy();
      }
      Thread.currentThread().interrupt();
      return exited;
    }
  }

  private static void feed(Process git, byte[] input) {
    try (OutputStream stream = git.getOutputStream()) {
      stream.write(input);
    } catch (IOException exited) {
      // The exit status reports why git stopped reading.
    }
  }
}
