package dev.agwp.server.retention;

import dev.agwp.server.storage.Database;
import java.util.concurrent.TimeUnit;

/** How far the removal of jobs is behind. Each replica looks for itself, since the one that has the turn may be the one that hangs. */
final class Overdue {
  private final Database database;
  private final Retention retention;
  private long nextNanos = System.nanoTime();
  private volatile long seconds;

  Overdue(Database database, Retention retention) {
    this.database = database;
    this.retention = retention;
  }

  long seconds() {
    return seconds;
  }

  void lookEachMinute() {
    if (System.nanoTime() - nextNanos >= 0) {
      look();
    }
  }

  void look() {
    nextNanos = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
    long ms = database.read(tx -> retention.shelves(tx).stream().mapToLong(RetentionMapper.of(tx)::overdueMs).reduce(0, Math::max));
    seconds = TimeUnit.MILLISECONDS.toSeconds(ms);
  }
}
