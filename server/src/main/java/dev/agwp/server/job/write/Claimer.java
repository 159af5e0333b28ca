package dev.agwp.server.job.write;

import dev.agwp.server.job.store.Claiming;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.store.SettledJob;
import dev.agwp.server.storage.Transaction;
import java.util.List;

/** Claims jobs for the requests of a batch. */
public interface Claimer {
  /** Claims jobs for each request. A retried request gets the jobs that it already holds. */
  Result claim(Transaction tx, List<Claiming> requests);

  /**
   * The result of a batch of claims.
   *
   * @param jobs one list per request, in the order of the requests
   * @param settled the due jobs that were processed first, which the caller must announce after the commit
   */
  record Result(List<List<JobRow>> jobs, List<SettledJob> settled) {}
}
