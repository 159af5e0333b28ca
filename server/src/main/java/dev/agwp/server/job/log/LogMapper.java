package dev.agwp.server.job.log;

import dev.agwp.server.job.store.HolderCall;
import dev.agwp.server.storage.Transaction;
import jakarta.annotation.Nullable;
import java.util.List;
import org.apache.ibatis.annotations.Param;

/** The logs and errors of attempts. */
public interface LogMapper {
  static LogMapper of(Transaction tx) {
    return tx.mapper(LogMapper.class);
  }

  /** Locks the job of a single call. Returns null if a heartbeat would be rejected. */
  @Nullable
  Long lockHeldJob(@Param("rows") List<HolderCall> call);

  /** Returns the attempts in any order, including those that have not started. Omits unknown jobs. */
  List<Attempt> attempts(@Param("rows") List<AttemptId> ids);

  /** Returns the attempts of these jobs that have output or an error. */
  List<AttemptId> recordedAttempts(@Param("ids") Long[] jobSeqs);

  @Nullable
  AttemptError error(@Param("attempt") Attempt attempt);

  @Nullable
  Chunk lastChunk(@Param("attempt") Attempt attempt);

  /** Returns the first few chunks that end after the offset and start before the attempt's size. */
  List<Chunk> chunks(@Param("attempt") Attempt attempt, @Param("offset") long offset);

  /** Returns the total length of the chunks that end after the offset. */
  long storedBytes(@Param("attempt") Attempt attempt, @Param("offset") long offset);

  /** Inserts the chunk, or replaces the chunk with the same offset. */
  void save(@Param("attempt") Attempt attempt, @Param("chunk") Chunk chunk);

  void deleteBetween(@Param("attempt") Attempt attempt, @Param("fromWeight") long fromWeight, @Param("untilWeight") long untilWeight);
}
