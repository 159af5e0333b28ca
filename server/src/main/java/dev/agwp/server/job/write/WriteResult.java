package dev.agwp.server.job.write;

import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.problem.ApiException;
import java.util.List;

/** The result of one call on the write path. */
public sealed interface WriteResult {
  /** The call was committed. For a holder call, {@code jobs} is its job, followed by the job that it claimed next, if any. */
  record Applied(List<JobRow> jobs) implements WriteResult {}

  /** An earlier delivery of the same completion was committed, and this one wrote nothing. */
  record Repeated(List<JobRow> jobs) implements WriteResult {}

  /** The call failed. If the error is {@code unavailable}, the call may still have been committed. */
  record Rejected(ApiException error) implements WriteResult {
    @Override
    public List<JobRow> jobs() {
      throw error;
    }
  }

  /** The batch did not decide the call, which needs a transaction of its own. */
  record RetryAlone() implements WriteResult {
    @Override
    public List<JobRow> jobs() {
      throw new IllegalStateException("the call must be retried alone first");
    }
  }

  /**
   * Returns the jobs for the response.
   *
   * @throws ApiException if the call was rejected
   */
  List<JobRow> jobs();
}
