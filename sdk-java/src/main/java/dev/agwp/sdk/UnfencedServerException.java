package dev.agwp.sdk;

import dev.agwp.sdk.nullness.NullMarked;

/**
 * A worker that requires fencing met a server that does not say it checks fencing tokens: one before release 1.2.0. The jobs it gave
 * were handed back. Upgrade the servers, all of them, before the workers require it.
 */
@NullMarked
public final class UnfencedServerException extends RuntimeException {
  private static final long serialVersionUID = 1;

  UnfencedServerException() {
    super("the server does not report that it checks fencing tokens (fencing_enforced, since release 1.2.0), so the claimed jobs were released. "
        + "Upgrade the server, or do not use requireFencing");
  }
}
