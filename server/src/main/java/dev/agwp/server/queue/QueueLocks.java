package dev.agwp.server.queue;

import static java.util.stream.Collectors.partitioningBy;

import dev.agwp.server.background.RareWarning;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.Transaction;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ibatis.exceptions.PersistenceException;

/**
 * The rows of queues, on which claims of limited ones take turns. One that was waited for in vain, as when somebody's prompt or a frozen replica
 * holds it, is not waited for again until it was seen free: claims share their transaction with the calls of all other queues (ADR-0015).
 */
final class QueueLocks {
  private final Set<String> waitedForInVain = ConcurrentHashMap.newKeySet();
  private final RareWarning warning = new RareWarning(QueueLocks.class);

  /** @return those that another transaction holds; this one has all others */
  List<String> lock(Transaction tx, Collection<String> queues) {
    Map<Boolean, List<String>> byDoubt = queues.stream().distinct().collect(partitioningBy(waitedForInVain::contains));
    // These first: who waits must have taken none out of their order.
    waitFor(tx, byDoubt.get(false));
    return byDoubt.get(true).isEmpty() ? List.of() : QueueMapper.of(tx).lockUnlessHeld(byDoubt.get(true));
  }

  private void waitFor(Transaction tx, List<String> queues) {
    try {
      if (!queues.isEmpty()) {
        QueueMapper.of(tx).lock(queues);
      }
    } catch (PersistenceException inVain) {
      if (tx.hasWaitedLong()) {
        waitedForInVain.addAll(queues);
      }
      throw inVain;
    }
  }

  /** Those that were waited for in vain and are free now; from now on they are waited for again. */
  List<String> freed(Database database) {
    List<String> doubtful = List.copyOf(waitedForInVain);
    if (doubtful.isEmpty()) {
      return doubtful;
    }
    List<String> held = database.inTransaction(tx -> QueueMapper.of(tx).lockUnlessHeld(doubtful));
    if (!held.isEmpty()) {
      warning.log("no jobs can be claimed from {}: another session has locked the queue's row. agwp-server doctor --db identifies the session", held);
    }
    List<String> free = doubtful.stream().filter(queue -> !held.contains(queue)).toList();
    free.forEach(waitedForInVain::remove);
    return free;
  }
}
