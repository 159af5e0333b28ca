package dev.agwp.server.job.deadline;

import dev.agwp.server.job.store.DeadlineMapper;
import dev.agwp.server.job.write.JobWrites;
import dev.agwp.server.storage.Database;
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
        writes.expireUnstarted(tx, jobIds);
        return jobIds.size() == BATCH_SIZE;
      });
    }
  }
}
