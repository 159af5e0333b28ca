package dev.agwp.server.job.store;

import dev.agwp.server.storage.Transaction;
import jakarta.annotation.Nullable;
import java.util.List;
import org.apache.ibatis.annotations.Param;

/**
 * The changes of state that neither a claim nor its holder makes. Each returns the jobs that it changed, in any order. Lock the jobs first, so that
 * the time of the change is read after any wait.
 */
public interface StateMapper {
  static StateMapper of(Transaction tx) {
    return tx.mapper(StateMapper.class);
  }

  /** Locks jobs in any state, and returns them newest first. */
  List<JobHeader> lock(@Param("names") String[] jobIds);

  List<JobHeader> cancel(@Param("rows") List<Cancellation> cancellations);

  void setSuccessors(@Param("rows") List<Cancellation> superseded);

  /** Queues claimed jobs again, without counting their attempts. */
  List<JobHeader> takeBack(@Param("ids") Long[] seqs);

  /** Gives queued jobs another place in the claim order. Null keeps a value. */
  List<JobHeader> move(@Param("ids") Long[] seqs, @Param("priority") @Nullable Integer priority, @Param("runAt") @Nullable Long runAt);

  /** Queues dead or cancelled jobs again, with at least one more attempt. */
  List<JobHeader> retry(@Param("ids") Long[] seqs);

  /** Queues jobs again that a failed dependency had cancelled. They stay blocked. */
  List<JobHeader> requeueBlocked(@Param("names") String[] jobIds);

  /** Skips the jobs that another transaction has locked. */
  List<JobHeader> unblock(@Param("ids") Long[] seqs);

  /** Marks queued jobs as dead if they were never claimed. */
  List<JobHeader> expireUnstarted(@Param("names") String[] jobIds);
}
