package dev.agwp.server.job.graph;

import dev.agwp.server.job.store.JobQueueRow;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.storage.Transaction;
import java.util.List;
import org.apache.ibatis.annotations.Param;

/** The statements of DependencyMapper.xml. */
public interface DependencyMapper {
  static DependencyMapper of(Transaction tx) {
    return tx.mapper(DependencyMapper.class);
  }

  /** A job that another comes after has ended: with an outcome, or dead or cancelled. */
  record Ended(String jobId, String afterId, String endedAs) {}

  /** Says that others come after these jobs; those that there are. */
  List<JobQueueRow> link(@Param("names") String[] jobIds);

  /** @param afterId of a job that was linked in this transaction */
  record Edge(String jobId, String afterId) {}

  int add(@Param("rows") List<Edge> edges);

  boolean anyUnsettled();

  /** A job for which a cancelled parent was waiting. It is not a child if it is a dependency that was retried meanwhile. */
  record Orphan(String childId, String parentId, boolean isChild) {}

  boolean anyOrphans();

  /** Deletes and returns orphans that no other transaction has locked. */
  List<Orphan> takeOrphans(@Param("rowsMax") int rowsMax);

  JobRow markParentCancelled(Orphan orphan);

  List<Ended> takeUnsettled(@Param("rowsMax") int rowsMax);

  /** The queue of a job that need not wait any longer, else null. */
  String unblock(@Param("jobId") String jobId);

  JobRow cancel(@Param("jobId") String jobId, @Param("why") String why);

  /** A job with a dependency. {@code uniqueKey}, {@code rerunOf} and {@code parentId} may be null. */
  record Dependent(String jobId, String queue, String uniqueKey, String rerunOf, boolean blocked, String parentId, boolean cancelledByDependency) {}

  /** Locks and returns the jobs that depend directly on any of these jobs, newest first. */
  List<Dependent> lockDependents(@Param("names") String[] jobIds);

  /** The original's dependencies must have been linked in this transaction. */
  int copyEdges(@Param("originalId") String originalId, @Param("copyId") String copyId, @Param("names") String[] dependencyIds);

  int moveEdges(@Param("names") String[] dependentIds, @Param("originalId") String originalId, @Param("copyId") String copyId);

  int replaceInAfter(@Param("names") String[] dependentIds, @Param("originalId") String originalId, @Param("copyId") String copyId);

  /** The jobs must be locked, blocked and cancelled. They stay blocked. */
  List<GraphRerun.Requeued> requeue(@Param("names") String[] jobIds);

  /** Makes {@link BlockedJobs} check the failed dependencies of these jobs again. */
  int unsettleFailed(@Param("names") String[] jobIds);
}
