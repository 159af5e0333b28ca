package dev.agwp.server.job.write;

import dev.agwp.server.job.store.JobHeader;
import dev.agwp.server.queue.AfterCommit;
import dev.agwp.server.queue.QueueSignals;
import dev.agwp.server.storage.Transaction;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.ToLongFunction;

/** Wakes whatever waits for a change of jobs, once the transaction has committed. Background work also polls, so a lost wake-up only delays it. */
public final class Wakeups {
  private final QueueSignals signals;
  private volatile Runnable blockedJobs = () -> {};
  private volatile Runnable sequences = () -> {};
  private volatile LongConsumer dueJobs = delayMs -> {};

  Wakeups(QueueSignals signals) {
    this.signals = signals;
  }

  public void onDependenciesChanged(Runnable wake) {
    blockedJobs = wake;
  }

  public void onSequencesChanged(Runnable wake) {
    sequences = wake;
  }

  void onDelayed(LongConsumer wakeAfterMs) {
    dueJobs = wakeAfterMs;
  }

  public void dependenciesChanged(Transaction tx) {
    afterCommit(tx, blockedJobs);
  }

  public void sequencesChanged(Transaction tx) {
    afterCommit(tx, sequences);
  }

  /** Announces those of the jobs that are queued and not blocked, now or when their delay ends. */
  public void queued(Transaction tx, List<JobHeader> jobs) {
    List<JobHeader> unblocked = jobs.stream().filter(job -> job.is("queued") && job.blockedBy() == null).toList();
    claimable(tx, unblocked.stream().filter(job -> job.runAt() <= job.updatedAt()).toList(), JobHeader::updatedAt);
    unblocked.stream().mapToLong(job -> job.runAt() - job.updatedAt()).filter(delayMs -> delayMs > 0).min()
        .ifPresent(delayMs -> afterCommit(tx, () -> dueJobs.accept(delayMs)));
  }

  /** Announces jobs that have become claimable. {@code changedAt} gives the time of that change, by the database clock. */
  void claimable(Transaction tx, List<JobHeader> jobs, ToLongFunction<JobHeader> changedAt) {
    if (!jobs.isEmpty()) {
      jobs.forEach(job -> LateJobs.addIfLate(tx, job, changedAt.applyAsLong(job)));
      List<String> queues = jobs.stream().map(JobHeader::queue).distinct().toList();
      afterCommit(tx, () -> queues.forEach(signals::mayBeClaimable));
    }
  }

  private static void afterCommit(Transaction tx, Runnable action) {
    tx.participant(AfterCommit.class).tell(action);
  }
}
