package dev.agwp.server.queue;

import dev.agwp.server.background.RareWarning;
import dev.agwp.server.request.Deadline;
import dev.agwp.server.storage.Database;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Claims read the settings of a queue without a lock, so on PostgreSQL one may commit after a change of them that it has not seen (ADR-0073). */
final class ClaimsUnderWay {
  private static final Duration WAIT_MAX = Duration.ofSeconds(3);
  private static final Duration LOOK_AGAIN = Duration.ofMillis(50);

  private final Database database;
  private final RareWarning warning = new RareWarning(ClaimsUnderWay.class);
  /** By transaction, until when it is waited for. That is counted from its first sight, so one that stays open does not delay call after call. */
  private final Map<String, Long> untilNanos = new HashMap<>();

  ClaimsUnderWay(Database database) {
    this.database = database;
  }

  /** Until the transactions that write to jobs now have ended; some seconds at most, and half of what the call has left. */
  void await(Deadline deadline, String queue) {
    long lastNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(deadline.remainingMs(2 * WAIT_MAX.toMillis()) / 2);
    Map<String, Long> open = waitedUntil(writers(deadline));
    while (isAhead(lastNanos) && open.values().stream().anyMatch(ClaimsUnderWay::isAhead)) {
      LockSupport.parkNanos(LOOK_AGAIN.toNanos());
      open.keySet().retainAll(writers(deadline));
    }
    if (!open.isEmpty()) {
      warning.log("a transaction that began before queue {} was changed is still open; if it is a claim, it may still receive jobs", queue);
    }
  }

  private Set<String> writers(Deadline deadline) {
    return database.read(deadline, tx -> QueueMapper.of(tx).writersOfJobs());
  }

  private synchronized Map<String, Long> waitedUntil(Set<String> writers) {
    untilNanos.keySet().retainAll(writers);
    writers.forEach(writer -> untilNanos.putIfAbsent(writer, System.nanoTime() + WAIT_MAX.toNanos()));
    return new HashMap<>(untilNanos);
  }

  private static boolean isAhead(long nanos) {
    return nanos - System.nanoTime() > 0;
  }
}
