package dev.agwp.server.job.bulk;

import dev.agwp.server.caller.Caller;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.http.message.Timestamps;
import dev.agwp.server.job.sequence.Sequences;
import dev.agwp.server.job.store.Cancellation;
import dev.agwp.server.job.store.JobHeader;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.store.JobSearch;
import dev.agwp.server.job.store.SearchMapper;
import dev.agwp.server.job.store.StateMapper;
import dev.agwp.server.job.write.FollowUps;
import dev.agwp.server.job.write.JobEvents;
import dev.agwp.server.job.write.JobWrites;
import dev.agwp.server.message.ChangeJobsRequest;
import dev.agwp.server.message.JobChangeKind;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.RepeatedFailure;
import dev.agwp.server.storage.Transaction;
import dev.agwp.server.storage.UniqueViolation;
import dev.agwp.server.waiting.RepeatedWork;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.ibatis.exceptions.PersistenceException;

/**
 * Changes many jobs, a few in a transaction, from the newest to the oldest. The transaction notes how far it came, so that whichever server goes on
 * changes none twice.
 */
public final class JobChanges extends RepeatedWork {
  private static final long LOOK_EVERY_MS = 500;
  /** Few enough that a worker whose job is among them does not notice. */
  private static final int JOBS_MAX = 100;
  /** The retry of a validation may take long, and keeps the leases of its repo waiting. */
  private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
  /** For so long after a step has failed the other changes go first, if there are any. */
  private static final long PASSED_OVER_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Database database;
  private final RepeatedFailure failure = new RepeatedFailure(JobChanges.class, "run bulk operations");
  private final JobWrites writes;
  /** Null for all changes. */
  private volatile String onlyId;
  /** The change of the latest step. */
  private String currentId;
  /** Those whose step has failed, as for a job that somebody holds. They are let in again one at a time, so that others wait for one at most. */
  private final Queue<String> failedIds = new ArrayDeque<>();
  private long passedOverSinceNanos;

  public JobChanges(Database database, JobWrites writes) {
    super("agwp-job-changes", LOOK_EVERY_MS);
    this.database = database;
    this.writes = writes;
  }

  /** In place of {@link #start}, and as often as one likes: from now on it goes on with this change and no other. */
  public synchronized void startOnly(String jobChangeId) {
    boolean isStarted = onlyId != null;
    onlyId = jobChangeId;
    if (!isStarted) {
      start();
    }
  }

  /** In which a job can be changed so. */
  static List<String> states(JobChangeKind change) {
    return switch (change) {
      case CANCEL -> List.of("queued", "claimed");
      case RETRY -> List.of("dead", "cancelled");
      case RELEASE -> List.of("claimed");
      case MOVE -> List.of("queued");
    };
  }

  @Override
  protected void runOnce(boolean last) {
    try {
      boolean mayBeMore = !last;
      while (mayBeMore && !isStopping()) {
        mayBeMore = goOn();
      }
    } catch (ApiException | PersistenceException | UniqueViolation failed) {
      failure.log(failed);
      Optional.ofNullable(currentId).ifPresent(failedIds::add);
      currentId = null;
      passedOverSinceNanos = System.nanoTime();
    }
  }

  /** Changes the next jobs of one change; false when there was nothing to do, or another server did it. */
  private boolean goOn() {
    if (System.nanoTime() - passedOverSinceNanos > PASSED_OVER_NANOS) {
      failedIds.poll();
      passedOverSinceNanos = System.nanoTime();
    }
    JobChangeRow change = database.inTransaction(tx -> JobChangeMapper.of(tx).next(onlyId, failedIds.toArray(String[]::new)));
    if (change == null) {
      return failedIds.poll() != null;
    }
    currentId = change.jobChangeId();
    JobSearch search = search(change.asked());
    int foundMax = change.isDryRun() ? JobSearch.LOOKED_AT_MAX : JOBS_MAX;
    // Not with the one writer of SQLite, since it may read 10,000 large jobs. Where a step ends is told to nobody.
    JobSearch.Found found = database.read(tx -> search.next(SearchMapper.of(tx), change.beforeSeq(), foundMax, true));
    return database.inTransaction(tx -> step(tx, change, search, found));
  }

  /** False when the change was stopped during the search, or another server has taken this step. */
  private boolean step(Transaction tx, JobChangeRow change, JobSearch search, JobSearch.Found found) {
    if (!change.equals(JobChangeMapper.of(tx).next(change.jobChangeId(), new String[0]))) {
      return false;
    }
    JobChangeMapper.of(tx).update(change.isDryRun() ? change.after(found.lookedTo(), found.jobs().size(), 0, 0)
        : apply(tx, change, found, SearchMapper.of(tx).lockFound(search, found.seqs())));
    return true;
  }

  private static JobSearch search(ChangeJobsRequest asked) {
    return new JobSearch(asked.getQueue(), asked.getState() == null ? states(asked.getChange()) : List.of(asked.getState()),
        asked.getLabels() == null ? List.of() : asked.getLabels(), asked.getWorker(), null, asked.getErrorReason(), asked.getText(),
        Timestamps.toMillis(asked.getCreatedAfter()), Timestamps.toMillis(asked.getCreatedBefore()), JobSearch.Identifiers.ofType(asked.getType()));
  }

  /** Changes as many as there is time for, and answers how far that has come. */
  private JobChangeRow apply(Transaction tx, JobChangeRow change, JobSearch.Found found, List<JobRow> locked) {
    Caller caller = new Caller(change.principal(), Set.of(), NamePatterns.ALL, change.jobChangeId(), null);
    ChangeJobsRequest asked = change.asked();
    Long[] seqs = locked.stream().map(JobRow::seq).toArray(Long[]::new);
    List<JobHeader> changed = new ArrayList<>();
    int tried = locked.size();
    switch (asked.getChange()) {
      case CANCEL -> changed.addAll(writes.cancel(tx, locked.stream().map(job -> Cancellation.byUser(job.jobId(), caller)).toList()));
      case RETRY -> tried = retry(tx, caller, locked, changed);
      case RELEASE -> {
        changed.addAll(StateMapper.of(tx).takeBack(seqs));
        writes.changed(tx, changed, job -> JobEvents.takenBack(caller, job));
      }
      case MOVE -> {
        changed.addAll(StateMapper.of(tx).move(seqs, asked.getPriority(), Timestamps.toMillis(asked.getRunAt())));
        writes.changed(tx, changed, job -> JobEvents.moved(caller, job));
      }
    }
    Long next = tried == locked.size() ? found.lookedTo() : Long.valueOf(locked.get(tried - 1).seq());
    long looked = found.jobs().stream().filter(job -> next == null || job.seq() >= next).count();
    return change.after(next, looked, changed.size(), looked - changed.size());
  }

  /** Retries one job at a time, because each can take the unique key of the next. Returns how many it has tried. */
  private int retry(Transaction tx, Caller caller, List<JobRow> locked, List<JobHeader> retried) {
    // Not within a graph: a clean-up that is retried before the job that it comes after would run at once (ADR-0050).
    boolean mayEndEarly = locked.stream().noneMatch(JobRow::comesAfterOthers);
    // All at once, because locking them job by job could deadlock with a batch of new jobs.
    Sequences.lock(tx, locked.stream().filter(JobRow::inSequence).map(JobRow::header).toList());
    long untilNanos = System.nanoTime() + STEP_NANOS;
    int tried = 0;
    while (tried < locked.size() && (tried == 0 || !mayEndEarly || System.nanoTime() - untilNanos < 0)) {
      JobRow job = locked.get(tried++);
      // Checked first, because a rejection after the update would roll back the whole batch on every try.
      if (writes.mayRetry(tx, job.header(), job.uniqueKey())) {
        writes.requeued(tx, caller, StateMapper.of(tx).retry(new Long[] {job.seq()}), job.state());
        retried.add(job.header());
      }
    }
    retried.forEach(job -> FollowUps.requeue(tx, writes, caller, job));
    return tried;
  }
}
