package dev.agwp.server.request;

import static dev.agwp.server.problem.ErrorCode.UNAVAILABLE;

import dev.agwp.server.problem.ApiException;
import jakarta.annotation.Nullable;
import java.sql.Connection;
import java.util.concurrent.CompletableFuture;

/**
 * The time by which the thread of a request must respond (ADR-0058). {@link Deadlines} enforces it.
 *
 * <p>A deadline binds only that thread, until the thread has finished with the request. On other threads, such as those that serve long polls, it
 * behaves like {@link #NONE}.
 */
public interface Deadline {
  /** For background work. */
  Deadline NONE = new Deadline() {};

  default boolean hasPassed() {
    return false;
  }

  /** Returns the given milliseconds, or fewer if fewer are left, and at least 1. For waits that an interrupt does not end. */
  default long remainingMs(long maxMs) {
    return maxMs;
  }

  /** Sets the database connection to abort when the deadline passes, or null for none. */
  default void abortOnTimeout(@Nullable Connection connection) {}

  /** Fails the response of a long poll if it is still incomplete this many seconds after the deadline. Returns the response. */
  default <T> CompletableFuture<T> limitLongPoll(int waitSeconds, CompletableFuture<T> response) {
    return response;
  }

  /** Whether the thread was stuck, so that the client has already received a timeout error instead of the thread's response. */
  default boolean wasStuck() {
    return false;
  }

  /** Returns the error for a passed deadline. Clears the interrupt, which would otherwise break the writing of the response. */
  static ApiException exceeded() {
    Thread.interrupted();
    return new ApiException(UNAVAILABLE, "the call timed out and may have been applied; retry only if it is idempotent");
  }
}
