package dev.agwp.server.job.graph;

import dev.agwp.server.caller.Caller;
import dev.agwp.server.job.graph.DependencyMapper.Dependent;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.write.JobEvents;
import dev.agwp.server.job.write.JobWrites;
import dev.agwp.server.storage.Transaction;
import dev.agwp.spec.audit.Event;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** The children that come after their parent. The parent's failure cancels them, and its steps never enqueue them again. */
public final class FollowUps {
  private FollowUps() {}

  /** Requeues the children that the failure of this retried job had cancelled, directly or indirectly, and returns their events. */
  public static List<Event> requeue(Transaction tx, JobWrites writes, Caller caller, JobRow parent) {
    DependencyMapper dependencies = DependencyMapper.of(tx);
    List<Event> events = new ArrayList<>();
    Deque<String> requeued = new ArrayDeque<>(parent.linked() ? List.of(parent.jobId()) : List.of());
    while (!requeued.isEmpty()) {
      for (Dependent job : dependencies.lockDependents(new String[] {requeued.remove()})) {
        // A child stays cancelled if a later job has its unique key or has succeeded it in its sequence.
        if (parent.jobId().equals(job.parentId()) && job.blocked() && job.cancelledByDependency()
            && writes.mayRetry(tx, job.jobId(), job.queue(), job.uniqueKey())) {
          String[] jobIds = {job.jobId()};
          dependencies.requeue(jobIds)
              .forEach(row -> events.add(JobEvents.requeued(caller, row.jobId(), row.queue(), row.attempts(), row.updatedAt())));
          // BlockedJobs cancels the child again if another of its dependencies has failed too.
          dependencies.unsettleFailed(jobIds);
          requeued.add(job.jobId());
        }
      }
    }
    return events;
  }
}
