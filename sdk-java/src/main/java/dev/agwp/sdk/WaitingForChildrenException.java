package dev.agwp.sdk;

import dev.agwp.sdk.nullness.NullMarked;

/**
 * Unwinds a handler after {@link ClaimedJob#children} has released the claim. This is not a failure: let it propagate. The worker reports nothing,
 * even if the handler catches it.
 */
@NullMarked
public final class WaitingForChildrenException extends WaitingException {
  private static final long serialVersionUID = 1;

  WaitingForChildrenException(String jobId) {
    super("job " + jobId + " is waiting for its children; the handler runs again when they have finished");
  }
}
