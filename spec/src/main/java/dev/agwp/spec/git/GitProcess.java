package dev.agwp.spec.git;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Runs the user's own git, so that credential helpers, LFS and signing work. */
public final class GitProcess {
  /** The same for all commands, because most of them can download objects, run a filter or hook, or wait for a passphrase. */
  public static final Duration TIMEOUT = Duration.ofHours(2);
  private static final Duration INTERRUPT_GRACE = Duration.ofSeconds(5);
  /** A process that git has left behind, such as an SSH master, can keep the output open. */
  private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(5);

  private GitProcess() {}

  /** Returns a git command that ignores replacement objects, which would show other content than a commit has. */
  public static ProcessBuilder command(String... arguments) {
    ProcessBuilder git = new ProcessBuilder(Stream.concat(Stream.of("git"), Stream.of(arguments)).toList());
    git.environment().put("GIT_NO_REPLACE_OBJECTS", "1");
    return git;
  }

  /** Waits for git with the default limits. After an interrupt, git may still finish or clean up, but not wait for a stalled remote. */
  public static GitResult await(Process git, byte[] input) {
    return await(git, input, TIMEOUT, INTERRUPT_GRACE, () -> {});
  }

  /**
   * Writes git's input, collects its output, and stops git after the timeout or an interrupt. The thread stays interrupted.
   *
   * @param grace how long git may continue after an interrupt
   * @param cleanUp runs when the wait is over, before git is stopped or the rest of its output is read
   */
  public static GitResult await(Process git, byte[] input, Duration timeout, Duration grace, Runnable cleanUp) {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    CompletableFuture<Void> streams = CompletableFuture.allOf(copy(new ByteArrayInputStream(input), git.getOutputStream()),
        copy(git.getInputStream(), output), copy(git.getErrorStream(), errors));
    Optional<String> stopped = awaitExit(git, timeout, grace);
    cleanUp.run();
    if (stopped.isPresent()) {
      git.descendants().forEach(ProcessHandle::destroy);
      git.toHandle().destroy();
      return GitResult.unfinished(stopped.get());
    }
    streams.completeOnTimeout(null, DRAIN_TIMEOUT.toMillis(), MILLISECONDS).join();
    return new GitResult(git.exitValue(), output.toByteArray(), errors.toString(UTF_8).strip());
  }

  /** Returns the reason to stop git, or nothing if git has exited. */
  private static Optional<String> awaitExit(Process git, Duration timeout, Duration grace) {
    try {
      return git.waitFor(timeout.toMillis(), MILLISECONDS) ? Optional.empty() : Optional.of("git timed out after " + timeout.toMinutes() + " min");
    } catch (InterruptedException stopping) {
      boolean exited = git.onExit().thenApply(process -> true).completeOnTimeout(false, grace.toMillis(), MILLISECONDS).join();
      Thread.currentThread().interrupt();
      return exited ? Optional.empty() : Optional.of("git was stopped");
    }
  }

  private static CompletableFuture<Void> copy(InputStream from, OutputStream to) {
    return CompletableFuture.runAsync(() -> {
      try (from; to) {
        from.transferTo(to);
      } catch (IOException exited) {
        // The exit status reports why git closed the stream.
      }
    }, task -> {
      Thread thread = new Thread(task, "git-stream");
      thread.setDaemon(true);
      thread.start();
    });
  }
}
