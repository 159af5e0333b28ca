package dev.agwp.server.job.bulk;

import dev.agwp.server.caller.Caller;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.http.message.Timestamps;
import dev.agwp.server.job.store.JobMapper;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.store.JobSearch;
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
import dev.agwp.spec.audit.Event;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.ibatis.exceptions.PersistenceException;

/**
 * Changes many jobs, a few in a transaction, from the newest to the oldest. The transaction notes how far it came, so that whichever server goes on
 * changes none twice.
 */
public final class JobChanges implements AutoCloseable {
  private static final long LOOK_EVERY_MS = 500;
  /** Few enough that a worker whose job is among them does not notice. */
  private static final int JOBS_MAX = 100;

  private final Database database;
  private final RepeatedFailure failure = new RepeatedFailure(JobChanges.class, "change many jobs");
  private final JobWrites writes;
  private final RepeatedWork repeated = new RepeatedWork("agwp-job-changes", LOOK_EVERY_MS, this::run);
  /** Null for all changes. */
  private volatile String onlyId;

  public JobChanges(Database database, JobWrites writes) {
    this.database = database;
    this.writes = writes;
  }

  public void start() {
    repeated.start();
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

  private void run(boolean last) {
    try {
      boolean mayBeMore = !last;
      while (mayBeMore && !repeated.isStopping()) {
        mayBeMore = database.inTransaction(this::goOn);
      }
    } catch (ApiException | PersistenceException | UniqueViolation failed) {
      failure.log(failed);
    }
  }

  /** Changes the next jobs of one change; false when there was nothing to do. */
  private boolean goOn(Transaction tx) {
    JobChangeRow change = JobChangeMapper.of(tx).next(onlyId);
    if (change == null) {
      return false;
    }
    JobSearch search = search(change.asked());
    // Where a step ends is told to nobody.
    JobSearch.Found found = search.next(JobMapper.of(tx), change.beforeSeq(), change.isDryRun() ? JobSearch.LOOKED_AT_MAX : JOBS_MAX, true);
    int changed = change.isDryRun() ? 0 : apply(tx, change, JobMapper.of(tx).lockFound(search, found.seqs()));
    int refused = change.isDryRun() ? 0 : found.jobs().size() - changed;
    JobChangeMapper.of(tx).update(change.after(found.lookedTo(), found.jobs().size(), changed, refused));
    return true;
  }

  private static JobSearch search(ChangeJobsRequest asked) {
    return new JobSearch(asked.getQueue(), asked.getState() == null ? states(asked.getChange()) : List.of(asked.getState()),
        asked.getLabels() == null ? List.of() : asked.getLabels(), asked.getWorker(), null, asked.getErrorReason(), asked.getText(),
        Timestamps.toMillis(asked.getCreatedAfter()), Timestamps.toMillis(asked.getCreatedBefore()));
  }

  /** How many of them were changed. */
  private int apply(Transaction tx, JobChangeRow change, List<JobRow> locked) {
    Caller caller = new Caller(change.principal(), Set.of(), NamePatterns.ALL, change.jobChangeId(), null);
    ChangeJobsRequest asked = change.asked();
    JobMapper jobs = JobMapper.of(tx);
    List<Event> events = locked.stream().map(job -> switch (asked.getChange()) {
      case CANCEL -> JobEvents.cancelled(caller, jobs.cancel(job.jobId()));
      case RETRY -> mayBeRetried(tx, job) ? JobEvents.retried(caller, jobs.retry(job.jobId())) : null;
      case RELEASE -> JobEvents.takenBack(caller, jobs.takeBack(job.jobId()));
      case MOVE -> JobEvents.moved(caller, jobs.move(job.jobId(), asked.getPriority(), Timestamps.toMillis(asked.getRunAt())));
    }).filter(Objects::nonNull).toList();
    writes.changed(tx, events);
    writes.mayBeClaimable(tx, locked.stream().map(JobRow::queue).toList());
    return events.size();
  }

  /** Asked before, since a refusal after it would undo the others too, and again each time. */
  private boolean mayBeRetried(Transaction tx, JobRow job) {
    try {
      writes.retried(tx, job.jobId());
    } catch (ApiException refused) {
      return false;
    }
    return job.uniqueKey() == null || JobMapper.of(tx).findLiveByUniqueKey(job.queue(), job.uniqueKey()) == null;
  }

  @Override
  public void close() {
    repeated.close();
  }
}
