package dev.agwp.server.job.write;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toMap;

import dev.agwp.server.job.store.AttemptErrorMapper;
import dev.agwp.server.job.store.DueJobMapper;
import dev.agwp.server.job.store.JobHeader;
import dev.agwp.server.job.store.SettledJob;
import dev.agwp.server.queue.AfterCommit;
import dev.agwp.server.storage.Transaction;
import dev.agwp.spec.audit.Event.Field;
import jakarta.annotation.Nullable;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Processes the jobs whose {@code recheck_at} has come: ends delays, expired leases and attempts that have timed out. */
public final class DueSettler {
  private final JobWrites writes;
  private final Bookmarks bookmarks;
  private final JobMeters meters;
  private final DuePortions portions = new DuePortions(System::nanoTime);

  DueSettler(JobWrites writes, Bookmarks bookmarks, JobMeters meters) {
    this.writes = writes;
    this.bookmarks = bookmarks;
    this.meters = meters;
  }

  /** Processes a small batch, so that a claim does not depend on the timing of {@link DueJobs}. */
  public void settleBeforeClaim(Transaction tx) {
    settle(tx, portions.ofClaim());
  }

  /** Returns how many jobs it has processed. */
  int settle(Transaction tx, int maxJobs) {
    long startedNanos = portions.nowNanos();
    int settled = portions.tried(() -> apply(tx, DueJobMapper.of(tx).settleDue(bookmarks.dueAtMin(), maxJobs)));
    if (settled > 0) {
      tx.participant(SettledPortion.class).of(portions, startedNanos);
    }
    return settled;
  }

  private int apply(Transaction tx, List<SettledJob> settled) {
    if (settled.isEmpty()) {
      return 0;
    }
    Map<Long, SettledJob> bySeq = settled.stream().collect(toMap(each -> each.job().seq(), each -> each));
    Function<JobHeader, SettledJob> settlingOf = job -> requireNonNull(bySeq.get(job.seq()));
    List<JobHeader> expired = backOff(tx, jobs(settled, SettledJob::leaseExpired));
    List<JobHeader> timedOut = AttemptTimeouts.fail(tx, settled.stream().filter(SettledJob::timedOut).toList());
    List<JobHeader> ended = Stream.concat(expired.stream(), timedOut.stream()).filter(job -> !job.is("claimed")).toList();
    if (!ended.isEmpty()) {
      AttemptErrorMapper.of(tx).addLastErrors(JobHeader.seqs(ended));
    }
    writes.changed(tx, expired, job -> JobEvents.leaseExpired(settlingOf.apply(job), job.state()));
    writes.changed(tx, timedOut, job -> JobEvents.leaseExpired(settlingOf.apply(job), job.state()).with(Field.REASON, AttemptTimeouts.REASON));
    writes.changed(tx, jobs(settled, SettledJob::cannotBeClaimed), JobEvents::cannotBeClaimed);
    writes.wakeups().claimable(tx, jobs(settled, SettledJob::claimable), job -> settlingOf.apply(job).settledAt());
    tx.participant(AfterCommit.class).tell(() -> meters.leasesExpired(expired.size()));
    return settled.size();
  }

  /** Ends the expired claims whose job or queue has a retry delay, and returns the current state of all the jobs. */
  private static List<JobHeader> backOff(Transaction tx, List<JobHeader> expired) {
    Long[] claimed = JobHeader.seqs(expired.stream().filter(job -> job.is("claimed")).toList());
    Map<Long, JobHeader> delayed = claimed.length == 0
        ? Map.of()
        : DueJobMapper.of(tx).backOff(claimed).stream().collect(toMap(JobHeader::seq, job -> job));
    return expired.stream().map(job -> delayed.getOrDefault(job.seq(), job)).toList();
  }

  private static List<JobHeader> jobs(List<SettledJob> settled, Predicate<SettledJob> condition) {
    return settled.stream().filter(condition).map(SettledJob::job).toList();
  }

  DuePortions portions() {
    return portions;
  }

  /** As {@link DueJobMapper#millisUntilDue}. */
  @Nullable
  Long millisUntilDue(Transaction tx) {
    return DueJobMapper.of(tx).millisUntilDue(bookmarks.dueAtMin());
  }
}
