package dev.agwp.server.job.store;

import dev.agwp.server.storage.Transaction;
import jakarta.annotation.Nullable;
import org.apache.ibatis.annotations.Param;

/** The concurrency keys of cancelled claims, unless {@code keep_key_after_cancel} is false. Claims count these keys as in use. */
public interface KeptKeyMapper {
  static KeptKeyMapper of(Transaction tx) {
    return tx.mapper(KeptKeyMapper.class);
  }

  /** Call this before cancelling the job, in the same transaction. Has no effect unless the job is claimed and its queue keeps keys. */
  default void keepBeforeCancel(String jobId) {
    if (keep(jobId) > 0) {
      deleteExpired(jobId);
    }
  }

  int keep(@Param("jobId") String jobId);

  /** Deletes the expired keys of this job's queue. */
  void deleteExpired(@Param("jobId") String jobId);

  /** Frees the key that a holder kept. A null token matches any claim of that holder. */
  void free(@Param("queue") String queue, @Param("jobId") String jobId, @Param("holder") String holder, @Nullable @Param("token") Long token);
}
