package dev.agwp.server.job.refusal;

import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.store.JobStatus;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.storage.Transaction;

/** What else than its claim may be why a call of this kind changed no row. */
public interface Grounds<C> {
  /** Whether this very call has left the job as it stands: its answer was lost, and it is asked again. */
  default boolean hasLeft(JobStatus job, C call) {
    return false;
  }

  /** Why this call is refused whoever holds the job; null when nothing of it is why. */
  default ApiException objection(Transaction tx, String queue, C call) {
    return null;
  }

  /** Why this call changed nothing though its caller holds the job; null when nothing of it is why. */
  default ApiException explain(Transaction tx, JobRow job, C call) {
    return null;
  }
}
