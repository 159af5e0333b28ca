package dev.agwp.server.storage;

import dev.agwp.server.problem.ApiException;
import org.apache.ibatis.exceptions.PersistenceException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frees what a replica holds that froze, or was cut off, while it sent a statement or read an answer. No time-out of PostgreSQL ends such a
 * transaction, so the other replicas do (ADR-0061).
 */
public final class StalledTransactions {
  /** How long a stalled transaction may outlast its time. */
  public static final long LOOK_EVERY_MS = 500;
  /**
   * Run on each connection of a server. The lock keeps nobody out: its first number, "agwp" in ASCII, tells whose connection this is, and its
   * second after how many seconds a statement of it is stalled, here when it would have timed out. Dialect.xml has one for a transaction.
   */
  static final String MARK_CONNECTION = "select pg_try_advisory_lock_shared(1634170736, 15)";

  private static final Logger LOG = LoggerFactory.getLogger(StalledTransactions.class);

  private final Database database;
  private boolean toldFailure;

  /** @param database one that {@link Database#hasReplicas} */
  public StalledTransactions(Database database) {
    this.database = database;
  }

  /** Has PostgreSQL close their connections, and so undo them. For one thread. */
  public void end() {
    try {
      for (ReplicaMapper.Stalled stalled : database.read(tx -> tx.mapper(ReplicaMapper.class).endStalled())) {
        if (stalled.ended()) {
          LOG.warn("ended a transaction of the server at {}, which stood still in the middle of a statement for {} s: is it frozen, or cut off?",
              stalled.client(), stalled.seconds());
        }
      }
      toldFailure = false;
    } catch (ApiException away) {
      LOG.debug("could not look for stalled transactions: {}", away.getMessage());
    } catch (PersistenceException refused) {
      if (!toldFailure) {
        LOG.warn("a frozen server may keep its locks: let all servers log in as one role, which may read pg_stat_activity and pg_locks and call "
            + "pg_terminate_backend: {}", refused.getCause() == null ? refused.getMessage() : refused.getCause().getMessage());
      }
      toldFailure = true;
    }
  }
}
