package dev.agwp.server.job.write;

import dev.agwp.server.background.Background;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.RepeatedFailure;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.ibatis.exceptions.PersistenceException;

/**
 * Watches for jobs whose time comes: a delayed job becomes claimable, a lease runs out. Claims look for themselves too; this thread
 * wakes those that wait, and ends jobs as dead when nobody claims.
 */
public final class DueJobs implements AutoCloseable {
  /** Other replicas write due times too, so this one looks at least this often. */
  private static final long LOOK_EVERY_MS = 1_000;
  /** A due row that another transaction holds must not make this thread spin. */
  private static final long LOOK_AGAIN_MS = 10;
  private static final long STOP_WITHIN_MS = 10_000;

  private final Database database;
  private final RepeatedFailure failure = new RepeatedFailure(DueJobs.class, "poll for due jobs");
  private final JobWrites writes;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition sooner = lock.newCondition();
  private final Thread thread = Background.loop("agwp-due-jobs", this::watch);
  private long wakeAtNanos;
  private boolean stopping;

  public DueJobs(Database database, JobWrites writes) {
    this.database = database;
    this.writes = writes;
  }

  public void start() {
    writes.wakeups().onDelayed(this::mayBeDueIn);
    thread.start();
  }

  /** Says that this server wrote a row that is due in so many milliseconds. */
  private void mayBeDueIn(long ms) {
    if (ms <= 0 || ms >= LOOK_EVERY_MS) {
      return;
    }
    long at = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ms);
    lock.lock();
    try {
      if (at - wakeAtNanos < 0) {
        wakeAtNanos = at;
        sooner.signal();
      }
    } finally {
      lock.unlock();
    }
  }

  private void watch() {
    while (waitUntilDue()) {
      try {
        wakeIn(look(writes.due().portions()));
      } catch (ApiException | PersistenceException databaseFailed) {
        failure.log(databaseFailed);
        wakeIn(LOOK_EVERY_MS);
      }
    }
  }

  /** @return in how many milliseconds to look again */
  long look(DuePortions portions) {
    int most = portions.ofWatch();
    if (database.inTransaction(tx -> writes.due().settle(tx, most)) == most) {
      portions.passed(most);
      return LOOK_AGAIN_MS;
    }
    long dueInMs = Objects.requireNonNullElse(database.read(writes.due()::millisUntilDue), LOOK_EVERY_MS);
    if (dueInMs > 0) {
      portions.nothingIsDue();
    } else {
      portions.restIsHeld();
    }
    return Math.min(LOOK_EVERY_MS, Math.max(dueInMs, LOOK_AGAIN_MS));
  }

  private void wakeIn(long ms) {
    lock.lock();
    try {
      wakeAtNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ms);
    } finally {
      lock.unlock();
    }
  }

  /** False when it is time to stop. */
  private boolean waitUntilDue() {
    lock.lock();
    try {
      for (long left = wakeAtNanos - System.nanoTime(); left > 0 && !stopping; left = wakeAtNanos - System.nanoTime()) {
        sooner.awaitNanos(left);
      }
      return !stopping;
    } catch (InterruptedException stopped) {
      return false;
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void close() {
    lock.lock();
    try {
      stopping = true;
      sooner.signal();
    } finally {
      lock.unlock();
    }
    try {
      thread.join(STOP_WITHIN_MS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
