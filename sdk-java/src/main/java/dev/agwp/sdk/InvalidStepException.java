package dev.agwp.sdk;

import dev.agwp.sdk.nullness.NullMarked;

/**
 * A step cannot be saved or replayed, and a retry would not help. The job becomes dead even if the handler catches this exception, and the attempt's
 * later steps, children, sleeps and waits throw it again.
 */
@NullMarked
public final class InvalidStepException extends IllegalStateException {
  private static final long serialVersionUID = 1;

  private final String reason;

  InvalidStepException(String reason, String message) {
    super(message);
    this.reason = reason;
  }

  /** The reason in the job's {@code last_error}: {@code invalid_step} or {@code children_mismatch}. */
  public String reason() {
    return reason;
  }
}
