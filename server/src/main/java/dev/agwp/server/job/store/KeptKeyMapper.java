package dev.agwp.server.job.store;

import dev.agwp.server.storage.Transaction;
import jakarta.annotation.Nullable;
import java.util.List;
import org.apache.ibatis.annotations.Param;

/** The concurrency keys of cancelled claims, unless {@code keep_key_after_cancel} is false. Claims count these keys as in use. */
public interface KeptKeyMapper {
  static KeptKeyMapper of(Transaction tx) {
    return tx.mapper(KeptKeyMapper.class);
  }

  /** Keeps the keys of claimed jobs that are locked and about to be cancelled. Returns the queue of each key. */
  List<String> keep(@Param("ids") Long[] seqs);

  void deleteExpired(@Param("names") String[] queues);

  /** Frees the key that a holder kept. A null token matches any claim of that holder. */
  void free(@Param("queue") String queue, @Param("jobId") String jobId, @Param("holder") String holder, @Nullable @Param("token") Long token);
}
