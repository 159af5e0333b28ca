package dev.agwp.server.storage;

import static dev.agwp.server.problem.ErrorCode.UNAVAILABLE;

import dev.agwp.server.background.RareWarning;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.storage.postgresql.IdentityMapper;
import dev.agwp.server.storage.postgresql.IdentityMapper.Identity;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import org.apache.ibatis.exceptions.PersistenceException;
import org.postgresql.PGConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares a PostgreSQL database with the identity recorded in it: another identity is a restore, and another timeline is a failover (ADR-0032).
 * Neither changes under a connection that can write, so each connection is checked once, in its first write transaction.
 */
final class PostgresqlIdentity {
  private static final Logger LOG = LoggerFactory.getLogger(PostgresqlIdentity.class);
  private static final String RESTORED = "the database is not the one that its servers last used, so it was restored, copied or upgraded";

  private final RareWarning restored = new RareWarning(PostgresqlIdentity.class);
  private final Set<PGConnection> checked = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));
  private final boolean hasSystemId;
  private final boolean hasTimeline;

  PostgresqlIdentity(Database database) {
    hasSystemId = isReadable(database, true, false, "the system identifier, so some restores go undetected");
    hasTimeline = isReadable(database, false, true, "the timeline, so run `agwp-server restored` after a failover that may have lost writes");
  }

  /** A provider may revoke or not implement the functions. */
  private static boolean isReadable(Database database, boolean systemId, boolean timeline, String consequence) {
    try {
      database.read(tx -> tx.mapper(IdentityMapper.class).find(systemId, timeline));
      return true;
    } catch (PersistenceException denied) {
      LOG.warn("PostgreSQL does not report {}: {}", consequence, String.valueOf(DatabaseKind.sqlCause(denied)).lines().findFirst().orElse(""));
      return false;
    }
  }

  /**
   * Returns whether the identity is missing and can be recorded.
   *
   * @throws CannotOpenDatabase if the database was restored
   */
  boolean checkAtStart(Transaction tx) {
    Identity identity = find(tx);
    if (identity.isRestored()) {
      throw CannotOpenDatabase.restored(RESTORED);
    }
    return !identity.readOnly() && identity.isUnrecorded();
  }

  /**
   * Must run first in each write transaction. After a failover, concurrent transactions wait here until one has raised the tokens and committed.
   *
   * @throws ApiException {@code unavailable} if the database was restored
   */
  void checkBeforeWrite(Transaction tx) {
    PGConnection connection = physicalConnection(tx);
    if (checked.contains(connection)) {
      return;
    }
    Identity identity = find(tx);
    if (identity.isRestored()) {
      restored.log("writes are rejected: {}", CannotOpenDatabase.restored(RESTORED).getMessage());
      throw new ApiException(UNAVAILABLE, "the database was restored; its operator must run agwp-server restored");
    }
    if (identity.readOnly()) {
      // A connection to a standby survives its promotion, so it is checked again.
      return;
    }
    IdentityMapper mapper = tx.mapper(IdentityMapper.class);
    if (identity.hasFailedOver()) {
      mapper.raiseTokens(identity).ifPresent(floor -> tx.onCommit(() -> LOG.warn(
          "the database failed over from timeline {} to {}, and may have lost its last writes. The token floor is {}. "
              + "See \"Failover\" in postgresql.md",
          identity.recordedTimeline(), identity.timeline(), floor)));
    } else if (identity.isUnrecorded()) {
      mapper.store(identity);
    } else {
      // Not in the other cases, whose transaction may still be rolled back.
      checked.add(connection);
    }
  }

  int accept(Transaction tx) {
    return tx.mapper(IdentityMapper.class).store(find(tx));
  }

  private Identity find(Transaction tx) {
    return tx.mapper(IdentityMapper.class).find(hasSystemId, hasTimeline);
  }

  private static PGConnection physicalConnection(Transaction tx) {
    try {
      return tx.session().getConnection().unwrap(PGConnection.class);
    } catch (SQLException closed) {
      throw new PersistenceException(closed);
    }
  }
}
