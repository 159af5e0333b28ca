package dev.agwp.server.job.store;

import dev.agwp.server.storage.Columns;
import jakarta.annotation.Nullable;
import java.sql.SQLException;
import java.util.List;

/**
 * The short columns of a job, which decide what follows from a change of its state.
 *
 * @param linked whether the job may have edges in the dependency graph
 * @param blockedBy {@code after}, {@code children} or {@code sequence} if the job waits for other jobs
 */
public record JobHeader(long seq, String jobId, String queue, String state, @Nullable String outcome, long attempts, long runAt, long updatedAt,
    boolean linked, boolean inSequence, @Nullable String blockedBy) {

  /** Reads the fragment {@code header} of JobMapper.xml. */
  public JobHeader(Columns row) throws SQLException {
    this(row.count(), row.text(), row.text(), row.text(), row.text(), row.count(), row.count(), row.count(), row.bool(), row.bool(), row.text());
  }

  public static Long[] seqs(List<JobHeader> jobs) {
    return jobs.stream().map(JobHeader::seq).toArray(Long[]::new);
  }

  public static String[] ids(List<JobHeader> jobs) {
    return jobs.stream().map(JobHeader::jobId).toArray(String[]::new);
  }

  public boolean is(String otherState) {
    return state.equals(otherState);
  }

  public boolean isFinished() {
    return !is("queued") && !is("claimed");
  }

  /** Returns {@code passed}, {@code failed}, {@code dead} or {@code cancelled} for a finished job. */
  public String result() {
    return outcome == null ? state : outcome;
  }
}
