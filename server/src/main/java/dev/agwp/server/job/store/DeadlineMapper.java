package dev.agwp.server.job.store;

import dev.agwp.server.storage.Transaction;
import java.util.List;
import org.apache.ibatis.annotations.Param;

/** Start deadlines. A row stays until its deadline or the deletion of its job, so claims and completions need not delete it. */
public interface DeadlineMapper {
  static DeadlineMapper of(Transaction tx) {
    return tx.mapper(DeadlineMapper.class);
  }

  record StartDeadline(String jobId, long startBy) {}

  void add(@Param("rows") List<StartDeadline> deadlines);

  boolean anyPassed();

  /** Deletes the oldest deadlines that have passed, and returns the IDs of their jobs. */
  List<String> takePassed(@Param("limit") int limit);
}
