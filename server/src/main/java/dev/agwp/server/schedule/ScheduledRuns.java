package dev.agwp.server.schedule;

import dev.agwp.server.audit.AuditMapper;
import dev.agwp.server.caller.Caller;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.job.EnqueueJob;
import dev.agwp.server.job.store.NewJob;
import dev.agwp.server.message.EnqueueJobRequest;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.ErrorCode;
import dev.agwp.server.queue.AfterCommit;
import dev.agwp.server.request.Deadline;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.Transaction;
import dev.agwp.server.waiting.DatabaseWork;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.ibatis.exceptions.PersistenceException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Enqueues the jobs of schedules whose time has come. The transaction that stores a job moves its schedule on, so no other server does it too. */
public final class ScheduledRuns extends DatabaseWork {
  private static final Logger LOG = LoggerFactory.getLogger(ScheduledRuns.class);
  private static final long LOOK_EVERY_MS = 1_000;
  private static final int SCHEDULES_MAX = 100;
  /** Of their jobs: a transaction ends after so many, since it holds them in memory, and on SQLite nobody else writes meanwhile. */
  private static final long JOB_CHARS_MAX = 2 * 1024 * 1024;
  private static final long MISSED_AFTER_MS = Duration.ofMinutes(1).toMillis();
  private static final long MADE_UP_FOR_MS = Duration.ofDays(1).toMillis();

  private final Database database;
  private final EnqueueJob enqueue;
  private final Traces traces;
  private final Set<String> unknownZones = new HashSet<>();
  /** By name, until the next look, or for as long as that would take: by then they may have been mended, or what they wait for be free. */
  private final Set<String> leftOut = new HashSet<>();
  /** For one look, which goes on until all have caught up. */
  private final Set<String> toldMissed = new HashSet<>();
  private final Set<String> toldUnreadable = new HashSet<>();
  private final Set<String> reportedViolations = new HashSet<>();
  /** The name of the one whose job is being stored; null for none. */
  private String running;
  /** When the last was left out. */
  private long leftOutNanos;

  /** Begins the trace of a run. */
  public interface Traces {
    /** Its {@code traceparent}, or null for none. @param ifStored runs what it is given once the run is stored */
    String begin(String schedule, Consumer<Runnable> ifStored);
  }

  public ScheduledRuns(Database database, EnqueueJob enqueue, Traces traces) {
    super("agwp-schedules", LOOK_EVERY_MS, "enqueue jobs of schedules");
    this.database = database;
    this.enqueue = enqueue;
    this.traces = traces;
  }

  @Override
  protected void work(boolean last) {
    leftOut.clear();
    toldMissed.clear();
    boolean mayBeMore = true;
    while (mayBeMore && !isStopping()) {
      // Without room they stay due, and are missed as if no server ran.
      database.checkRoom(Deadline.NONE);
      mayBeMore = runSome();
      if (System.nanoTime() - leftOutNanos > TimeUnit.MILLISECONDS.toNanos(LOOK_EVERY_MS)) {
        leftOut.clear();
      }
    }
  }

  /** Whether there may be more. One at which it fails, as for a row that somebody holds, is left out, or it would hold up all others. */
  private boolean runSome() {
    running = null;
    try {
      return database.inSharedTransaction(Deadline.NONE, this::run);
    } catch (ApiException | PersistenceException failed) {
      if (running == null) {
        throw failed;
      }
      failure.log(failed);
      return leaveOut(running);
    }
  }

  private boolean leaveOut(String name) {
    leftOutNanos = System.nanoTime();
    return leftOut.add(name);
  }

  /** One run of each of the first that are due; false when none was. */
  private boolean run(Transaction tx) {
    List<String> due = due(ScheduleMapper.of(tx));
    if (due.isEmpty()) {
      return false;
    }
    long now = AuditMapper.of(tx).now();
    long chars = 0;
    for (int i = 0; i < due.size() && chars < JOB_CHARS_MAX; i++) {
      running = due.get(i);
      ScheduleRow schedule = ScheduleMapper.of(tx).find(running);
      chars += schedule.job().length();
      nextJob(schedule).filter(job -> fitsContract(tx, schedule, job))
          .ifPresent(job -> ScheduleMapper.of(tx).moveOn(run(tx, schedule, job, now)));
    }
    running = null;
    return true;
  }

  /** Those that make up for all they missed come last: that may take minutes, in which the others would miss their runs too. */
  private List<String> due(ScheduleMapper schedules) {
    List<String> first = schedules.due(unknownZones, leftOut, MISSED_AFTER_MS, SCHEDULES_MAX);
    return first.isEmpty() ? schedules.due(unknownZones, leftOut, null, SCHEDULES_MAX) : first;
  }

  /** Empty for one that this server cannot run. It is left out from now on, or it would hold up all behind it. */
  private Optional<EnqueueJobRequest> nextJob(ScheduleRow schedule) {
    if (!RunTimes.knows(schedule.timeZone())) {
      if (unknownZones.add(schedule.timeZone())) {
        LOG.warn("this server's Java runtime does not know the time zone {}, so it leaves schedules such as {} to other servers; update it",
            schedule.timeZone(), schedule.name());
      }
      return Optional.empty();
    }
    Optional<EnqueueJobRequest> job = schedule.nextJob();
    if (job.isEmpty()) {
      leaveOut(schedule.name());
      if (toldUnreadable.add(schedule.name())) {
        LOG.warn("the job of schedule {} cannot be read, so the schedule does not run; set its job again, or delete the schedule", schedule.name());
      }
    }
    return job;
  }

  /** A schedule that does not fit stays due, so that missed_runs applies once its job or the contract has been corrected. */
  private boolean fitsContract(Transaction tx, ScheduleRow schedule, EnqueueJobRequest job) {
    try {
      enqueue.checkRun(tx, schedule.name(), enqueue.newJob(Caller.LOCAL, job, "job."), ErrorCode.FAILED_PRECONDITION);
      reportedViolations.remove(schedule.name());
      return true;
    } catch (ApiException violation) {
      leaveOut(schedule.name());
      if (reportedViolations.add(schedule.name())) {
        LOG.warn("schedule {} does not run: {}", schedule.name(), violation.getMessage());
      }
      return false;
    }
  }

  private ScheduleRow run(Transaction tx, ScheduleRow schedule, EnqueueJobRequest job, long now) {
    RunTimes times = RunTimes.of(schedule.cron(), schedule.timeZone());
    long at = schedule.nextAt();
    if (now - at > MISSED_AFTER_MS) {
      if (toldMissed.add(schedule.name())) {
        LOG.warn("schedule {} missed its run at {} and any later runs; missed_runs is {}", schedule.name(), Instant.ofEpochMilli(at),
            schedule.missedRuns());
      }
      switch (schedule.missedRuns()) {
        case "skip" :
          return schedule.goingOnAt(times.after(now - MISSED_AFTER_MS));
        case "one" :
          return enqueue(tx, schedule, job).goingOnAt(times.after(now));
        default :
          if (now - at > MADE_UP_FOR_MS) {
            Long next = times.after(now - MADE_UP_FOR_MS);
            return (next != null && next <= now ? schedule : enqueue(tx, schedule, job)).goingOnAt(next);
          }
      }
    }
    return enqueue(tx, schedule, job).goingOnAt(times.afterRun(at));
  }

  private ScheduleRow enqueue(Transaction tx, ScheduleRow schedule, EnqueueJobRequest request) {
    String traceparent = traces.begin(schedule.name(), tx.participant(AfterCommit.class)::tell);
    Caller caller = new Caller(schedule.principal(), Set.of(), NamePatterns.ALL, null, traceparent);
    NewJob job = enqueue.newRun(caller, request, schedule.nextAt());
    if (!enqueue.store(tx, job, "job.")) {
      return schedule;
    }
    return schedule.ran(schedule.nextAt(), job.jobId());
  }
}
