package dev.agwp.server.job.claim;

import dev.agwp.server.problem.ApiException;
import dev.agwp.server.queue.QueueMapper;
import dev.agwp.server.queue.fair.FairMapper;
import dev.agwp.server.request.Deadline;
import dev.agwp.server.storage.Database;
import java.util.concurrent.TimeUnit;
import org.apache.ibatis.exceptions.PersistenceException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Wakes waiting claims when the rate limit that blocks them allows the next job. No write happens at that moment, so no signal would. */
final class RateLimitWakeups {
  private static final Logger LOG = LoggerFactory.getLogger(RateLimitWakeups.class);
  /** Waiting claims are retried every second anyway, so a later opening is scheduled by a later attempt, with the settings of that time. */
  private static final long MAX_DELAY_MS = 2_000;
  /** Covers the time that the query takes to reach the database. */
  private static final long LATENCY_MS = 10;

  private final Database database;
  private final ClaimWaiters waiters;

  RateLimitWakeups(Database database, ClaimWaiters waiters) {
    this.database = database;
    this.waiters = waiters;
  }

  /** Schedules a wake-up if a rate limit blocked the attempt that began at {@code attemptNanos}. */
  void schedule(Deadline deadline, String queue, long attemptNanos) {
    try {
      // The window may have opened since the attempt, so the question is whether it was full then.
      Long opensInMs = database.read(deadline, tx -> {
        long agoMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - attemptNanos) + LATENCY_MS;
        Long ofQueue = QueueMapper.of(tx).rateWindowOpensInMs(queue, agoMs);
        return ofQueue != null ? ofQueue : FairMapper.of(tx).keyWindowOpensInMs(queue, agoMs);
      });
      if (opensInMs != null && opensInMs <= MAX_DELAY_MS) {
        waiters.wakeAfter(queue, Math.max(opensInMs, 0) + 1);
      }
    } catch (ApiException | PersistenceException databaseFailed) {
      LOG.debug("could not read the rate limit of queue {}: {}", queue, databaseFailed.getMessage());
    }
  }
}
