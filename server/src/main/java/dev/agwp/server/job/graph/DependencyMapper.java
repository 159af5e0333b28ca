package dev.agwp.server.job.graph;

import dev.agwp.server.job.store.JobHeader;
import dev.agwp.server.job.store.JobQueueRow;
import dev.agwp.server.storage.Columns;
import dev.agwp.server.storage.Transaction;
import java.sql.SQLException;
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

  /** Records on the edges to these jobs how they have finished. */
  void setResult(@Param("names") String[] jobIds, @Param("endedAs") String result);

  /** Records on the edges to these jobs that they are unfinished again. */
  void clearResults(@Param("names") String[] jobIds);

  /** Has the edges of retried, blocked jobs checked again. A failure counts only for a job that runs despite it, because the others now wait. */
  void recheckAfterRetry(@Param("names") String[] jobIds);

  /** Lists the unfinished jobs for which these cancelled parents were waiting. */
  void addOrphans(@Param("names") String[] parentIds);

  boolean anyUnsettled();

  /** A job for which a cancelled parent was waiting. It is not a child if it is a dependency that was retried meanwhile. */
  record Orphan(String childId, String parentId, boolean isChild) {}

  boolean anyOrphans();

  /** Deletes and returns orphans that no other transaction has locked. */
  List<Orphan> takeOrphans(@Param("rowsMax") int rowsMax);

  List<Ended> takeUnsettled(@Param("rowsMax") int rowsMax);

  /** A blocked job, its {@code on_dependency_failure}, and the state of its dependencies. */
  record Blocked(long seq, String jobId, boolean queued, String policy, boolean anyUnfinished, boolean anyFailed) {}

  List<Blocked> blockedAmong(@Param("names") String[] jobIds);

  /** A job with a dependency. {@code uniqueKey}, {@code rerunOf} and {@code parentId} may be null. */
  record Dependent(JobHeader job, String uniqueKey, String rerunOf, String parentId, boolean cancelledByDependency) {
    public Dependent(Columns row) throws SQLException {
      this(new JobHeader(row), row.text(), row.text(), row.text(), row.bool());
    }
  }

  /** Locks and returns the jobs that depend directly on any of these jobs, newest first. */
  List<Dependent> lockDependents(@Param("names") String[] jobIds);

  /** The original's dependencies must have been linked in this transaction. */
  int copyEdges(@Param("originalId") String originalId, @Param("copyId") String copyId, @Param("names") String[] dependencyIds);

  int moveEdges(@Param("names") String[] dependentIds, @Param("originalId") String originalId, @Param("copyId") String copyId);

  int replaceInAfter(@Param("names") String[] dependentIds, @Param("originalId") String originalId, @Param("copyId") String copyId);

  /** Sets {@code updated_at}. */
  void touch(@Param("names") String[] jobIds);

  /** Has the failed dependencies of these jobs checked again. */
  int unsettleFailed(@Param("names") String[] jobIds);
}
