package dev.agwp.server.job.write;

import dev.agwp.server.audit.AuditLog;
import dev.agwp.server.job.store.Claiming;
import dev.agwp.server.job.store.DueJobMapper;
import dev.agwp.server.job.store.JobMapper;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.store.NewJob;
import dev.agwp.server.job.store.OfHolder;
import dev.agwp.server.job.store.SettledJob;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.queue.AfterCommit;
import dev.agwp.server.queue.LimitedQueues;
import dev.agwp.server.queue.NewQueues;
import dev.agwp.server.queue.QueueSignals;
import dev.agwp.server.storage.Transaction;
import dev.agwp.spec.audit.Event;
import dev.agwp.spec.audit.Event.Field;
import dev.agwp.spec.audit.EventKind;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** What calls write within a transaction, those of one kind in one statement, and the events that they leave (ADR-0015, ADR-0020). */
public final class JobWrites {
  /** Of a completion the event tells the outcome, and no state. */
  private static final Set<String> ENDED = Set.of("passed", "failed", "dead", "cancelled");

  private final JobListener listener;
  private final LimitedQueues limited;
  private final Bookmarks bookmarks;
  private final QueueSignals signals;
  private final JobMeters meters;
  private final Consumer<String> ended;
  private final DuePortions duePortions = new DuePortions(System::nanoTime);
  private volatile Runnable wakeDependents = () -> {};

  /** @param ended is told the id of each job that has ended, once that is committed */
  public JobWrites(JobListener listener, LimitedQueues limited, Bookmarks bookmarks, QueueSignals signals, JobMeters meters,
      Consumer<String> ended) {
    this.listener = listener;
    this.limited = limited;
    this.bookmarks = bookmarks;
    this.signals = signals;
    this.meters = meters;
    this.ended = ended;
  }

  /** As {@link #changed}, of calls that changed the job they are about. @param jobs by id */
  public void applied(Transaction tx, List<? extends OfHolder> calls, Map<String, JobRow> jobs) {
    calls.stream().map(OfHolder::call).forEach(call -> call.memory().requireRow(call.jobId(), jobs.get(call.jobId()).bytes()));
    meterOnceStored(tx, calls, call -> meters.applied(call, jobs.get(call.call().jobId())));
    changed(tx, calls.stream().map(call -> JobEvents.applied(call, jobs.get(call.call().jobId()))).toList());
    if (jobs.values().stream().anyMatch(job -> job.linked() && job.finishedAt() != null)) {
      dependenciesChanged(tx);
    }
  }

  /** Sets the task that {@link #dependenciesChanged} wakes. */
  public void onDependenciesChanged(Runnable wake) {
    wakeDependents = wake;
  }

  /** Checks the blocked jobs immediately after the commit, instead of at the next periodic check. */
  public void dependenciesChanged(Transaction tx) {
    tx.participant(AfterCommit.class).tell(wakeDependents);
  }

  private static <T> void meterOnceStored(Transaction tx, List<T> written, Consumer<T> meter) {
    if (!written.isEmpty()) {
      tx.participant(AfterCommit.class).tell(() -> written.forEach(meter));
    }
  }

  /** Leaves what has become of jobs in the audit log, and tells who wants to hear it. */
  public void changed(Transaction tx, List<Event> events) {
    events.forEach(event -> AuditLog.add(tx, event));
    listener.changed(tx, events);
    limited.freed(tx, events.stream().filter(event -> !EventKind.JOB_HEARTBEAT.word().equals(event.text(Field.KIND)))
        .map(event -> event.text(Field.QUEUE)).toList());
    List<Event> ends = events.stream().filter(event -> ENDED.contains(event.text(Field.OUTCOME))).toList();
    if (!ends.isEmpty()) {
      tx.participant(AfterCommit.class).tell(() -> ends.forEach(this::tellOfEnd));
      // Events do not record whether a job is linked. Completions, which are frequent, are checked in applied().
      if (ends.stream().anyMatch(event -> !EventKind.JOB_COMPLETED.word().equals(event.text(Field.KIND)))) {
        dependenciesChanged(tx);
      }
      DeadLetters.write(tx, events, letters -> enqueueDeadLetters(tx, letters));
    }
  }

  private void tellOfEnd(Event end) {
    ended.accept(end.text(Field.JOB_ID));
    if (end.text(Field.OUTCOME).equals("dead")) {
      meters.died(end.text(Field.QUEUE));
    }
  }

  private void enqueueDeadLetters(Transaction tx, List<NewJob> letters) {
    if (!letters.isEmpty()) {
      mayBeClaimable(tx, enqueue(tx, letters).values().stream().map(JobRow::queue).toList());
    }
  }

  /** Tells claims that wait for these queues, once the transaction is committed. */
  public void mayBeClaimable(Transaction tx, List<String> queues) {
    tx.participant(AfterCommit.class).tell(() -> queues.stream().distinct().forEach(signals::mayBeClaimable));
  }

  /** As {@link JobListener#retried}. */
  public void retried(Transaction tx, String jobId) {
    retried(tx, List.of(jobId));
  }

  /** As {@link JobListener#retried}. */
  public void retried(Transaction tx, List<String> jobIds) {
    listener.retried(tx, jobIds);
    dependenciesChanged(tx);
  }

  /** As {@link #retried}, but returns false if the retry is rejected or a live job has the unique key. The key may be null. */
  public boolean mayRetry(Transaction tx, String jobId, String queue, String uniqueKey) {
    try {
      retried(tx, jobId);
    } catch (ApiException rejected) {
      return false;
    }
    return uniqueKey == null || JobMapper.of(tx).findLiveByUniqueKey(queue, uniqueKey) == null;
  }

  /** As {@link JobListener#replaced}. */
  public void replaced(Transaction tx, String jobId, Event copy) {
    listener.replaced(tx, jobId, copy);
  }

  /** The jobs that were stored, in their order; not one whose unique key another job had. */
  public Map<NewJob, JobRow> enqueue(Transaction tx, List<NewJob> jobs) {
    NewQueues.ensure(tx, jobs.stream().map(NewJob::queue).toList());
    limited.add(tx, jobs.stream().filter(job -> job.concurrencyKey() != null).map(NewJob::queue).toList());
    Map<String, JobRow> stored = JobRow.byId(JobMapper.of(tx).enqueue(jobs));
    Map<NewJob, JobRow> rows = new IdentityHashMap<>();
    jobs.stream().filter(job -> stored.containsKey(job.jobId())).forEach(job -> {
      rows.put(job, stored.get(job.jobId()));
      AuditLog.add(tx, JobEvents.enqueued(job, rows.get(job)));
    });
    return rows;
  }

  /** Writes the audit events and metrics of the jobs that a request has just claimed. */
  public void recordClaims(Transaction tx, Claiming request, List<JobRow> jobs) {
    meterOnceStored(tx, jobs, meters::claimed);
    jobs.forEach(job -> AuditLog.add(tx, JobEvents.claimed(request, job)));
  }

  /** Processes a small batch of due jobs, so that a claim does not depend on the timing of {@link DueJobs}. */
  public List<SettledJob> settleBeforeClaim(Transaction tx) {
    return settle(tx, duePortions.ofClaim());
  }

  /** Looks at jobs whose time has come, see {@link DueJobMapper#settleDue}. */
  List<SettledJob> settle(Transaction tx, int jobsMax) {
    long beganNanos = duePortions.nowNanos();
    List<SettledJob> settled = duePortions.tried(() -> settleAndTell(tx, jobsMax));
    if (!settled.isEmpty()) {
      tx.participant(SettledPortion.class).of(duePortions, beganNanos);
    }
    return settled;
  }

  private List<SettledJob> settleAndTell(Transaction tx, int jobsMax) {
    List<SettledJob> settled = DueJobMapper.of(tx).settleDue(bookmarks.dueAtMin(), jobsMax);
    List<SettledJob> expired = settled.stream().filter(SettledJob::leaseExpired).toList();
    String[] again = expired.stream().filter(SettledJob::claimable).map(SettledJob::jobId).toArray(String[]::new);
    Set<String> later = again.length == 0 ? Set.of() : Set.copyOf(DueJobMapper.of(tx).backOff(again));
    changed(tx, expired.stream().map(job -> JobEvents.leaseExpired(job, later.contains(job.jobId()) ? "queued" : job.state())).toList());
    changed(tx, AttemptTimeouts.fail(tx, settled));
    changed(tx, settled.stream().filter(SettledJob::cannotBeClaimed).map(JobEvents::cannotBeClaimed).toList());
    return settled;
  }

  DuePortions duePortions() {
    return duePortions;
  }

  /** As {@link DueJobMapper#millisUntilDue}. */
  Long millisUntilDue(Transaction tx) {
    return DueJobMapper.of(tx).millisUntilDue(bookmarks.dueAtMin());
  }
}
