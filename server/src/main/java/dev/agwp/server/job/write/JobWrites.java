package dev.agwp.server.job.write;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toMap;

import dev.agwp.server.audit.AuditLog;
import dev.agwp.server.caller.Caller;
import dev.agwp.server.contract.Contracts;
import dev.agwp.server.contract.PayloadValidator;
import dev.agwp.server.contract.ResultValidator;
import dev.agwp.server.job.graph.Dependencies;
import dev.agwp.server.job.sequence.Sequences;
import dev.agwp.server.job.store.AttemptErrorMapper;
import dev.agwp.server.job.store.Cancellation;
import dev.agwp.server.job.store.Claiming;
import dev.agwp.server.job.store.Failure;
import dev.agwp.server.job.store.JobHeader;
import dev.agwp.server.job.store.JobMapper;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.store.KeptKeyMapper;
import dev.agwp.server.job.store.NewJob;
import dev.agwp.server.job.store.OfHolder;
import dev.agwp.server.job.store.RemovalMapper;
import dev.agwp.server.job.store.StateMapper;
import dev.agwp.server.job.store.TextIndex;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.queue.AfterCommit;
import dev.agwp.server.queue.JobCounts;
import dev.agwp.server.queue.LimitedQueues;
import dev.agwp.server.queue.NewQueues;
import dev.agwp.server.queue.QueueSignals;
import dev.agwp.server.storage.Transaction;
import dev.agwp.spec.audit.Event;
import dev.agwp.spec.audit.Event.Field;
import dev.agwp.spec.audit.EventKind;
import jakarta.annotation.Nullable;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The rules of a job's life: how jobs are enqueued, cancelled and queued again, and what follows when they change or finish. Every transaction
 * that changes a job's state reports it here. Each method uses the same number of statements for a list of any length (ADR-0015, ADR-0020).
 */
public final class JobWrites {
  private final JobListener listener;
  private final LimitedQueues limited;
  private final JobMeters meters;
  private final Consumer<String> onFinished;
  private final Wakeups wakeups;
  private final DueSettler due;
  private final Contracts contracts = new Contracts();
  private final PayloadValidator payloads = new PayloadValidator(contracts);
  private final ResultValidator results = new ResultValidator(contracts);

  /** Creates the rules of one server. {@code onFinished} receives the ID of each finished job after the commit. */
  public JobWrites(JobListener listener, LimitedQueues limited, Bookmarks bookmarks, QueueSignals signals, JobMeters meters,
      Consumer<String> onFinished) {
    this.listener = listener;
    this.limited = limited;
    this.meters = meters;
    this.onFinished = onFinished;
    wakeups = new Wakeups(signals);
    due = new DueSettler(this, bookmarks, meters);
  }

  public Wakeups wakeups() {
    return wakeups;
  }

  public DueSettler due() {
    return due;
  }

  public PayloadValidator payloads() {
    return payloads;
  }

  public ResultValidator results() {
    return results;
  }

  /** Stores jobs. The result is keyed by {@link NewJob#jobId}, and has the existing job for a duplicate if the call asks for it. */
  public Map<String, JobRow> enqueue(Transaction tx, EnqueueCall call) {
    NewQueues.ensure(tx, call.jobs().stream().map(NewJob::queue).toList());
    limited.add(tx, call.jobs().stream().filter(job -> job.concurrencyKey() != null).map(NewJob::queue).toList());
    return new Enqueuer(tx, this, call).store();
  }

  /** Cancels those of the jobs that are unfinished, and returns them. */
  public List<JobHeader> cancel(Transaction tx, List<Cancellation> requested) {
    if (requested.isEmpty()) {
      return List.of();
    }
    StateMapper states = StateMapper.of(tx);
    Map<String, Cancellation> byId = requested.stream().collect(toMap(Cancellation::jobId, each -> each, (first, later) -> first));
    List<JobHeader> unfinished = states.lock(byId.keySet().toArray(String[]::new)).stream().filter(job -> !job.isFinished()).toList();
    if (unfinished.isEmpty()) {
      return List.of();
    }
    keepConcurrencyKeys(tx, only(unfinished, job -> job.is("claimed")));
    List<Cancellation> cancellations = unfinished.stream().map(job -> requireNonNull(byId.get(job.jobId()))).toList();
    List<JobHeader> cancelled = states.cancel(cancellations);
    List<Cancellation> superseded = only(cancellations, each -> each.successorId() != null);
    if (!superseded.isEmpty()) {
      states.setSuccessors(superseded);
    }
    changed(tx, cancelled, job -> JobEvents.cancelled(requireNonNull(byId.get(job.jobId())), job));
    return cancelled;
  }

  private static void keepConcurrencyKeys(Transaction tx, List<JobHeader> claimed) {
    List<String> queues = claimed.isEmpty() ? List.of() : KeptKeyMapper.of(tx).keep(JobHeader.seqs(claimed));
    if (!queues.isEmpty()) {
      KeptKeyMapper.of(tx).deleteExpired(queues.toArray(String[]::new));
    }
  }

  /** Marks those of the jobs as dead that are queued and were never claimed. */
  public void expireUnstarted(Transaction tx, List<String> jobIds) {
    if (!jobIds.isEmpty()) {
      String[] ids = jobIds.toArray(String[]::new);
      StateMapper.of(tx).lock(ids);
      changed(tx, StateMapper.of(tx).expireUnstarted(ids), JobEvents::notStarted);
    }
  }

  /** Records the claims that a request has just made. */
  public void claimed(Transaction tx, Claiming request, List<JobRow> jobs) {
    Long[] reclaimed = jobs.stream().filter(job -> job.expiredAttempt() != null).map(JobRow::seq).toArray(Long[]::new);
    if (reclaimed.length > 0) {
      AttemptErrorMapper.of(tx).addExpiredLeases(reclaimed);
    }
    jobs.forEach(job -> AuditLog.add(tx, JobEvents.claimed(request, job.header())));
    forEachAfterCommit(tx, jobs, meters::claimed);
  }

  /** Records holder calls of one kind that have changed their jobs. {@code jobs} has the changed rows by ID. */
  public void applied(Transaction tx, List<? extends OfHolder> calls, Map<String, JobRow> jobs) {
    Function<OfHolder, JobRow> jobOf = call -> requireNonNull(jobs.get(call.jobId()));
    calls.forEach(call -> call.call().memory().requireRow(call.jobId(), jobOf.apply(call).bytes()));
    forEachAfterCommit(tx, calls, call -> meters.applied(call, jobOf.apply(call)));
    List<JobHeader> headers = calls.stream().map(call -> jobOf.apply(call).header()).toList();
    if (calls.stream().anyMatch(Failure.class::isInstance)) {
      AttemptErrorMapper.of(tx).addLastErrors(JobHeader.seqs(headers));
    }
    Map<String, OfHolder> byJobId = calls.stream().collect(toMap(OfHolder::jobId, call -> call));
    changed(tx, headers, job -> JobEvents.applied(requireNonNull(byJobId.get(job.jobId())), job));
  }

  /** Writes the audit event of each job, which was unfinished before its change, and applies what follows from its new state. */
  public void changed(Transaction tx, List<JobHeader> jobs, Function<JobHeader, Event> eventOf) {
    if (jobs.isEmpty()) {
      return;
    }
    List<Event> events = jobs.stream().map(eventOf).toList();
    events.forEach(event -> AuditLog.add(tx, event));
    listener.changed(tx, events);
    TextIndex.update(tx, jobs);
    limited.freed(tx, events.stream().filter(event -> !EventKind.JOB_HEARTBEAT.word().equals(event.text(Field.KIND)))
        .map(event -> event.text(Field.QUEUE)).toList());
    wakeups.queued(tx, jobs);
    finished(tx, only(jobs, JobHeader::isFinished));
  }

  /** Everything that follows when jobs finish, in whichever way. */
  private void finished(Transaction tx, List<JobHeader> jobs) {
    jobs.forEach(job -> JobCounts.addFinished(tx, job.queue(), job.result(), 1));
    List<JobHeader> linked = only(jobs, JobHeader::linked);
    if (!linked.isEmpty()) {
      Dependencies.finished(tx, linked);
      wakeups.dependenciesChanged(tx);
    }
    List<JobHeader> inSequence = only(jobs, JobHeader::inSequence);
    if (!inSequence.isEmpty()) {
      Sequences.finished(tx, inSequence);
      wakeups.sequencesChanged(tx);
    }
    List<JobHeader> dead = only(jobs, job -> job.is("dead"));
    DeadLetters.write(tx, dead, letters -> enqueue(tx, EnqueueCall.of(letters)));
    forEachAfterCommit(tx, dead, job -> meters.died(job.queue()));
    forEachAfterCommit(tx, jobs, job -> onFinished.accept(job.jobId()));
  }

  /**
   * Checks that finished jobs may be queued again, before {@link #requeued}.
   *
   * @throws ApiException {@code failed_precondition} if a job would run out of order, does not fit its contract, or its integration has a conflict
   */
  public void checkRetry(Transaction tx, List<JobHeader> jobs) {
    payloads.checkRetry(tx, jobs);
    List<JobHeader> inSequence = only(jobs, JobHeader::inSequence);
    if (!inSequence.isEmpty()) {
      Sequences.checkRetry(tx, inSequence);
    }
    listener.retried(tx, jobs.stream().map(JobHeader::jobId).toList());
  }

  /** Like {@link #checkRetry}, but returns false instead of throwing, and also if an unfinished job has the unique key. */
  public boolean mayRetry(Transaction tx, JobHeader job, @Nullable String uniqueKey) {
    try {
      checkRetry(tx, List.of(job));
    } catch (ApiException rejected) {
      return false;
    }
    return uniqueKey == null || JobMapper.of(tx).findByUniqueKeys(List.of(new JobMapper.UniqueKey(job.queue(), uniqueKey))).isEmpty();
  }

  /** The reverse of finishing, for jobs that were {@code dead} or {@code cancelled} and are queued again. */
  public void requeued(Transaction tx, Caller caller, List<JobHeader> jobs, String previousState) {
    jobs.forEach(job -> JobCounts.addFinished(tx, job.queue(), previousState, -1));
    List<JobHeader> linked = only(jobs, JobHeader::linked);
    if (!linked.isEmpty()) {
      Dependencies.requeued(tx, linked);
      wakeups.dependenciesChanged(tx);
    }
    List<JobHeader> inSequence = only(jobs, JobHeader::inSequence);
    if (!inSequence.isEmpty()) {
      wakeups.queued(tx, Sequences.rejoin(tx, inSequence));
    }
    changed(tx, jobs, job -> JobEvents.retried(caller, job));
  }

  /** As {@link JobListener#replaced}. */
  public void replaced(Transaction tx, String jobId, Event copy) {
    listener.replaced(tx, jobId, copy);
  }

  /** Deletes the rest of finished jobs whose rows in job the transaction has deleted, except their attestations. */
  public static void deleted(Transaction tx, List<JobHeader> jobs) {
    RemovalMapper.of(tx).deleteRest(jobs);
    TextIndex.delete(tx, jobs);
    for (JobHeader job : jobs) {
      JobCounts.addJobs(tx, job.queue(), -1);
      JobCounts.addFinished(tx, job.queue(), job.result(), -1);
    }
  }

  private static <T> List<T> only(List<T> all, Predicate<T> condition) {
    return all.stream().filter(condition).toList();
  }

  private static <T> void forEachAfterCommit(Transaction tx, List<T> items, Consumer<T> action) {
    if (!items.isEmpty()) {
      tx.participant(AfterCommit.class).tell(() -> items.forEach(action));
    }
  }
}
