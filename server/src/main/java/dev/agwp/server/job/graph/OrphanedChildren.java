package dev.agwp.server.job.graph;

import dev.agwp.server.job.graph.DependencyMapper.Orphan;
import dev.agwp.server.job.store.JobMapper;
import dev.agwp.server.job.store.KeptKeyMapper;
import dev.agwp.server.job.write.JobEvents;
import dev.agwp.server.job.write.JobWrites;
import dev.agwp.server.storage.Transaction;
import dev.agwp.spec.audit.Event;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Cancels the children for which a cancelled parent was waiting. A trigger records them, so a tree of any size is cancelled in small batches. */
final class OrphanedChildren {
  private static final int BATCH_SIZE = 100;

  private OrphanedChildren() {}

  /** Cancels one batch, and returns whether more children may remain. */
  static boolean cancelSome(Transaction tx, JobWrites writes) {
    List<Orphan> orphans = DependencyMapper.of(tx).takeOrphans(BATCH_SIZE);
    List<Event> events = new ArrayList<>();
    // Newest first, which is the order in which other transactions lock several jobs.
    for (Orphan orphan : orphans.stream().filter(Orphan::isChild).sorted(Comparator.comparing(Orphan::childId).reversed()).toList()) {
      KeptKeyMapper.of(tx).keepBeforeCancel(orphan.childId());
      if (JobMapper.of(tx).cancel(orphan.childId()) != null) {
        events.add(JobEvents.parentCancelled(DependencyMapper.of(tx).markParentCancelled(orphan)));
      }
    }
    writes.changed(tx, events);
    return orphans.size() == BATCH_SIZE;
  }
}
