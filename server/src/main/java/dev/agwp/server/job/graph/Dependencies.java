package dev.agwp.server.job.graph;

import static java.util.stream.Collectors.groupingBy;

import dev.agwp.server.job.store.JobHeader;
import dev.agwp.server.storage.Transaction;
import java.util.List;

/** What the end or the retry of a job does to the edges of the dependency graph. Background work then unblocks or cancels the dependents. */
public final class Dependencies {
  private Dependencies() {}

  /** Records the results on the edges to these jobs, and lists the children of cancelled parents for cancellation. */
  public static void finished(Transaction tx, List<JobHeader> jobs) {
    DependencyMapper mapper = DependencyMapper.of(tx);
    jobs.stream().collect(groupingBy(JobHeader::result)).forEach((result, alike) -> mapper.setResult(JobHeader.ids(alike), result));
    List<JobHeader> parents = jobs.stream().filter(job -> job.is("cancelled") && "children".equals(job.blockedBy())).toList();
    if (!parents.isEmpty()) {
      mapper.addOrphans(JobHeader.ids(parents));
    }
  }

  /** Makes the dependents of these jobs wait again, and the blocked ones among these jobs wait for their own dependencies. */
  public static void requeued(Transaction tx, List<JobHeader> jobs) {
    DependencyMapper.of(tx).clearResults(JobHeader.ids(jobs));
    List<JobHeader> blocked = jobs.stream().filter(job -> job.blockedBy() != null).toList();
    if (!blocked.isEmpty()) {
      DependencyMapper.of(tx).recheckAfterRetry(JobHeader.ids(blocked));
    }
  }
}
