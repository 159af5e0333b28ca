package dev.agwp.server.job.idempotency;

import dev.agwp.server.storage.Database;
import dev.agwp.server.waiting.DatabaseWork;

/** Deletes request IDs after their 24 hours. Every replica runs one. */
public final class ExpiredRequests extends DatabaseWork {
  private static final long INTERVAL_MS = 5_000;
  private static final int BATCH_SIZE = 1_000;

  private final Database database;

  public ExpiredRequests(Database database) {
    super("agwp-expired-requests", INTERVAL_MS, "delete expired request IDs");
    this.database = database;
  }

  @Override
  protected void work(boolean last) {
    boolean more = !isStopping() && database.read(tx -> RequestMapper.of(tx).anyExpired());
    while (more && !isStopping()) {
      more = database.inTransaction(tx -> RequestMapper.of(tx).deleteExpired(BATCH_SIZE)) == BATCH_SIZE;
    }
  }
}
