package dev.agwp.sdk;

import dev.agwp.sdk.nullness.NullMarked;

/** A worker has shut down after it left a handler running. The worker's log names the job. */
@NullMarked
public final class AbandonedHandlerException extends IllegalStateException {
  private static final long serialVersionUID = 1;

  AbandonedHandlerException(String label) {
    super("worker " + label + " abandoned a running handler");
  }
}
