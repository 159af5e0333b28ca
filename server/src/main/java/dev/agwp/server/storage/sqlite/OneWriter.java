package dev.agwp.server.storage.sqlite;

import dev.agwp.server.request.Deadline;
import java.sql.SQLTransientConnectionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ibatis.exceptions.PersistenceException;

/**
 * Gives the one connection that writes to SQLite to those who want it in the order in which they came. The pool does not: whoever asks at the
 * right moment passes one who waits, and that one goes to the end again.
 */
public final class OneWriter {
  private final Semaphore turn = new Semaphore(1, true);
  private final long waitMsMax;
  /** Since when it is in a transaction; null while it is in none. */
  private volatile Long writesSinceNanos;

  public OneWriter(long waitMsMax) {
    this.waitMsMax = waitMsMax;
  }

  /** @throws PersistenceException as from a pool without a free connection, when those before have not ended in time */
  public <T> T afterOthers(Deadline deadline, Supplier<T> work) {
    if (!getsTurn(deadline)) {
      throw new PersistenceException(new SQLTransientConnectionException("earlier writes did not finish in time"));
    }
    try {
      return work.get();
    } finally {
      writesSinceNanos = null;
      turn.release();
    }
  }

  private boolean getsTurn(Deadline deadline) {
    try {
      return turn.tryAcquire(deadline.remainingMs(waitMsMax), TimeUnit.MILLISECONDS);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Whose turn it is has the lock of the file, for which it may have waited for another process. */
  public void hasBegun() {
    writesSinceNanos = System.nanoTime();
  }

  /** Whether a transaction has taken longer than others wait for it. */
  public boolean isStuck() {
    Long since = writesSinceNanos;
    return since != null && System.nanoTime() - since > TimeUnit.MILLISECONDS.toNanos(waitMsMax);
  }
}
