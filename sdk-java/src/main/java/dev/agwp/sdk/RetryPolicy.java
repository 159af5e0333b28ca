package dev.agwp.sdk;

import dev.agwp.sdk.nullness.NullMarked;
import java.time.Duration;
import java.util.Optional;

/** Decides whether and when a client retries a failed call. The client consults the policy only if a retry is safe. */
@NullMarked
@FunctionalInterface
public interface RetryPolicy {
  /**
   * Returns the delay before the next try, or empty to throw the failure. Runs on the thread of the call.
   *
   * @param tries how many tries have failed, starting at 1
   * @param elapsed the time since the first try failed
   */
  Optional<Duration> delay(AgwpException failure, int tries, Duration elapsed);
}
