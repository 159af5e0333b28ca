package dev.agwp.sdk;

import dev.agwp.sdk.nullness.NullMarked;

/** A worker requires fencing, but the server does not report that it checks fencing tokens. The worker has released the jobs that it claimed. */
@NullMarked
public final class UnfencedServerException extends RuntimeException {
  private static final long serialVersionUID = 1;

  UnfencedServerException() {
    super("the server does not report that it checks fencing tokens (fencing_enforced), so the claimed jobs were released. "
        + "Upgrade the server, or do not use requireFencing");
  }
}
