package dev.agwp.server.job.store;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.agwp.server.queue.fair.ParkedJobs.KeyUsage;
import dev.agwp.server.storage.Transaction;
import jakarta.annotation.Nullable;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.ibatis.annotations.Param;

/** Claims. */
public interface ClaimMapper {
  static ClaimMapper of(Transaction tx) {
    return tx.mapper(ClaimMapper.class);
  }

  /**
   * In no particular order: RETURNING has none. In {@link JobRow#CLAIM_ORDER} the first are those of the first request.
   *
   * @param maxJobs what each of the requests wants
   * @param jobsMax what all of them want
   */
  List<JobRow> claim(
      @Param("queue") String queue, @Param("rows") List<Claiming> requests, @Param("maxJobs") int maxJobs, @Param("jobsMax") int jobsMax);

  /** Returns how many jobs precede the first one that must not wait, in claim order, or null if the first {@code jobsMax} may all wait. */
  @Nullable
  Integer countJobsThatMayWait(@Param("queues") List<String> queues, @Param("jobsMax") int jobsMax);

  /** As {@link #claim}, from several queues. */
  List<JobRow> claimFromAny(@Param("queues") List<String> queues, @Param("rows") List<Claiming> requests, @Param("maxJobs") int maxJobs,
      @Param("jobsMax") int jobsMax);

  /** As {@link #claimFromAny}, on PostgreSQL alone. {@code byQueue} has each queue's priorities, highest first. */
  List<JobRow> claimFromBookmarks(@Param("byQueue") Map<String, List<Stretch>> byQueue, @Param("rows") List<Claiming> requests,
      @Param("maxJobs") int maxJobs, @Param("jobsMax") int jobsMax);

  /**
   * As {@link #claim}, from queues of which some are limited; {@link dev.agwp.server.queue.LimitedQueues#lock} comes before.
   *
   * @param scanned those of the queues that are not fair
   * @param turns the parked candidates and those of the fair queues, or null if there are none
   * @param parkedKeys the least usage that the statement assumes for these keys, or null if there are none
   * @param filled how many jobs the first request has already; {@code jobsMax} excludes them
   * @param maxBytes the payload size beyond which each request gets only its first job
   * @param after null for all jobs; else only those of its priority that come after it in claim order. SQLite enters the index at the first
   *     with its {@code run_at}
   * @param below those of lower priorities instead: the index is entered at one place, and has these behind the others
   */
  List<JobRow> claimLimited(@Param("queues") List<String> queues, @Param("scanned") List<String> scanned, @Param("turns") @Nullable List<Turn> turns,
      @Param("parkedKeys") @Nullable List<KeyUsage> parkedKeys, @Param("rows") List<Claiming> requests, @Param("maxJobs") int maxJobs,
      @Param("jobsMax") int jobsMax, @Param("filled") int filled, @Param("maxBytes") long maxBytes, @Param("after") @Nullable Position after,
      @Param("below") boolean below);

  /** A place in the claim order. */
  record Position(int priority, long runAt, long seq) {
    public static final Comparator<Position> ORDER =
        Comparator.comparingInt(Position::priority).reversed().thenComparingLong(Position::runAt).thenComparingLong(Position::seq);

    public static Position of(JobRow job) {
      return new Position(job.priority(), job.runAt(), job.seq());
    }
  }

  /**
   * A job that is selected and locked before the claim statement.
   *
   * @param position in a fair queue, the position of the job's turn
   * @param key null if the statement need not check the limit per key
   */
  record Turn(@JsonUnwrapped Position position, String queue, @Nullable String key, long bytes, boolean queued) {}

  /** As {@code Job.waiting_for} in the contract. */
  String waitingFor(@Param("jobId") String jobId);

  List<JobRow> findClaimed(@Param("rows") List<Claiming> requests);

  /** Those for which {@link #findClaimed} would find some, each as its id, a space and its holder. */
  Set<String> givenJobs(@Param("rows") List<Claiming> requests);

  int listen();
}
