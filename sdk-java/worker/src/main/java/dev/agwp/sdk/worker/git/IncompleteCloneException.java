package dev.agwp.sdk.worker.git;

import java.io.IOException;

/** A shallow or partial clone has the commit, but cannot supply all that the check needs. The message starts with the remedy. */
final class IncompleteCloneException extends IOException {
  private static final long serialVersionUID = 1;

  IncompleteCloneException(String message) {
    super(message);
  }
}
