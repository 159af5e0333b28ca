package dev.agwp.server.job.store;

import dev.agwp.server.storage.Transaction;
import org.apache.ibatis.annotations.Param;

/** Advances fencing tokens after a restore. */
public interface RestoreMapper {
  static RestoreMapper of(Transaction tx) {
    return tx.mapper(RestoreMapper.class);
  }

  /** Lifts the claim numbers of jobs that may be claimed again, from one place to another; how many there were. */
  int liftAttempts(@Param("by") long by, @Param("afterSeq") long afterSeq, @Param("upToSeq") long upToSeq);

  /** Null when no job has this place or a later one. */
  Long firstSeqFrom(@Param("seq") long seq);
}
