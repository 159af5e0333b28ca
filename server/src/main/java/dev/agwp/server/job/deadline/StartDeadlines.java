package dev.agwp.server.job.deadline;

import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.write.JobEvents;
import dev.agwp.server.job.write.JobWrites;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.Transaction;
import dev.agwp.server.waiting.DatabaseWork;
import java.util.List;

/** Marks jobs as dead that were not claimed before their {@code start_by}. Every replica runs one. */
public final class StartDeadlines extends DatabaseWork {
  private static final long INTERVAL_MS = 500;
  private static final int BATCH_SIZE = 100;

  private final Database database;
  private final JobWrites writes;

  public StartDeadlines(Database database, JobWrites writes) {
    super("agwp-start-deadlines", INTERVAL_MS, "check the start deadlines of jobs");
    this.database = database;
    this.writes = writes;
  }

  /** Sets the deadline of a job that this transaction has inserted. A job that arrives late is dead before any worker can claim it. */
  public static void add(Transaction tx, JobWrites writes, JobRow job, long startBy) {
    if (isLate(job, startBy)) {
      expire(tx, writes, job.jobId());
    } else {
      DeadlineMapper.of(tx).add(job.jobId(), startBy);
    }
  }

  /** Whether the deadline had passed when the job was enqueued. */
  public static boolean isLate(JobRow job, long startBy) {
    return startBy <= job.createdAt();
  }

  @Override
  public void start() {
    // Deadlines may have passed while no server was running.
    wake();
    super.start();
  }

  @Override
  protected void work(boolean last) {
    boolean more = !isStopping() && database.read(tx -> DeadlineMapper.of(tx).anyPassed());
    while (more && !isStopping()) {
      more = database.inTransaction(tx -> {
        List<String> jobIds = DeadlineMapper.of(tx).takePassed(BATCH_SIZE);
        jobIds.forEach(jobId -> expire(tx, writes, jobId));
        return jobIds.size() == BATCH_SIZE;
      });
    }
  }

  private static void expire(Transaction tx, JobWrites writes, String jobId) {
    JobRow dead = DeadlineMapper.of(tx).expire(jobId);
    if (dead != null) {
      writes.changed(tx, List.of(JobEvents.notStarted(dead)));
    }
  }
}
