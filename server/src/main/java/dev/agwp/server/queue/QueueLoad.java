package dev.agwp.server.queue;

import dev.agwp.server.message.QueueDepth;
import dev.agwp.server.storage.Columns;
import dev.agwp.server.storage.Transaction;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What is in a queue, as against what it is set to.
 *
 * @param jobs in any state
 * @param failed the succeeded jobs with the outcome {@code failed}
 * @param ageMs how long the oldest claimable job has been claimable; null where nothing can be claimed
 */
public record QueueLoad(String queue, long jobs, long succeeded, long dead, long cancelled, long failed, long haltedSequences, long claimed,
    Long ageMs) {
  private static final long MS_PER_SECOND = 1000;
  /** To look into so few takes no longer than to ask for the quicker way. */
  private static final int FEW_QUEUES = 20;

  /** @param row the columns of {@code loadsByWalk} in QueueMapper.xml, which are in the order of this record */
  public QueueLoad(Columns row) throws SQLException {
    this(row.text(), row.count(), row.count(), row.count(), row.count(), row.count(), row.count(), row.count(), row.int64());
  }

  /** One for each name. They must be in the database's order. */
  static List<QueueLoad> of(Transaction tx, List<String> names) {
    if (names.isEmpty()) {
      return List.of();
    }
    QueueMapper queues = QueueMapper.of(tx);
    String first = names.get(0);
    String last = names.get(names.size() - 1);
    boolean walk = names.size() > FEW_QUEUES && queues.isWalkQuicker(first, last);
    Map<String, QueueLoad> sums = new HashMap<>();
    for (QueueLoad part : walk ? queues.loadsByWalk(first, last) : queues.loadsByLook(first, last)) {
      sums.merge(part.queue, part, QueueLoad::plus);
    }
    return names.stream().map(name -> sums.computeIfAbsent(name, QueueLoad::empty)).toList();
  }

  private static QueueLoad empty(String queue) {
    return new QueueLoad(queue, 0, 0, 0, 0, 0, 0, 0, null);
  }

  private QueueLoad plus(QueueLoad other) {
    Long older = ageMs == null || other.ageMs != null && other.ageMs > ageMs ? other.ageMs : ageMs;
    return new QueueLoad(queue, jobs + other.jobs, succeeded + other.succeeded, dead + other.dead, cancelled + other.cancelled,
        failed + other.failed, haltedSequences + other.haltedSequences, claimed + other.claimed, older);
  }

  public long queued() {
    return jobs - claimed - succeeded - dead - cancelled;
  }

  /** Null where nothing can be claimed. */
  public Long oldestClaimableAgeSeconds() {
    return ageMs == null ? null : ageMs / MS_PER_SECOND;
  }

  QueueDepth depth() {
    return new QueueDepth().queued(queued()).claimed(claimed).succeeded(succeeded).dead(dead).cancelled(cancelled)
        .passed(succeeded - failed).failed(failed);
  }
}
