package dev.agwp.server.job.blocked;

import dev.agwp.server.job.graph.DependencyMapper;
import dev.agwp.server.job.store.Cancellation;
import dev.agwp.server.job.store.StateMapper;
import dev.agwp.server.job.write.JobWrites;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.Transaction;
import dev.agwp.server.waiting.DatabaseWork;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/** Frees jobs whose dependencies have passed, and cancels those for which one did not (ADR-0050). Every replica runs one. */
public final class BlockedJobs extends DatabaseWork {
  private static final long LOOK_EVERY_MS = 500;
  private static final int SETTLED_MAX = 100;

  private final Database database;
  private final JobWrites writes;

  public BlockedJobs(Database database, JobWrites writes) {
    super("agwp-blocked-jobs", LOOK_EVERY_MS, "check blocked jobs");
    this.database = database;
    this.writes = writes;
  }

  @Override
  public void start() {
    writes.wakeups().onDependenciesChanged(this::wake);
    super.start();
  }

  @Override
  protected void work(boolean last) {
    drain(DependencyMapper::anyOrphans, tx -> OrphanedChildren.cancelSome(tx, writes));
    drain(DependencyMapper::anyUnsettled, this::settle);
  }

  private void drain(Predicate<DependencyMapper> hasWork, Function<Transaction, Boolean> batch) {
    boolean mayBeMore = !isStopping() && database.read(tx -> hasWork.test(DependencyMapper.of(tx)));
    while (mayBeMore && !isStopping()) {
      mayBeMore = database.inTransaction(batch);
    }
  }

  /** Returns whether more edges may be waiting. The jobs that it cancels wake this task again. */
  private boolean settle(Transaction tx) {
    DependencyMapper dependencies = DependencyMapper.of(tx);
    List<DependencyMapper.Ended> ended = dependencies.takeUnsettled(SETTLED_MAX);
    Map<String, DependencyMapper.Ended> firstFailures = new HashMap<>();
    ended.stream().filter(each -> !each.endedAs().equals("passed")).forEach(each -> firstFailures.putIfAbsent(each.jobId(), each));
    List<Cancellation> cancellations = new ArrayList<>();
    List<Long> ready = new ArrayList<>();
    for (DependencyMapper.Blocked job : dependencies.blockedAmong(ended.stream().map(DependencyMapper.Ended::jobId).toArray(String[]::new))) {
      DependencyMapper.Ended failure = firstFailures.get(job.jobId());
      if (failure != null && job.queued() && job.policy().equals("cancel")) {
        cancellations.add(Cancellation.dependencyFailed(job.jobId(), failure.afterId(), failure.endedAs()));
      } else if (!job.anyUnfinished() && (!job.anyFailed() || (job.queued() && job.policy().equals("run")))) {
        // A cancelled job stays blocked unless all its dependencies have passed, because they may be retried with it.
        ready.add(job.seq());
      }
    }
    writes.cancel(tx, cancellations);
    if (!ready.isEmpty()) {
      writes.wakeups().queued(tx, StateMapper.of(tx).unblock(ready.toArray(Long[]::new)));
    }
    return ended.size() == SETTLED_MAX;
  }
}
