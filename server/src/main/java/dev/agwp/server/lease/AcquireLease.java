package dev.agwp.server.lease;

import dev.agwp.server.message.AcquireLeaseRequest;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.storage.Database;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** acquireLease: leases paths at once, or waits for them without holding a thread. */
final class AcquireLease {
  static final int TTL_SECONDS_DEFAULT = 60;
  private static final int WAIT_SECONDS_DEFAULT = 0;

  private final Database database;
  private final LeaseWaiters waiters;

  AcquireLease(Database database, LeaseWaiters waiters) {
    this.database = database;
    this.waiters = waiters;
  }

  CompletionStage<Attempt> run(RequestContext context, AcquireLeaseRequest request) {
    Acquiring asked = Acquiring.of(context.caller(), request);
    int waitSeconds = request.getWaitSeconds() == null ? WAIT_SECONDS_DEFAULT : request.getWaitSeconds();
    if (waitSeconds > 0) {
      return waiters.acquireOrWait(context, asked, waitSeconds);
    }
    Attempt attempt = Grant.attempt(database, context.deadline(), asked, (tx, tried) -> {});
    if (!attempt.isGranted()) {
      throw attempt.blocker().refusal(asked);
    }
    return CompletableFuture.completedFuture(attempt);
  }
}
