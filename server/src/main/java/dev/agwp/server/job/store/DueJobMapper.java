package dev.agwp.server.job.store;

import dev.agwp.server.storage.Transaction;
import java.util.List;
import org.apache.ibatis.annotations.Param;

/** Jobs whose delay or lease has expired. */
public interface DueJobMapper {
  static DueJobMapper of(Transaction tx) {
    return tx.mapper(DueJobMapper.class);
  }

  /**
   * The first ones that are due.
   *
   * @param dueAtMin before which none is looked for, here and in {@link #millisUntilDue}
   */
  List<SettledJob> settleDue(@Param("dueAtMin") long dueAtMin, @Param("jobsMax") int jobsMax);

  /** Those of them that are queued again, for later. */
  List<JobHeader> backOff(@Param("ids") Long[] expiredSeqs);

  Long millisUntilDue(@Param("dueAtMin") long dueAtMin);
}
