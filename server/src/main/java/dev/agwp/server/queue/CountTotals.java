package dev.agwp.server.queue;

import dev.agwp.server.storage.Database;
import dev.agwp.server.waiting.DatabaseWork;

/** On PostgreSQL, adds the changes of {@link JobCounts} to the totals. Reads include the pending changes, so this only keeps them fast. */
public final class CountTotals extends DatabaseWork {
  private static final long INTERVAL_MS = 1_000;
  private static final int BATCH_SIZE = 20_000;

  private final Database database;

  public CountTotals(Database database) {
    super("agwp-count-totals", INTERVAL_MS, "update the counts of jobs");
    this.database = database;
  }

  @Override
  public void start() {
    if (database.hasReplicas()) {
      super.start();
    }
  }

  @Override
  protected void work(boolean last) {
    int summed;
    do {
      summed = database.inTransaction(tx -> CountMapper.of(tx).sumChanges(BATCH_SIZE));
    } while (summed == BATCH_SIZE);
  }
}
