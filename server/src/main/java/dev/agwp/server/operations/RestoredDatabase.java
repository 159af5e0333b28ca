package dev.agwp.server.operations;

import dev.agwp.server.audit.AuditLog;
import dev.agwp.server.audit.AuditMapper;
import dev.agwp.server.job.store.RestoreMapper;
import dev.agwp.server.lease.LeaseMapper;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.DatabaseKind;
import dev.agwp.spec.audit.Event;
import dev.agwp.spec.audit.Event.Field;
import dev.agwp.spec.audit.EventKind;

/**
 * Makes a database that was restored from a backup safe to serve from: what was given out since the backup is not in it, and must neither be given
 * out again nor be taken for current (ADR-0032).
 */
public final class RestoredDatabase {
  /** So many places of the table in a transaction: none runs into a time limit, however many jobs there are. */
  private static final long JOBS_AT_ONCE = 10_000;
  /** More than any one job is claimed in a second, over a longer time. */
  private static final long CLAIMS_A_SECOND = 10;
  /** Three years of them: a clock that was wrong must not use up the numbers. */
  private static final long CLAIMS_MAX = 1_000_000_000;
  private static final long MS_PER_SECOND = 1_000;

  private final Database database;

  public RestoredDatabase(Database database) {
    this.database = database;
  }

  /**
   * What was changed.
   *
   * @param by how far the numbers were lifted
   * @param jobs whose next claim gets a number above all that were given out
   * @param repos whose next file lease does
   * @param leases file leases that were held, and are no more
   */
  public record Lifted(long by, long jobs, int repos, int leases) {}

  /**
   * Lifts the numbers. Broken off in the middle it has done a part, and does all when it is run again. A backup that is restored for a second time is
   * lifted by more than it was at first, since it is older then.
   *
   * @param atLeast how far; more for each second since the database was last written
   */
  public Lifted lift(long atLeast) {
    long by = atLeast + Math.min(CLAIMS_MAX, CLAIMS_A_SECOND * secondsSinceLastWritten());
    if (database.kind() == DatabaseKind.POSTGRESQL) {
      database.inTransaction(tx -> tx.mapper(DatabaseMapper.class).raiseSequences());
    }
    int leases = database.inTransaction(tx -> {
      LeaseMapper.of(tx).endAllPaths();
      return LeaseMapper.of(tx).endAll();
    });
    int repos = database.inTransaction(tx -> LeaseMapper.of(tx).liftTokens(by));
    long jobs = 0;
    for (Long first = firstSeqFrom(0); first != null; first = firstSeqFrom(first + JOBS_AT_ONCE)) {
      long after = first - 1;
      jobs += database.inTransaction(tx -> RestoreMapper.of(tx).liftAttempts(by, after, after + JOBS_AT_ONCE));
    }
    Lifted lifted = new Lifted(by, jobs, repos, leases);
    database.inTransaction(tx -> {
      AuditLog.add(tx, Event.of(EventKind.DATABASE_RESTORED, AuditMapper.of(tx).now())
          .with(Field.DETAIL, "lifted_by=" + by + " jobs=" + lifted.jobs() + " repos=" + repos + " ended_leases=" + leases));
      return AuditMapper.of(tx).noteRestore(by);
    });
    // Last, so that no server starts after an interrupted run.
    database.acceptRestore();
    return lifted;
  }

  private Long firstSeqFrom(long seq) {
    return database.read(tx -> RestoreMapper.of(tx).firstSeqFrom(seq));
  }

  /** As the audit log knows it, which all writes end in. */
  private long secondsSinceLastWritten() {
    return database.read(tx -> {
      Long sealedAt = AuditMapper.of(tx).head().sealedAt();
      return sealedAt == null ? 0 : Math.max(0, AuditMapper.of(tx).now() - sealedAt) / MS_PER_SECOND;
    });
  }
}
