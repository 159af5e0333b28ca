package dev.agwp.server.storage.postgresql;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.apache.ibatis.exceptions.PersistenceException;

/**
 * How the transactions of a server wait for locks (ADR-0067). As a rule in the database, each with its connection and all that it has locked. For a
 * minute after one has waited in vain, as for a row that somebody's prompt holds, they only ask briefly, and wait outside between their tries.
 */
public final class LockWaits {
  private static final String LOCK_NOT_AVAILABLE = "55P03";
  /** It answers the oldest transaction that has written or locked something and is still open. */
  private static final String BRIEFLY = "select txid_snapshot_xmin(txid_current_snapshot()), set_config('lock_timeout', '100ms', true)";
  private static final long BRIEF_FOR_NANOS = TimeUnit.MINUTES.toNanos(1);
  /** Of all tries together, as long as the {@code lock_timeout} of a session. */
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(5);
  /** Between half of it and all, so that most connections are free though dozens of calls wait. */
  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final LongSupplier nanos;
  private volatile long briefUntilNanos;

  /** @param nanos as {@link System#nanoTime} */
  public LockWaits(LongSupplier nanos) {
    this.nanos = nanos;
    briefUntilNanos = nanos.getAsLong();
  }

  /** @param isShared whether it writes the calls of many, which then do not wait for the lock that one of them needs */
  public Wait ofTransaction(boolean isShared) {
    return new Wait(isShared);
  }

  /** That of one transaction, through all its tries. */
  public final class Wait {
    private final long begunNanos = nanos.getAsLong();
    private final boolean isBrief = begunNanos - briefUntilNanos < 0;
    private final boolean isShared;
    /** The oldest open transaction at the first try, 0 before it, and whether that is still so. */
    private long oldest;
    private boolean isOldestOpen;
    private boolean isAtEnd;

    private Wait(boolean isShared) {
      this.isShared = isShared;
    }

    public boolean isBrief() {
      return isBrief;
    }

    /** Of brief tries, from the last but one on at the latest. */
    public boolean isLong() {
      return !isBrief || nanos.getAsLong() - begunNanos >= PATIENCE_NANOS - 2 * PAUSE_NANOS;
    }

    /** Before the first statement of each try. */
    public void begin(Connection connection) {
      isAtEnd = false;
      if (!isBrief) {
        return;
      }
      try (Statement statement = connection.createStatement(); ResultSet now = statement.executeQuery(BRIEFLY)) {
        now.next();
        isOldestOpen = oldest == now.getLong(1);
        oldest = oldest == 0 ? now.getLong(1) : oldest;
      } catch (SQLException failed) {
        throw new PersistenceException(failed);
      }
    }

    /** Before the last statement, that of the audit log: its lock is none that just one call needs, so a shared transaction waits for it too. */
    public void end() {
      isAtEnd = true;
    }

    /** Whether a try that failed so is to be followed by another; if so after a pause, which an interrupt ends. @param cause may be null */
    public boolean goesOn(SQLException cause) {
      if (cause == null || !LOCK_NOT_AVAILABLE.equals(cause.getSQLState()) || isBrief && isShared && !isAtEnd) {
        return false;
      }
      long leftNanos = PATIENCE_NANOS - (nanos.getAsLong() - begunNanos);
      if (!isBrief || leftNanos <= 0) {
        // Not for who has lost against one transaction after another: a busy server would stay at that for ever.
        if (!isBrief || isOldestOpen) {
          briefUntilNanos = nanos.getAsLong() + BRIEF_FOR_NANOS;
        }
        return false;
      }
      LockSupport.parkNanos(Math.min(leftNanos, ThreadLocalRandom.current().nextLong(PAUSE_NANOS / 2, PAUSE_NANOS)));
      return !Thread.currentThread().isInterrupted();
    }
  }
}
