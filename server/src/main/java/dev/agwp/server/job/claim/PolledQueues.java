package dev.agwp.server.job.claim;

import static java.util.stream.Collectors.toMap;

import dev.agwp.server.job.store.ClaimMapper;
import dev.agwp.server.job.store.ClaimMapper.Fingerprint;
import dev.agwp.server.queue.QueueMapper;
import dev.agwp.server.storage.Database;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The periodic check of waiting claims, which covers lost signals and the expiry of kept keys. A claim from a limited queue scans every job that
 * waits for its key, so it is repeated only after the queue has changed. For one thread at a time.
 */
final class PolledQueues {
  private final Database database;
  private volatile Map<String, String> fingerprints = Map.of();

  PolledQueues(Database database) {
    this.database = database;
  }

  /** Returns the queues in which a claim could now succeed. */
  List<String> worthTrying(Collection<String> queues) {
    List<String> claimable = database.read(tx -> QueueMapper.of(tx).claimableAmong(queues.toArray(String[]::new)));
    Map<String, String> previous = fingerprints;
    Map<String, String> current =
        claimable.isEmpty() ? Map.of() : database.read(tx -> ClaimMapper.of(tx).fingerprints(claimable.toArray(String[]::new)))
            .stream().collect(toMap(Fingerprint::queue, Fingerprint::state));
    fingerprints = current;
    return claimable.stream().filter(queue -> !current.containsKey(queue) || !Objects.equals(current.get(queue), previous.get(queue))).toList();
  }
}
