package dev.agwp.server.queue;

import dev.agwp.server.storage.Transaction;
import java.util.List;
import org.apache.ibatis.annotations.Param;

/** The statements of CountMapper.xml. */
public interface CountMapper {
  static CountMapper of(Transaction tx) {
    return tx.mapper(CountMapper.class);
  }

  /** A change of a queue's counts. {@code succeeded} includes {@code failed}. */
  record Change(String queue, long jobs, long succeeded, long failed, long dead, long cancelled) {
    Change plus(Change other) {
      return new Change(queue, jobs + other.jobs, succeeded + other.succeeded, failed + other.failed, dead + other.dead, cancelled + other.cancelled);
    }
  }

  /** On SQLite, adds the changes to the totals. */
  void add(@Param("rows") List<Change> changes);

  /** On PostgreSQL, appends the changes and the transaction's audit events, and commits. */
  void addAndCommit(@Param("rows") List<Change> changes, @Param("list") byte[][] preimages);

  /** On PostgreSQL, moves appended changes into the totals, and returns their number. */
  int sumChanges(@Param("limit") int limit);
}
