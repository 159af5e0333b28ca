package dev.agwp.server.job.store;

import dev.agwp.server.storage.Transaction;
import org.apache.ibatis.annotations.Param;

/** Records the error of each attempt. */
public interface AttemptErrorMapper {
  static AttemptErrorMapper of(Transaction tx) {
    return tx.mapper(AttemptErrorMapper.class);
  }

  /** Copies the last error of jobs whose attempts this transaction has ended with one. */
  void addLastErrors(@Param("ids") Long[] seqs);

  /** Records the expired leases that this transaction's claims of these jobs have replaced. */
  void addExpiredLeases(@Param("ids") Long[] seqs);
}
