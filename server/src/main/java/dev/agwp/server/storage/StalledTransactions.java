package dev.agwp.server.storage;

import dev.agwp.server.problem.ApiException;
import dev.agwp.server.storage.postgresql.ReplicaMapper;
import org.apache.ibatis.exceptions.PersistenceException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frees what a replica holds that froze, or was cut off, while it sent a statement or read an answer. No time-out of PostgreSQL ends such a
 * transaction, so the other replicas do (ADR-0061). For one thread.
 */
public final class StalledTransactions {
  /** How often {@link #end} is to be called. */
  public static final long LOOK_EVERY_MS = 500;

  private static final Logger LOG = LoggerFactory.getLogger(StalledTransactions.class);
  /**
   * For connections that may be ended. The lock keeps nobody out: its first number, "agwp" in ASCII, tells whose connection this is, and its second
   * after how many seconds it has stalled, here when a statement would have timed out. Dialect.xml has one for a transaction.
   */
  static final String MARK = "select pg_try_advisory_lock_shared(1634170736, 15)";
  /** Once a minute. */
  private static final int CHECK_SIGHT_EVERY = 120;

  private final Database database;
  private long looks;
  private boolean warned;

  /** @param database one of PostgreSQL */
  public StalledTransactions(Database database) {
    this.database = database;
  }

  /** Has PostgreSQL close their connections, and so undo them. */
  public void end() {
    try {
      for (ReplicaMapper.Stalled stalled : database.read(tx -> tx.mapper(ReplicaMapper.class).endStalled())) {
        if (stalled.ended()) {
          LOG.warn("terminated a transaction of the server or command at {}, which was stalled for {} s: "
              + "check whether that process is frozen or disconnected",
              stalled.client(), stalled.seconds());
        }
      }
      if (looks++ % CHECK_SIGHT_EVERY == 0 && !database.read(tx -> tx.mapper(ReplicaMapper.class).seesAll())) {
        warn("this server cannot see the activity of all other servers");
      }
    } catch (ApiException away) {
      LOG.debug("could not check for stalled transactions: {}", away.getMessage());
    } catch (PersistenceException refused) {
      warn((refused.getCause() == null ? refused : refused.getCause()).getMessage());
    }
  }

  private void warn(String why) {
    if (!warned) {
      LOG.warn("a frozen server may keep its locks: {}. Have all servers log in as the same role, without switching roles, "
          + "and turn track_activities on", why);
    }
    warned = true;
  }
}
