package dev.agwp.sdk.worker.git;

import dev.agwp.sdk.nullness.NullMarked;
import java.io.IOException;

/** The repository responded, but does not have the commit. */
@NullMarked
public final class CommitNotFoundException extends IOException {
  private static final long serialVersionUID = 1;

  CommitNotFoundException(String message, IOException cause) {
    super(message, cause);
  }
}
