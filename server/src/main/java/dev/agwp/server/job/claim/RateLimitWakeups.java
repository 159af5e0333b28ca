package dev.agwp.server.job.claim;

import dev.agwp.server.job.store.Claiming;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.queue.QueueMapper;
import dev.agwp.server.queue.fair.FairMapper;
import dev.agwp.server.request.Deadline;
import dev.agwp.server.storage.Database;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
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
  private final Predicate<String> limited;
  private final ClaimWaiters waiters;

  RateLimitWakeups(Database database, Predicate<String> limited, ClaimWaiters waiters) {
    this.database = database;
    this.limited = limited;
    this.waiters = waiters;
  }

  /** Tries claims that name the same queues, and schedules a wake-up if one of them gets no job. */
  List<Supplier<List<JobRow>>> tryTogether(Deadline deadline, Claims claims, List<Claiming> wanted) {
    long startedNanos = System.nanoTime();
    AtomicBoolean scheduled = new AtomicBoolean();
    return claims.tryTogether(deadline, wanted).stream().<Supplier<List<JobRow>>>map(result -> () -> {
      List<JobRow> jobs = result.get();
      if (jobs.isEmpty() && !scheduled.getAndSet(true)) {
        wanted.get(0).queues().stream().filter(limited).forEach(queue -> schedule(deadline, queue, startedNanos));
      }
      return jobs;
    }).toList();
  }

  private void schedule(Deadline deadline, String queue, long attemptNanos) {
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
