package dev.agwp.server.job.sequence;

import dev.agwp.server.storage.Transaction;
import jakarta.annotation.Nullable;
import java.util.List;
import java.util.Set;
import org.apache.ibatis.annotations.Param;

/** The statements of SequenceMapper.xml. A member is a job that is unfinished, halts its sequence, or has just finished. */
public interface SequenceMapper {
  static SequenceMapper of(Transaction tx) {
    return tx.mapper(SequenceMapper.class);
  }

  /** Identifies a sequence. Transactions lock sequences in this order. */
  record SequenceKey(String queue, String key) implements Comparable<SequenceKey> {
    @Override
    public int compareTo(SequenceKey other) {
      return queue.equals(other.queue) ? key.compareTo(other.key) : queue.compareTo(other.queue);
    }
  }

  /** A row that belongs to a sequence. */
  interface OfSequence {
    String queue();

    String key();

    default SequenceKey sequence() {
      return new SequenceKey(queue(), key());
    }
  }

  /** A sequence's highest version and last job. */
  record Sequence(String queue, String key, @Nullable Long version, @Nullable Long lastSeq) implements OfSequence {}

  /** A job in a sequence. {@code burstStartedAt} is when the first of the jobs that replaced each other was enqueued. */
  record Member(String queue, String key, long seq, long burstStartedAt, boolean haltOnFailure) implements OfSequence {}

  /** An unfinished member. A job that has waited for children counts as {@code claimed}, and one that was ever claimed as {@code started}. */
  record Unfinished(String queue, String key, String jobId, boolean claimed, boolean started, long burstStartedAt) implements OfSequence {}

  /** The first member that is unfinished or halting, and whether it still waits for its turn. */
  record Head(String queue, String key, long seq, boolean blocked) implements OfSequence {}

  record Position(String queue, String key, long seq) implements OfSequence {}

  /** When a new job can run, and whether it must first wait for its turn. */
  record Start(long seq, long runAt, boolean waits) {}

  /** Locks the sequences in the order of the list. A new one has no last job. */
  List<Sequence> createOrLock(@Param("rows") List<SequenceKey> keys);

  /** Locks the existing sequences in the order of the list, and returns them without their versions. */
  List<Sequence> lock(@Param("rows") List<SequenceKey> keys);

  /** Locks the sequences without waiting, and returns those that another transaction holds. */
  Set<SequenceKey> lockUnlessHeld(@Param("rows") List<SequenceKey> keys);

  void save(@Param("rows") List<Sequence> sequences);

  void delete(@Param("rows") List<Sequence> sequences);

  /** Locks the jobs of the newest unfinished members, up to the limit for each key. */
  List<Unfinished> lockUnfinished(@Param("rows") List<SequenceKey> keys, @Param("limit") int limit);

  /** Adds unfinished members. A job that is still a member keeps its place. */
  void addMembers(@Param("rows") List<Member> members);

  /** Gives the original's place to its copy, and returns the original's seq. Returns null if the original does not halt its sequence. */
  @Nullable
  Long replaceHalting(@Param("originalId") String originalId, @Param("copySeq") long copySeq);

  /** Ends the halts of the members before these, and keeps those members from halting later. */
  void clearHalts(@Param("rows") List<Member> successors);

  List<Head> heads(@Param("rows") List<SequenceKey> keys);

  void setStarts(@Param("rows") List<Start> starts);

  /** Affects only the members that halt on failure. */
  void halt(@Param("ids") Long[] seqs);

  /** Leaves halting members unchanged. */
  void finish(@Param("ids") Long[] seqs);

  /** Returns 0 if the job does not halt its sequence. */
  int skip(@Param("seq") long seq);

  List<Position> finishedMembers(@Param("afterSeq") long afterSeq, @Param("limit") int limit);

  void deleteFinished(@Param("ids") Long[] seqs);

  /** Returns the member rows with which these jobs would rejoin their sequences. */
  List<Member> membersOf(@Param("ids") Long[] seqs);

  Set<Long> haltingAmong(@Param("ids") Long[] seqs);
}
