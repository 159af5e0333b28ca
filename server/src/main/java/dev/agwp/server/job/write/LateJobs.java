package dev.agwp.server.job.write;

import dev.agwp.server.job.store.JobHeader;
import dev.agwp.server.storage.Participant;
import dev.agwp.server.storage.Transaction;
import java.util.HashSet;
import java.util.Set;

/** The jobs that one transaction makes claimable so long after their {@code run_at} that they may be behind a bookmark (ADR-0059). */
public final class LateJobs implements Participant {
  /** Bookmarks stay further behind than this, and nearly all jobs become claimable sooner. */
  static final long LATE_MS = 100;

  private final Set<Long> seqs = new HashSet<>();

  static void addIfLate(Transaction tx, JobHeader job, long nowMs) {
    if (tx.hasReplicas() && job.runAt() < nowMs - LATE_MS) {
      tx.participant(LateJobs.class).seqs.add(job.seq());
    }
  }

  @Override
  public void beforeCommit(Transaction tx) {
    BookmarkMapper.of(tx).addLateJobs(seqs.toArray(Long[]::new));
  }
}
