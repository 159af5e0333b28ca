package dev.agwp.server.queue;

import dev.agwp.server.storage.Database;
import dev.agwp.server.waiting.DatabaseWork;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds up how many jobs have ended, which PostgreSQL notes job by job (ADR-0034). What is not added yet is counted as well, so it does not matter who
 * does it and when, but for how long a count takes.
 */
public final class EndedCounts extends DatabaseWork {
  private static final Logger LOG = LoggerFactory.getLogger(EndedCounts.class);
  private static final long EVERY_MS = 1_000;
  private static final int CHANGES_MAX = 20_000;

  private final Database database;

  public EndedCounts(Database database) {
    super("agwp-ended-counts", EVERY_MS, "update the counts of finished jobs");
    this.database = database;
  }

  @Override
  public void start() {
    // SQLite has one writer at a time, which adds each job as it ends.
    if (database.hasReplicas()) {
      super.start();
    }
  }

  @Override
  protected void work(boolean last) {
    while (database.inTransaction(tx -> QueueMapper.of(tx).addEnded(CHANGES_MAX)) == CHANGES_MAX) {
      LOG.debug("many jobs finished concurrently, counting the next batch");
    }
  }
}
