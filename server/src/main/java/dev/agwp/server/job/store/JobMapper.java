package dev.agwp.server.job.store;

import dev.agwp.server.storage.Transaction;
import java.util.List;
import org.apache.ibatis.annotations.Param;

/** Lookups of jobs. Lists omit the jobs that do not exist. */
public interface JobMapper {
  static JobMapper of(Transaction tx) {
    return tx.mapper(JobMapper.class);
  }

  record UniqueKey(String queue, String key) {}

  /** The unfinished job that has a unique key. */
  record KeyHolder(String queue, String uniqueKey, String jobId) {}

  /** The result of {@link JobRow#bytes}, without the job in memory. */
  record Size(String jobId, long bytes) {}

  JobRow find(@Param("jobId") String jobId);

  JobRow findAndLock(@Param("jobId") String jobId);

  /** Newest first. */
  List<JobRow> findAll(@Param("ids") Long[] seqs);

  /** Oldest first. */
  List<JobRow> findByIds(@Param("names") String[] jobIds);

  List<Size> sizes(@Param("names") String[] jobIds);

  List<KeyHolder> findByUniqueKeys(@Param("rows") List<UniqueKey> keys);

  /** Returns the IDs of the jobs that have finished. */
  List<String> endedAmong(@Param("names") String[] jobIds);

  List<JobQueueRow> queuesOf(@Param("names") String[] jobIds);

  /** A step that waits for the end of a {@code sleep}, or for a {@code signal}. */
  record WaitingStep(String name, String kind) {}

  /** Returns the step that has delayed the job to its {@code run_at}, or null. */
  WaitingStep waitingStep(@Param("job") JobRow job);
}
