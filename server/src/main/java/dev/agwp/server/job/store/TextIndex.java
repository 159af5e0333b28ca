package dev.agwp.server.job.store;

import dev.agwp.server.storage.Transaction;
import java.util.List;

/** Maintains the optional text index on SQLite, where it is a table. PostgreSQL maintains its own. */
public final class TextIndex {
  private TextIndex() {}

  /** Indexes the summary and the error of changed jobs. Neither changes while a job stays claimed. */
  public static void update(Transaction tx, List<JobHeader> changed) {
    List<JobHeader> jobs = changed.stream().filter(job -> !job.is("claimed")).toList();
    if (!jobs.isEmpty() && exists(tx)) {
      SearchMapper.of(tx).indexText(JobHeader.seqs(jobs));
    }
  }

  /** Removes the entries of deleted jobs. */
  public static void delete(Transaction tx, List<JobHeader> deleted) {
    if (exists(tx)) {
      SearchMapper.of(tx).deleteText(JobHeader.seqs(deleted));
    }
  }

  /** Not cached, because another process can create or drop the index at any time. */
  private static boolean exists(Transaction tx) {
    return !tx.hasReplicas() && SearchMapper.of(tx).hasSearchIndexes();
  }
}
