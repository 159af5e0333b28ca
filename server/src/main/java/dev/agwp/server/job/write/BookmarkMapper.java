package dev.agwp.server.job.write;

import dev.agwp.server.job.store.Stretch;
import dev.agwp.server.job.store.Stretch.Bookmark;
import dev.agwp.server.storage.Transaction;
import java.util.List;
import org.apache.ibatis.annotations.Param;

/** The statements of BookmarkMapper.xml, on PostgreSQL alone. Times are those of the database, in milliseconds. */
public interface BookmarkMapper {
  static BookmarkMapper of(Transaction tx) {
    return tx.mapper(BookmarkMapper.class);
  }

  /**
   * Ids of transactions.
   *
   * @param oldest the first that some snapshot does not see; null where it keeps too few old rows of jobs to matter
   */
  record Horizon(long nowMs, long next, Long oldest) {}

  Horizon horizon();

  /** The transactions that have begun to write jobs, and have not ended. */
  List<String> writers();

  /** Has late jobs noted. */
  void watch(@Param("untilMs") long untilMs);

  /** Records those of the jobs that are claimable, if any server is watching. */
  void addLateJobs(@Param("ids") Long[] seqs);

  /** For each, in their order, the place of its first job, or the {@code run_at} of {@code atMost} where that comes before. */
  List<Bookmark> bookmarks(@Param("stretches") List<Stretch> ofOnePriorityEach, @Param("atMost") long atMost, @Param("sinceMs") long sinceMs,
      @Param("untilMs") long untilMs);

  /** The first {@code recheck_at} from one time on, or the other time where that is less. */
  long firstDueAt(@Param("atLeast") long atLeast, @Param("atMost") long atMost);

  /** Removes notes and watches from before then; how many notes. */
  int forget(@Param("beforeMs") long beforeMs, @Param("notesMax") int notesMax);
}
