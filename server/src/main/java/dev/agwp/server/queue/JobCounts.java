package dev.agwp.server.queue;

import dev.agwp.server.audit.AuditLog;
import dev.agwp.server.queue.CountMapper.Change;
import dev.agwp.server.storage.Participant;
import dev.agwp.server.storage.Transaction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** How one transaction changes the counts of jobs, so that a queue's depth needs no scan of its jobs (ADR-0034). */
public final class JobCounts implements Participant {
  private final Map<String, Change> changes = new HashMap<>();

  /** Counts stored jobs, or deleted ones with a negative number. */
  public static void addJobs(Transaction tx, String queue, long jobs) {
    add(tx, new Change(queue, jobs, 0, 0, 0, 0));
  }

  /** Counts jobs that have finished with a result, or with a negative number those that were retried or deleted. */
  public static void addFinished(Transaction tx, String queue, String result, long jobs) {
    add(tx, switch (result) {
      case "dead" -> new Change(queue, 0, 0, 0, jobs, 0);
      case "cancelled" -> new Change(queue, 0, 0, 0, 0, jobs);
      case "failed" -> new Change(queue, 0, jobs, jobs, 0, 0);
      default -> new Change(queue, 0, jobs, 0, 0, 0);
    });
  }

  private static void add(Transaction tx, Change change) {
    tx.participant(JobCounts.class).changes.merge(change.queue(), change, Change::plus);
  }

  @Override
  public int order() {
    return AuditLog.ORDER - 1;
  }

  @Override
  public void beforeCommit(Transaction tx) {
    if (tx.hasReplicas()) {
      CountMapper.of(tx).addAndCommit(List.copyOf(changes.values()), AuditLog.drain(tx));
    } else {
      CountMapper.of(tx).add(List.copyOf(changes.values()));
    }
  }
}
