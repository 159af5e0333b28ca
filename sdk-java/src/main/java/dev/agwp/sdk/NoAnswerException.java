package dev.agwp.sdk;

import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.nullness.Nullable;

/**
 * No answer came, so whether the server did what was asked is not known. Its code is {@code unavailable} and its status 0.
 *
 * <p>The client has repeated the call already where the contract makes that safe.
 */
@NullMarked
public final class NoAnswerException extends AgwpException {
  private static final long serialVersionUID = 1;

  NoAnswerException(Refusal refusal, @Nullable Throwable cause) {
    super(refusal, cause);
  }
}
