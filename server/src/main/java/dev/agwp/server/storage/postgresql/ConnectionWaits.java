package dev.agwp.server.storage.postgresql;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.pool.HikariPool;
import dev.agwp.server.request.Deadline;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.concurrent.TimeUnit;

/** How long a connection of a pool is waited for: as long as the call has, and not at all while the database seems to be away. */
public final class ConnectionWaits {
  private static final long AWAY_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final boolean mayBeAway;
  /** Until when nobody waits for a connection where none is free: somebody has just waited in vain, and nobody was given one since. */
  private volatile long awayUntilNanos = System.nanoTime();

  /** @param mayBeAway false for a database in a file */
  public ConnectionWaits(boolean mayBeAway) {
    this.mayBeAway = mayBeAway;
  }

  /** @throws SQLException when none came; its cause, if it has one, is why no new one could be made */
  public Connection free(Deadline deadline, HikariDataSource pool) throws SQLException {
    // Read before the clock: who is given a connection in between sets it to a later now, which would look like a time to come.
    long awayUntil = awayUntilNanos;
    if (mayBeAway && System.nanoTime() - awayUntil < 0 && pool.getHikariPoolMXBean().getIdleConnections() == 0) {
      throw new SQLTransientConnectionException("no connection is free, and none has been free recently");
    }
    try {
      // An interrupt alone would not keep the pool from trying one dead connection after the other.
      long leftMs = deadline.remainingMs(pool.getConnectionTimeout());
      Connection free = leftMs < pool.getConnectionTimeout() ? ((HikariPool) pool.getHikariPoolMXBean()).getConnection(leftMs) : pool.getConnection();
      awayUntilNanos = System.nanoTime();
      return free;
    } catch (SQLException inVain) {
      // Who had to stop waiting has not waited long enough to know.
      if (!deadline.hasPassed()) {
        awayUntilNanos = System.nanoTime() + AWAY_NANOS;
      }
      throw inVain;
    }
  }
}
