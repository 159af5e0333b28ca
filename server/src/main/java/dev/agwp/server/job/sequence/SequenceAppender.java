package dev.agwp.server.job.sequence;

import static dev.agwp.server.problem.ErrorCode.FAILED_PRECONDITION;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.partitioningBy;
import static java.util.stream.Collectors.toSet;

import dev.agwp.server.job.sequence.SequenceMapper.Head;
import dev.agwp.server.job.sequence.SequenceMapper.Member;
import dev.agwp.server.job.sequence.SequenceMapper.Sequence;
import dev.agwp.server.job.sequence.SequenceMapper.SequenceKey;
import dev.agwp.server.job.sequence.SequenceMapper.Start;
import dev.agwp.server.job.sequence.SequenceMapper.Unfinished;
import dev.agwp.server.job.store.Cancellation;
import dev.agwp.server.job.store.JobHeader;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.store.NewJob;
import dev.agwp.server.job.store.SequenceOptions;
import dev.agwp.server.message.SequenceMode;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.Quoted;
import dev.agwp.server.problem.Reason;
import dev.agwp.server.storage.Transaction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Appends the jobs of one enqueueing to their sequences: create this, insert the jobs, {@link #add} each in order, and {@link #store}. */
public final class SequenceAppender {
  /** Bounds the duration of one enqueueing. */
  private static final int MAX_SUPERSEDED = 100;

  private final Transaction tx;
  private final SequenceMapper mapper;
  private final Map<SequenceKey, Sequence> sequences = new TreeMap<>();
  /** Only for the keys that a job supersedes. */
  private final Map<SequenceKey, List<Unfinished>> unfinished = new HashMap<>();
  private final List<Member> members = new ArrayList<>();
  private final Map<SequenceKey, Member> superseding = new HashMap<>();
  private final List<Cancellation> cancellations = new ArrayList<>();
  private final List<Added> added = new ArrayList<>();

  private record Added(JobRow job, long runAt) {}

  /** Locks the sequences. This must precede the insertion of the jobs, so that their order in the job table is the order of their commits. */
  public SequenceAppender(Transaction tx, List<NewJob> jobs) {
    this.tx = tx;
    mapper = SequenceMapper.of(tx);
    List<NewJob> inSequence = jobs.stream().filter(job -> job.sequence() != null).toList();
    if (!inSequence.isEmpty()) {
      mapper.createOrLock(keys(inSequence)).forEach(sequence -> sequences.put(sequence.sequence(), sequence));
    }
    List<SequenceKey> superseded = keys(inSequence.stream().filter(job -> !job.sequence().hasMode(SequenceMode.WAIT)).toList());
    if (!superseded.isEmpty()) {
      superseded.forEach(key -> unfinished.put(key, new ArrayList<>()));
      // Two more than the limit: one claimed job may remain, and a further job shows that there are too many.
      mapper.lockUnfinished(superseded, MAX_SUPERSEDED + 2).forEach(member -> requireNonNull(unfinished.get(member.sequence())).add(member));
    }
  }

  private static List<SequenceKey> keys(List<NewJob> jobs) {
    return jobs.stream().map(SequenceAppender::key).distinct().sorted().toList();
  }

  private static SequenceKey key(NewJob job) {
    return new SequenceKey(job.queue(), job.sequence().key());
  }

  /**
   * Makes an inserted job the last of its sequence, or puts it in the place of the halting job that it reruns.
   *
   * @param prefix the path of the job in its request, such as {@code jobs[3].}
   * @throws ApiException {@code failed_precondition} if the job's version is outdated, or it would cancel too many jobs
   */
  public void add(NewJob job, JobRow row, String prefix) {
    SequenceOptions options = job.sequence();
    SequenceKey key = key(job);
    Sequence sequence = requireNonNull(sequences.get(key));
    Long replaced = job.rerunOf() == null ? null : mapper.replaceHalting(job.rerunOf(), row.seq());
    if (replaced != null) {
      if (replaced.equals(sequence.lastSeq())) {
        sequences.put(key, new Sequence(key.queue(), key.key(), sequence.version(), row.seq()));
      }
      added.add(new Added(row, row.runAt()));
      return;
    }
    if (options.version() != null && sequence.version() != null && options.version() < sequence.version()) {
      throw new ApiException(FAILED_PRECONDITION, prefix + "sequence_version " + options.version() + " is outdated: the sequence "
          + Quoted.text(key.key()) + " has a higher version").at(prefix + "sequence_version").because(Reason.SUPERSEDED);
    }
    sequences.put(key, new Sequence(key.queue(), key.key(), options.version() == null ? sequence.version() : options.version(), row.seq()));

    boolean waits = options.hasMode(SequenceMode.WAIT);
    long burstStartedAt = (waits ? List.<Unfinished>of() : supersede(job, prefix)).stream().filter(member -> !member.started())
        .mapToLong(Unfinished::burstStartedAt).min().orElse(row.createdAt());
    Member member = new Member(key.queue(), key.key(), row.seq(), burstStartedAt, options.haltOnFailure());
    members.add(member);
    if (!waits) {
      superseding.put(key, member);
    }
    if (unfinished.containsKey(key)) {
      unfinished.get(key).add(new Unfinished(key.queue(), key.key(), row.jobId(), false, false, burstStartedAt));
    }
    Integer maxDelay = options.maxDelaySeconds();
    added.add(new Added(row, maxDelay == null ? row.runAt() : Math.min(row.runAt(), burstStartedAt + maxDelay * 1_000L)));
  }

  private List<Unfinished> supersede(NewJob job, String prefix) {
    List<Unfinished> earlier = requireNonNull(unfinished.get(key(job)));
    List<Unfinished> superseded = earlier.stream().filter(member -> job.sequence().hasMode(SequenceMode.CANCEL) || !member.claimed()).toList();
    if (superseded.size() > MAX_SUPERSEDED) {
      throw new ApiException(FAILED_PRECONDITION, prefix + "sequence_mode " + job.sequence().mode() + " would cancel more than " + MAX_SUPERSEDED
          + " jobs of the sequence " + Quoted.text(job.sequence().key()) + "; cancel them first").at(prefix + "sequence_mode");
    }
    earlier.removeAll(superseded);
    superseded.forEach(member -> cancellations.add(Cancellation.superseded(member.jobId(), job)));
    return superseded;
  }

  /**
   * Stores the additions, passes the superseded jobs to {@code cancel}, and blocks each new job that is not the first of its sequence.
   *
   * @return the earlier jobs that it has unblocked; background work skips locked sequences, so constant enqueueing would otherwise stall them
   */
  public List<JobHeader> store(Consumer<List<Cancellation>> cancel) {
    Map<Boolean, List<Sequence>> byUse = sequences.values().stream().collect(partitioningBy(sequence -> sequence.lastSeq() != null));
    unlessEmpty(requireNonNull(byUse.get(true)), mapper::save);
    unlessEmpty(requireNonNull(byUse.get(false)), mapper::delete);
    unlessEmpty(members, mapper::addMembers);
    unlessEmpty(List.copyOf(superseding.values()), mapper::clearHalts);
    if (added.isEmpty()) {
      return List.of();
    }
    unlessEmpty(cancellations, cancel);
    List<Head> first = mapper.heads(List.copyOf(sequences.keySet()));
    Set<Long> heads = first.stream().map(Head::seq).collect(toSet());
    Set<String> cancelled = cancellations.stream().map(Cancellation::jobId).collect(toSet());
    unlessEmpty(added.stream()
        .filter(each -> !cancelled.contains(each.job().jobId()) && (!heads.contains(each.job().seq()) || each.runAt() != each.job().runAt()))
        .map(each -> new Start(each.job().seq(), each.runAt(), !heads.contains(each.job().seq()))).toList(), mapper::setStarts);
    return Sequences.unblock(tx, first);
  }

  private static <T> void unlessEmpty(List<T> rows, Consumer<List<T>> statement) {
    if (!rows.isEmpty()) {
      statement.accept(rows);
    }
  }
}
