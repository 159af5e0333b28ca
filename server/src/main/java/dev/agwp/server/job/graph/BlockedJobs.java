package dev.agwp.server.job.graph;

import dev.agwp.server.job.write.JobEvents;
import dev.agwp.server.job.write.JobWrites;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.Transaction;
import dev.agwp.server.waiting.DatabaseWork;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
    writes.onDependenciesChanged(this::wake);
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
    Map<String, DependencyMapper.Ended> firstFailures = new LinkedHashMap<>();
    ended.stream().filter(each -> !each.endedAs().equals("passed")).forEach(each -> firstFailures.putIfAbsent(each.jobId(), each));
    writes.changed(tx, firstFailures.values().stream()
        .map(each -> dependencies.cancel(each.jobId(), "This job depends on job " + each.afterId() + ", which finished as " + each.endedAs() + "."))
        .filter(Objects::nonNull).map(JobEvents::dependencyFailed).toList());
    writes.mayBeClaimable(tx,
        ended.stream().map(DependencyMapper.Ended::jobId).distinct().map(dependencies::unblock).filter(Objects::nonNull).toList());
    return ended.size() == SETTLED_MAX;
  }
}
