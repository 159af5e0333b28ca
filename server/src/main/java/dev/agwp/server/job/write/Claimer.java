package dev.agwp.server.job.write;

import dev.agwp.server.job.store.Claiming;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.storage.Transaction;
import java.util.List;

/** Claims jobs for the requests of a batch. */
public interface Claimer {
  /** Returns the jobs of each request, in the order of the requests. A retried request gets the jobs that it already holds. */
  List<List<JobRow>> claim(Transaction tx, List<Claiming> requests);
}
