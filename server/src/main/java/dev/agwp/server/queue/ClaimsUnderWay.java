package dev.agwp.server.queue;

import dev.agwp.server.allowance.Deadline;
import dev.agwp.server.storage.Database;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Claims read the settings of a queue without a lock, so on PostgreSQL one may commit after a change of them that it has not seen (ADR-0073). */
final class ClaimsUnderWay {
  private static final Duration WAIT_MAX = Duration.ofSeconds(3);
  private static final Duration LOOK_AGAIN = Duration.ofMillis(20);

  private ClaimsUnderWay() {}

  /** Until the transactions that write to jobs now have ended; some seconds at most, and half of what the call has left. */
  static void await(Database database) {
    long untilNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(Deadline.leftMs(2 * WAIT_MAX.toMillis()) / 2);
    Set<String> writers = new HashSet<>(writers(database));
    while (!writers.isEmpty() && System.nanoTime() - untilNanos < 0) {
      LockSupport.parkNanos(LOOK_AGAIN.toNanos());
      writers.retainAll(writers(database));
    }
  }

  private static Set<String> writers(Database database) {
    return database.read(tx -> QueueMapper.of(tx).writersOfJobs());
  }
}
