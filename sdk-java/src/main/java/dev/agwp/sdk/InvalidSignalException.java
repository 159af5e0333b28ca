package dev.agwp.sdk;

import dev.agwp.sdk.nullness.NullMarked;

/**
 * A signal's value does not fit the type that {@link ClaimedJob#waitForSignal} expects. If the handler does not catch this exception, the job becomes
 * dead with the reason {@code invalid_signal}. The message has the path of the mismatch, but never the value.
 */
@NullMarked
public final class InvalidSignalException extends RuntimeException {
  private static final long serialVersionUID = 1;

  InvalidSignalException(String message) {
    super(message);
  }
}
