package dev.agwp.sdk;

import dev.agwp.sdk.nullness.NullMarked;

/**
 * Unwinds a handler whose claim has been released for a sleep, a signal or children. This is not a failure: let it propagate. The worker reports
 * nothing, even if the handler catches it.
 */
@NullMarked
public class WaitingException extends RuntimeException {
  private static final long serialVersionUID = 1;

  WaitingException(String message) {
    super(message, null, true, false);
  }
}
