package dev.agwp.server.queue;

import dev.agwp.server.storage.Transaction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What is in a queue, as against what it is set to.
 *
 * @param oldestClaimableAgeSeconds null where nothing can be claimed
 */
public record QueueLoad(DepthRow depth, Long oldestClaimableAgeSeconds) {
  private static final long MS_PER_SECOND = 1000;

  /** One for each name. They must be in the database's order. */
  static List<QueueLoad> of(Transaction tx, List<String> names) {
    if (names.isEmpty()) {
      return List.of();
    }
    Map<String, DepthRow> told = new HashMap<>();
    QueueMapper.of(tx).depths(names.get(0), names.get(names.size() - 1)).forEach(depth -> told.put(depth.queue(), depth));
    List<DepthRow> depths = names.stream().map(name -> told.computeIfAbsent(name, DepthRow::empty)).toList();

    // In most of a thousand queues nothing waits.
    String[] alive = depths.stream().filter(depth -> !depth.haveAllEnded()).map(DepthRow::queue).toArray(String[]::new);
    Map<String, Long> ages = new HashMap<>();
    if (alive.length > 0) {
      QueueMapper.of(tx).oldestClaimable(alive).forEach(age -> ages.put(age.queue(), Math.max(0, age.ageMs()) / MS_PER_SECOND));
    }
    return depths.stream().map(depth -> new QueueLoad(depth, ages.get(depth.queue()))).toList();
  }
}
