package dev.agwp.server.queue.fair;

import dev.agwp.server.storage.Transaction;
import jakarta.annotation.Nullable;
import java.util.List;
import org.apache.ibatis.annotations.Param;

/** The statements of FairMapper.xml. The jobs without a concurrency key have the key {@link #NO_KEY}. */
public interface FairMapper {
  String NO_KEY = "";

  static FairMapper of(Transaction tx) {
    return tx.mapper(FairMapper.class);
  }

  /** A key's claimed jobs and kept keys, and how many of those claims have expired. */
  record KeyInUse(String concurrencyKey, long claims, long expired) {}

  /** A key and its next job. {@code nextSeq} is 0 for a parked key that has no jobs left. */
  record WaitingKey(String concurrencyKey, long nextSeq, long recentClaims) {}

  /** A job whose lease has expired, and the claims in its key's rate window. */
  record Expired(long seq, String concurrencyKey, int priority, long runAt, long bytes, long leaseExpiresAt, long recentClaims) {
    Candidate toCandidate() {
      return new Candidate(seq, concurrencyKey, priority, runAt, bytes, leaseExpiresAt);
    }
  }

  /** The position in the cycle of keys. The current round serves the keys whose next job has a seq of at most {@code roundSeq}. */
  record Cursor(String lastKey, long roundSeq) {}

  /** New claims of one key. */
  record KeyClaims(String key, long jobs) {}

  boolean hasIndex();

  boolean isAnyFair();

  /** On PostgreSQL, this statement cannot run in a transaction. */
  int createIndex();

  void enable(@Param("queue") String queue);

  void disable(@Param("queue") String queue);

  /** Null leaves a setting unchanged, and a limit of 0 removes the limit. */
  void changeRate(@Param("queue") String queue, @Param("limit") @Nullable Integer limit, @Param("periodSeconds") @Nullable Integer periodSeconds);

  /** Returns the fair queues among these. */
  List<FairQueue> find(@Param("names") String[] queues);

  /** Works for any queue. */
  List<KeyInUse> keysInUse(@Param("queue") String queue);

  /** With {@code lock}, locks the jobs and skips those that another transaction has locked. */
  List<Expired> expiredClaims(@Param("queue") FairQueue queue, @Param("lock") boolean lock);

  /** Returns the next keys that have claimable jobs or are parked and open, in the database's order. Null starts at the first key. */
  List<WaitingKey> keysAfter(@Param("queue") FairQueue queue, @Param("after") @Nullable String after, @Param("maxKeys") int maxKeys);

  /** Returns the first queued jobs of each key, in claim order. Locks like {@link #expiredClaims}. */
  List<Candidate> firstJobs(
      @Param("queue") FairQueue queue, @Param("names") String[] keys, @Param("jobsPerKey") int jobsPerKey, @Param("lock") boolean lock);

  /** Returns the seqs of up to {@code maxJobs} claimable jobs of these keys. */
  List<Long> claimableOfKeys(@Param("queue") FairQueue queue, @Param("names") String[] keys, @Param("jobsPerKey") int maxJobs);

  void moveCursor(@Param("queue") String queue, @Param("cursor") Cursor cursor);

  void addClaims(@Param("queue") String queue, @Param("rows") List<KeyClaims> claims);

  void deleteOldClaims(@Param("queue") FairQueue queue);

  void deleteClaims(@Param("queue") String queue);

  /**
   * Returns the milliseconds until the oldest claim that was in a key's rate window {@code agoMs} milliseconds ago leaves it. Returns null if there
   * is no such claim or no waiting job.
   */
  @Nullable
  Long keyWindowOpensInMs(@Param("queue") String queue, @Param("agoMs") long agoMs);
}
