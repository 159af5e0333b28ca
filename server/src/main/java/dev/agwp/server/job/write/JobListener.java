package dev.agwp.server.job.write;

import dev.agwp.server.problem.ApiException;
import dev.agwp.server.storage.Transaction;
import dev.agwp.spec.audit.Event;
import java.util.List;

/** Hears what becomes of jobs, within the transaction that changes them: what it writes is stored with the change, or not at all. */
public interface JobListener {
  /** @param events what the changed jobs have left in the audit log */
  void changed(Transaction tx, List<Event> events);

  /**
   * Dead or cancelled jobs are queued again.
   *
   * @throws ApiException {@code failed_precondition} if one of them may not be
   */
  void retried(Transaction tx, List<String> jobIds);

  /**
   * A job that did not pass is rerun, and its copy replaces it.
   *
   * @param copy the {@code job_enqueued} event of the copy
   * @throws ApiException {@code failed_precondition} if the job may not run again
   */
  void replaced(Transaction tx, String jobId, Event copy);
}
