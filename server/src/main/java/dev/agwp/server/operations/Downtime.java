package dev.agwp.server.operations;

import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.Transaction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Extends the leases that holders could not renew during an upgrade. A migration records when the downtime began. The downtime ends only when a
 * server starts, which may be long after the migration, so the first server extends the leases.
 */
public final class Downtime {
  private static final Logger LOG = LoggerFactory.getLogger(Downtime.class);

  private Downtime() {}

  /** Must be called before the server expires a lease or accepts a request. */
  public static void end(Database database) {
    // Reads first, because a server may start on a read-only database.
    if (database.read(tx -> tx.mapper(DowntimeMapper.class).isRecorded())) {
      database.inTransaction(Downtime::extendLeases);
    }
  }

  private static boolean extendLeases(Transaction tx) {
    DowntimeMapper mapper = tx.mapper(DowntimeMapper.class);
    DowntimeMapper.Period downtime = mapper.end();
    if (downtime == null || downtime.durationMs() <= 0) {
      return false;
    }
    int claims = mapper.extendClaims(downtime);
    mapper.extendKeptKeys(downtime);
    int fileLeases = mapper.extendFileLeases(downtime);
    LOG.info("extending {} claims and {} file leases by the upgrade's downtime of {} s", claims, fileLeases, downtime.durationMs() / 1000);
    return true;
  }
}
