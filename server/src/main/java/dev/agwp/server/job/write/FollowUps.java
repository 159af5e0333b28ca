package dev.agwp.server.job.write;

import dev.agwp.server.caller.Caller;
import dev.agwp.server.job.graph.DependencyMapper;
import dev.agwp.server.job.graph.DependencyMapper.Dependent;
import dev.agwp.server.job.store.JobHeader;
import dev.agwp.server.job.store.StateMapper;
import dev.agwp.server.storage.Transaction;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The children that come after their parent. The parent's failure cancels them, and its steps never enqueue them again. */
public final class FollowUps {
  private FollowUps() {}

  /** Requeues the children that the failure of this retried job had cancelled, directly or indirectly. */
  public static void requeue(Transaction tx, JobWrites writes, Caller caller, JobHeader parent) {
    DependencyMapper dependencies = DependencyMapper.of(tx);
    Deque<String> requeued = new ArrayDeque<>(parent.linked() ? List.of(parent.jobId()) : List.of());
    while (!requeued.isEmpty()) {
      for (Dependent child : dependencies.lockDependents(new String[] {requeued.remove()})) {
        // A child stays cancelled if a later job has its unique key or has succeeded it in its sequence.
        if (parent.jobId().equals(child.parentId()) && child.job().blockedBy() != null && child.cancelledByDependency()
            && writes.mayRetry(tx, child.job(), child.uniqueKey())) {
          String[] jobIds = {child.job().jobId()};
          writes.requeued(tx, caller, StateMapper.of(tx).requeueBlocked(jobIds), "cancelled");
          // The child is cancelled again if another of its dependencies has failed too.
          dependencies.unsettleFailed(jobIds);
          requeued.add(child.job().jobId());
        }
      }
    }
  }
}
