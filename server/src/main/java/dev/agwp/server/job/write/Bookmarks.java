package dev.agwp.server.job.write;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.store.Stretch;
import dev.agwp.server.job.write.BookmarkMapper.Horizon;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.DatabaseKind;
import dev.agwp.server.waiting.DatabaseWork;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;

/**
 * Where claims begin while somebody holds an old snapshot of PostgreSQL. All jobs that were claimed since are still in the indexes then, and a claim
 * that began at their heads would read each of them. It gets the same jobs either way (ADR-0059). Until this is started it knows of none.
 */
public final class Bookmarks extends DatabaseWork {
  private static final long EVERY_MS = 1_000;
  private static final int QUEUES_MAX = 1_000;
  /** Of one queue. Each costs a claim up to three look-ups. */
  private static final int PRIORITIES_MAX = 16;
  private static final int PRIORITY_DEFAULT = 0;
  /** Since its last claim. */
  private static final Duration QUEUE_KEPT_FOR = Duration.ofMinutes(5);
  private static final int FORGOTTEN_MAX = 20_000;

  private final Database database;
  /** By queue, the highest first. No statement tells of which priorities the rows are that it cannot see: these are those that were claimed here. */
  private final Cache<String, Set<Integer>> priorities = Caffeine.newBuilder().maximumSize(QUEUES_MAX).expireAfterAccess(QUEUE_KEPT_FOR).build();
  private final Lookout lookout;
  private long lookedNanos = System.nanoTime();
  private long forgottenMs;

  public Bookmarks(Database database) {
    super("agwp-bookmarks", EVERY_MS, "update the starting points of claims");
    this.database = database;
    lookout = new Lookout(database);
  }

  @Override
  public void start() {
    if (database.kind() == DatabaseKind.POSTGRESQL) {
      super.start();
    }
  }

  /** All priorities of each queue, in claim order; null where none of the queues has a bookmark. */
  public Map<String, List<Stretch>> stretches(List<String> queues) {
    return lookout.found().stretches(queues);
  }

  /** Says that these queues were asked for jobs, and which they gave. */
  public void claimed(List<String> queues, List<JobRow> jobs) {
    if (lookout.isSnapshotHeld()) {
      queues.forEach(queue -> want(queue, PRIORITY_DEFAULT));
      jobs.forEach(job -> want(job.queue(), job.priority()));
    }
  }

  private void want(String queue, int priority) {
    Set<Integer> wanted = priorities.get(queue, first -> new ConcurrentSkipListSet<>(Comparator.reverseOrder()));
    if (wanted.size() < PRIORITIES_MAX) {
      wanted.add(priority);
    }
  }

  /** No job is due before this time of the database: a statement makes none due before it reads the clock, but one that was due before. */
  public long dueAtMin() {
    return lookout.found().dueAtMin();
  }

  /** How many queues have one now. */
  public int queues() {
    return lookout.found().bookmarks().size();
  }

  @Override
  protected void work(boolean last) {
    if (!last) {
      look();
    }
  }

  private void look() {
    long passedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - lookedNanos);
    Horizon horizon = database.read(tx -> BookmarkMapper.of(tx).horizon());
    lookedNanos = System.nanoTime();
    lookout.look(horizon, passedMs, wanted());
    forget(horizon.nowMs());
  }

  private List<Stretch> wanted() {
    return priorities.asMap().entrySet().stream()
        .flatMap(ofQueue -> ofQueue.getValue().stream().map(priority -> Stretch.whole(ofQueue.getKey(), priority, priority))).toList();
  }

  /** What no watch of any server asks for any more; once in the time of one, or at each look while there is much. */
  private void forget(long nowMs) {
    if (Math.abs(nowMs - forgottenMs) > Watch.LASTS_MS
        && database.inTransaction(tx -> BookmarkMapper.of(tx).forget(nowMs - 2 * Watch.LASTS_MS, FORGOTTEN_MAX)) < FORGOTTEN_MAX) {
      forgottenMs = nowMs;
    }
  }
}
