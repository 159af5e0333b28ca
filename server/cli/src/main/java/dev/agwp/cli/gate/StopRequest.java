package dev.agwp.cli.gate;

import dev.agwp.spec.text.DisplayText;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Turns a timeout, SIGINT or SIGTERM into an interrupt of the calling thread, and lets that thread clean up and choose the exit status. */
public final class StopRequest {
  /** How long a signal waits for the cleanup. */
  private static final int CLEANUP_SECONDS = 15;
  private static final String INTERRUPTED = "Interrupted.";

  private final Thread thread = Thread.currentThread();
  private final CompletableFuture<Integer> exitStatus = new CompletableFuture<>();
  private final Thread shutdownHook;
  private Optional<String> reason = Optional.empty();
  private boolean armed = true;

  /** @param fallbackStatus the exit status after a signal if the cleanup takes too long */
  public StopRequest(Optional<Duration> timeout, int fallbackStatus) {
    shutdownHook = new Thread(() -> {
      request(INTERRUPTED);
      // The JVM would otherwise exit with 128 plus the number of the signal.
      Runtime.getRuntime().halt(exitStatus.completeOnTimeout(fallbackStatus, CLEANUP_SECONDS, TimeUnit.SECONDS).join());
    }, "agwp-stop");
    Runtime.getRuntime().addShutdownHook(shutdownHook);
    timeout.ifPresent(limit -> CompletableFuture.delayedExecutor(limit.toMillis(), TimeUnit.MILLISECONDS)
        .execute(() -> request("Timed out after " + DisplayText.length(limit) + ".")));
  }

  private synchronized void request(String why) {
    if (armed) {
      armed = false;
      reason = Optional.of(why);
      thread.interrupt();
    }
  }

  public synchronized Optional<String> reason() {
    return reason;
  }

  synchronized boolean hasTimedOut() {
    return reason.filter(why -> !why.equals(INTERRUPTED)).isPresent();
  }

  /** Repeats the interrupt if a stop was requested, because {@link #disarm} has cleared it. */
  synchronized void interruptAgain() {
    if (reason.isPresent()) {
      thread.interrupt();
    }
  }

  /** Ends the phase that can be interrupted, and clears a pending interrupt. */
  public synchronized void disarm() {
    armed = false;
    Thread.interrupted();
  }

  public void finish(int status) {
    disarm();
    exitStatus.complete(status);
    try {
      Runtime.getRuntime().removeShutdownHook(shutdownHook);
    } catch (IllegalStateException shuttingDown) {
      // The hook ends the process with the status.
    }
  }
}
