package dev.agwp.server.job.store;

import dev.agwp.server.storage.Columns;
import java.sql.SQLException;

/**
 * What {@link DueJobMapper#settleDue} did to one job that was due.
 *
 * @param claimedBy null when nobody holds it
 * @param settledAt milliseconds since 1970 by the database's clock
 * @param timeoutAt when the attempt of a claimed job times out; null without a timeout
 */
public record SettledJob(JobHeader job, boolean claimable, String claimedBy, long settledAt, Long timeoutAt) {
  public SettledJob(Columns row) throws SQLException {
    this(new JobHeader(row), row.bool(), row.text(), row.count(), row.int64());
  }

  /** The attempt has exceeded its timeout, and is still to be ended. */
  public boolean timedOut() {
    return timeoutAt != null && timeoutAt <= settledAt;
  }

  /** The lease of the claim ran out: the job is claimable again or ended dead. */
  public boolean leaseExpired() {
    return claimedBy != null && !timedOut() && (job.is("dead") || job.is("claimed") && claimable);
  }

  /** It waited to be claimed, and no number is left for a claim. */
  public boolean cannotBeClaimed() {
    return claimedBy == null && job.is("dead");
  }
}
