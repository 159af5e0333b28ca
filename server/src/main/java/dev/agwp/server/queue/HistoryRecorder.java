package dev.agwp.server.queue;

import dev.agwp.server.problem.ApiException;
import dev.agwp.server.queue.QueueActivity.Sample;
import dev.agwp.server.storage.Database;
import dev.agwp.server.waiting.DatabaseWork;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ibatis.exceptions.PersistenceException;

/** Samples backlogs, stores this replica's {@link QueueActivity} in the background, and deletes old statistics. */
public final class HistoryRecorder extends DatabaseWork {
  private static final long WRITE_INTERVAL_MS = 2_000;
  private static final int WRITES_PER_BACKLOG_SAMPLE = 5;
  private static final long CLEANUP_INTERVAL_NANOS = Duration.ofMinutes(10).toNanos();
  private static final int BACKLOGS_MAX = 1_000;

  private final Database database;
  private final QueueActivity activity;
  private long runs;
  private long nextCleanupNanos = System.nanoTime();

  public HistoryRecorder(Database database, QueueActivity activity) {
    super("agwp-history-recorder", WRITE_INTERVAL_MS, "store the statistics of queues");
    this.database = database;
    this.activity = activity;
  }

  @Override
  protected void work(boolean last) {
    // A server that stops does not wait for the database to store approximate statistics.
    if (last) {
      return;
    }
    if (runs++ % WRITES_PER_BACKLOG_SAMPLE == 0) {
      database.read(tx -> HistoryMapper.of(tx).backlogs(BACKLOGS_MAX)).stream().filter(backlog -> backlog.jobs() > 0)
          .forEach(backlog -> activity.backlog(backlog.queue(), backlog.jobs()));
    }
    List<Sample> samples = activity.drain();
    // The table grows only here, so an idle replica need not write at all.
    if (!samples.isEmpty()) {
      store(samples);
      deleteOldRows();
    }
  }

  private void store(List<Sample> samples) {
    try {
      database.inTransaction(tx -> Stream.of(HistoryPeriod.values()).mapToInt(period -> HistoryMapper.of(tx).add(samples, period.intervalMs)).sum());
    } catch (ApiException | PersistenceException databaseFailed) {
      samples.forEach(activity::add);
      throw databaseFailed;
    }
  }

  private void deleteOldRows() {
    if (System.nanoTime() - nextCleanupNanos >= 0) {
      for (HistoryPeriod period : HistoryPeriod.values()) {
        database.inTransaction(tx -> HistoryMapper.of(tx).deleteOlderThan(period.intervalMs, period.lengthMs));
      }
      nextCleanupNanos = System.nanoTime() + CLEANUP_INTERVAL_NANOS;
    }
  }
}
