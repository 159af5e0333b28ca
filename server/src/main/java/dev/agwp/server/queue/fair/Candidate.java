package dev.agwp.server.queue.fair;

import jakarta.annotation.Nullable;
import java.util.Comparator;

/**
 * A job that can be claimed.
 *
 * @param bytes the size of the payload
 * @param leaseExpiresAt null for a queued job
 */
public record Candidate(long seq, String concurrencyKey, int priority, long runAt, long bytes, @Nullable Long leaseExpiresAt) {
  static final Comparator<Candidate> CLAIM_ORDER =
      Comparator.comparingInt(Candidate::priority).reversed().thenComparingLong(Candidate::runAt).thenComparingLong(Candidate::seq);

  public boolean isQueued() {
    return leaseExpiresAt == null;
  }

  /** Returns since when the job can be claimed, in milliseconds since 1970. */
  public long claimableSince() {
    return leaseExpiresAt == null ? runAt : leaseExpiresAt;
  }
}
