package dev.agwp.server.job.write;

import dev.agwp.server.job.store.Stretch;
import dev.agwp.server.job.write.BookmarkMapper.Horizon;
import dev.agwp.server.storage.Database;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Tells from look to look whether a snapshot is held, and has one {@link Watch} follow the other while it is. One thread looks, and any may ask. */
final class Lookout {
  /** One that is gone sooner was that of a slow statement. */
  private static final int HELD_AFTER_LOOKS = 3;

  private final Database database;
  /** {@link Horizon#next} at the last looks, the oldest first. */
  private final Deque<Long> nextTransactions = new ArrayDeque<>();
  private volatile boolean isSnapshotHeld;
  private volatile Found found = Found.NOTHING;
  private Watch watch;
  private long lookedMs;

  Lookout(Database database) {
    this.database = database;
  }

  /**
   * @param passedMs since the last horizon was read, at least, by a clock that nobody sets
   * @param wanted as {@link Watch#look}
   */
  void look(Horizon horizon, long passedMs, List<Stretch> wanted) {
    long nowMs = horizon.nowMs();
    boolean wasSetBack = lookedMs + passedMs - nowMs > Watch.SET_BACK_MS_MAX;
    lookedMs = nowMs;
    nextTransactions.add(horizon.next());
    Long nextThen = nextTransactions.size() > HELD_AFTER_LOOKS ? nextTransactions.remove() : null;
    isSnapshotHeld = nextThen != null && horizon.oldest() != null && horizon.oldest() < nextThen;
    if (!isSnapshotHeld || wasSetBack) {
      found = Found.NOTHING;
      watch = null;
    } else if (watch == null || watch.isOver(nowMs)) {
      found = found.at(nowMs);
      watch = new Watch(database, nowMs);
    } else {
      found = watch.look(nowMs, wanted).orElse(found.at(nowMs));
    }
  }

  boolean isSnapshotHeld() {
    return isSnapshotHeld;
  }

  Found found() {
    return found;
  }
}
