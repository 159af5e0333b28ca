package dev.agwp.server.queue.fair;

import dev.agwp.server.storage.Transaction;
import java.util.List;
import org.apache.ibatis.annotations.Param;

/**
 * The statements of ParkingMapper.xml.
 *
 * <p>A claim parks the jobs of a key that is at a limit, so that later claims do not read them again. Claims find those jobs through the key's row
 * in {@code parked_key}, which must exist as long as the key has a parked job. A key is closed until its rate limit can allow another claim.
 */
public interface ParkingMapper {
  /** Skipping fewer jobs or keys than this is cheaper than parking them. */
  int MIN_SKIPPED = 16;
  /** Bounds the writes of one claim. The next claim continues. */
  int MAX_PARKED = 20_000;

  static ParkingMapper of(Transaction tx) {
    return tx.mapper(ParkingMapper.class);
  }

  /** A queue at {@code nowMs}, by the database clock. */
  record KeyedQueue(String name, long nowMs, boolean paused, long keyLimit) {}

  /** A job and its key. */
  record KeyedJob(long seq, String concurrencyKey) {}

  List<KeyedQueue> withParkedKeys(@Param("queues") List<String> queues);

  /** Returns the unpaused queues in which full keys have at least half of the first {@code window} places of the claim order. */
  List<KeyedQueue> blockedByFullKeys(@Param("queues") List<String> queues, @Param("window") int window);

  List<KeyedJob> firstClaimable(@Param("queue") String queue, @Param("maxJobs") int maxJobs);

  /** Parks the jobs that are queued, claimable and not locked, and returns their number. */
  int park(@Param("ids") Long[] seqs);

  void addKeys(@Param("queue") String queue, @Param("names") String[] keys);

  /** Adds the keys, and closes each until the oldest claim leaves its rate window. */
  void closeKeys(@Param("queue") FairQueue queue, @Param("names") String[] keys);

  /** Opens the keys that are closed until a time in this range. */
  void openKeys(@Param("queue") String queue, @Param("fromMs") long fromMs, @Param("toMs") long toMs);

  List<String> keys(@Param("queue") String queue);

  /** Deletes those of the keys that have no parked job. */
  void deleteEmptyKeys(@Param("queue") String queue, @Param("names") String[] keys);

  /** Returns the first parked jobs of each key, in claim order. With {@code lock}, locks them and skips locked jobs. */
  List<Candidate> firstJobs(
      @Param("queue") String queue, @Param("names") String[] keys, @Param("jobsPerKey") int jobsPerKey, @Param("lock") boolean lock);
}
