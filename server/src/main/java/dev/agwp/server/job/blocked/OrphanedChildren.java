package dev.agwp.server.job.blocked;

import dev.agwp.server.job.graph.DependencyMapper;
import dev.agwp.server.job.graph.DependencyMapper.Orphan;
import dev.agwp.server.job.store.Cancellation;
import dev.agwp.server.job.write.JobWrites;
import dev.agwp.server.storage.Transaction;
import java.util.List;

/** Cancels the children for which a cancelled parent was waiting. They are listed in a table, so that any tree goes in small batches. */
final class OrphanedChildren {
  private static final int BATCH_SIZE = 100;

  private OrphanedChildren() {}

  /** Cancels one batch, and returns whether more children may remain. */
  static boolean cancelSome(Transaction tx, JobWrites writes) {
    List<Orphan> orphans = DependencyMapper.of(tx).takeOrphans(BATCH_SIZE);
    writes.cancel(tx,
        orphans.stream().filter(Orphan::isChild).map(child -> Cancellation.parentCancelled(child.childId(), child.parentId())).toList());
    return orphans.size() == BATCH_SIZE;
  }
}
