package dev.agwp.server.job.store;

import dev.agwp.server.storage.Transaction;
import java.util.List;
import org.apache.ibatis.annotations.Param;

/** Enqueueing, lookups and changes by operators. A change returns null if it was rejected. */
public interface JobMapper {
  static JobMapper of(Transaction tx) {
    return tx.mapper(JobMapper.class);
  }

  /** The jobs that were stored; none for one whose unique key is taken. */
  List<JobRow> enqueue(@Param("rows") List<NewJob> jobs);

  /** On PostgreSQL alone. @param alone whether to wait until no other transaction has the lock; else only for one that has it alone */
  int lockUniqueKeys(@Param("alone") boolean alone);

  JobRow findLiveByUniqueKey(@Param("queue") String queue, @Param("uniqueKey") String uniqueKey);

  record UniqueKey(String queue, String key) {}

  /** Those that there are, in any order. */
  List<JobRow> findLiveByUniqueKeys(@Param("rows") List<UniqueKey> keys);

  JobRow cancel(@Param("jobId") String jobId);

  JobRow retry(@Param("jobId") String jobId);

  JobRow takeBack(@Param("jobId") String jobId);

  JobRow move(@Param("jobId") String jobId, @Param("priority") Integer priority, @Param("runAt") Long runAt);

  JobRow find(@Param("jobId") String jobId);

  JobRow findAndLock(@Param("jobId") String jobId);

  /** Those that are there, the newest first. */
  List<JobRow> findAll(@Param("ids") Long[] seqs);

  /** Those that are there, the oldest first. */
  List<JobRow> findByIds(@Param("names") String[] jobIds);

  /** Those of these jobs that have ended. */
  List<String> endedAmong(@Param("names") String[] jobIds);

  List<JobQueueRow> queuesOf(@Param("names") String[] jobIds);
}
