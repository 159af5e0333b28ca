package dev.agwp.server.job.sequence;

import static dev.agwp.server.problem.ErrorCode.FAILED_PRECONDITION;
import static java.util.stream.Collectors.toSet;

import dev.agwp.server.job.sequence.SequenceMapper.Head;
import dev.agwp.server.job.sequence.SequenceMapper.Member;
import dev.agwp.server.job.sequence.SequenceMapper.OfSequence;
import dev.agwp.server.job.sequence.SequenceMapper.Position;
import dev.agwp.server.job.sequence.SequenceMapper.Sequence;
import dev.agwp.server.job.sequence.SequenceMapper.SequenceKey;
import dev.agwp.server.job.store.JobHeader;
import dev.agwp.server.job.store.StateMapper;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.Reason;
import dev.agwp.server.storage.Transaction;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What the end or the retry of a job does to its sequence. Only the first member of a sequence is not blocked. A job that finishes only marks its
 * own member, and {@link #advance} later unblocks the next one under the sequence's lock, which orders that step with enqueueing.
 */
public final class Sequences {
  private Sequences() {}

  /** Marks the members of jobs that have finished. A dead or failed job halts its sequence unless it opted out. */
  public static void finished(Transaction tx, List<JobHeader> jobs) {
    List<JobHeader> failed = jobs.stream().filter(job -> job.is("dead") || job.result().equals("failed")).toList();
    if (!failed.isEmpty()) {
      SequenceMapper.of(tx).halt(JobHeader.seqs(failed));
    }
    SequenceMapper.of(tx).finish(JobHeader.seqs(jobs));
  }

  /** Locks the sequences of these jobs in the order that enqueueing uses. */
  public static List<Sequence> lock(Transaction tx, List<JobHeader> jobs) {
    return SequenceMapper.of(tx).lock(keys(SequenceMapper.of(tx).membersOf(JobHeader.seqs(jobs))));
  }

  /**
   * Locks the sequences of jobs that are to be queued again.
   *
   * @throws ApiException {@code failed_precondition} unless each job halts its sequence or is its last, because it would run out of order
   */
  public static void checkRetry(Transaction tx, List<JobHeader> jobs) {
    SequenceMapper mapper = SequenceMapper.of(tx);
    Set<Long> last = lock(tx, jobs).stream().map(Sequence::lastSeq).collect(toSet());
    Set<Long> halting = mapper.haltingAmong(JobHeader.seqs(jobs));
    for (JobHeader job : jobs) {
      if (!last.contains(job.seq()) && !halting.contains(job.seq())) {
        throw new ApiException(FAILED_PRECONDITION, "job " + job.jobId() + " cannot be queued again, because its sequence has a later job; "
            + "rerun it to add a copy at the end").because(Reason.SUPERSEDED);
      }
    }
  }

  /** Makes jobs members again after {@link #checkRetry}, and returns those that were blocked and whose turn has come. */
  public static List<JobHeader> rejoin(Transaction tx, List<JobHeader> jobs) {
    SequenceMapper mapper = SequenceMapper.of(tx);
    List<Member> members = mapper.membersOf(JobHeader.seqs(jobs));
    mapper.addMembers(members);
    return unblock(tx, mapper.heads(keys(members)));
  }

  /** Unblocks the jobs that follow these finished members, and returns them. A member stays if its sequence or successor is locked. */
  public static List<JobHeader> advance(Transaction tx, List<Position> finished) {
    SequenceMapper mapper = SequenceMapper.of(tx);
    Set<SequenceKey> held = new HashSet<>(mapper.lockUnlessHeld(keys(finished)));
    List<Head> heads = mapper.heads(keys(finished).stream().filter(key -> !held.contains(key)).toList());
    List<JobHeader> unblocked = unblock(tx, heads);
    Set<Long> unblockedSeqs = Set.of(JobHeader.seqs(unblocked));
    heads.stream().filter(head -> head.blocked() && !unblockedSeqs.contains(head.seq())).map(Head::sequence).forEach(held::add);
    // A head can be in the list if it was retried since. Should it have finished again by now, its successor still needs its row.
    Set<Long> headSeqs = heads.stream().map(Head::seq).collect(toSet());
    mapper.deleteFinished(finished.stream().filter(member -> !held.contains(member.sequence()) && !headSeqs.contains(member.seq()))
        .map(Position::seq).toArray(Long[]::new));
    return unblocked;
  }

  /** Unblocks the heads that still wait for their turn, and returns them. The transaction must have locked their sequences. */
  static List<JobHeader> unblock(Transaction tx, List<Head> heads) {
    Long[] seqs = heads.stream().filter(Head::blocked).map(Head::seq).toArray(Long[]::new);
    return seqs.length == 0 ? List.of() : StateMapper.of(tx).unblock(seqs);
  }

  private static List<SequenceKey> keys(List<? extends OfSequence> rows) {
    return rows.stream().map(OfSequence::sequence).distinct().sorted().toList();
  }
}
