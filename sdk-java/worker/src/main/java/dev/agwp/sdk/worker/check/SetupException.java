package dev.agwp.sdk.worker.check;

import dev.agwp.checks.run.SetupFailure;
import dev.agwp.sdk.nullness.NullMarked;

/** A check could not start, so it has no outcome. */
@NullMarked
public final class SetupException extends Exception {
  private static final long serialVersionUID = 1;

  private final SetupFailure failure;

  public SetupException(SetupFailure failure, String message) {
    super(message);
    this.failure = failure;
  }

  public SetupFailure failure() {
    return failure;
  }
}
