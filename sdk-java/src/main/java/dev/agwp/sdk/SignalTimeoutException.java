package dev.agwp.sdk;

import dev.agwp.sdk.nullness.NullMarked;

/**
 * No signal arrived before the timeout of {@link ClaimedJob#waitForSignal}. Every later attempt sees the same timeout, so if the handler does not
 * catch this exception, the job becomes dead with the reason {@code signal_timeout}.
 */
@NullMarked
public final class SignalTimeoutException extends RuntimeException {
  private static final long serialVersionUID = 1;

  SignalTimeoutException(String name) {
    super("signal " + name + " did not arrive before its timeout");
  }
}
