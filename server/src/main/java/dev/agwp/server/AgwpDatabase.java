package dev.agwp.server;

import dev.agwp.server.access.TokenMapper;
import dev.agwp.server.archive.RemovedMapper;
import dev.agwp.server.attestation.AttestationMapper;
import dev.agwp.server.attestation.KeyMapper;
import dev.agwp.server.audit.AuditLog;
import dev.agwp.server.audit.AuditMapper;
import dev.agwp.server.contract.ContractMapper;
import dev.agwp.server.gate.resource.GateMapper;
import dev.agwp.server.job.SearchIndexes;
import dev.agwp.server.job.artifact.ArtifactMapper;
import dev.agwp.server.job.bulk.JobChangeMapper;
import dev.agwp.server.job.graph.DependencyMapper;
import dev.agwp.server.job.idempotency.RequestMapper;
import dev.agwp.server.job.log.LogMapper;
import dev.agwp.server.job.sequence.SequenceMapper;
import dev.agwp.server.job.step.SignalMapper;
import dev.agwp.server.job.step.StepMapper;
import dev.agwp.server.job.store.AttemptErrorMapper;
import dev.agwp.server.job.store.ClaimMapper;
import dev.agwp.server.job.store.DeadlineMapper;
import dev.agwp.server.job.store.DueJobMapper;
import dev.agwp.server.job.store.EnqueueMapper;
import dev.agwp.server.job.store.HolderMapper;
import dev.agwp.server.job.store.JobMapper;
import dev.agwp.server.job.store.KeptKeyMapper;
import dev.agwp.server.job.store.RemovalMapper;
import dev.agwp.server.job.store.RestoreMapper;
import dev.agwp.server.job.store.ReuseMapper;
import dev.agwp.server.job.store.SearchMapper;
import dev.agwp.server.job.store.StateMapper;
import dev.agwp.server.job.write.BookmarkMapper;
import dev.agwp.server.job.write.LateJobs;
import dev.agwp.server.job.write.SettledPortion;
import dev.agwp.server.lease.LeaseMapper;
import dev.agwp.server.lease.integration.IntegrationMapper;
import dev.agwp.server.operations.DatabaseMapper;
import dev.agwp.server.operations.DowntimeMapper;
import dev.agwp.server.operations.SchemaMapper;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.queue.AfterCommit;
import dev.agwp.server.queue.CountMapper;
import dev.agwp.server.queue.HistoryMapper;
import dev.agwp.server.queue.JobCounts;
import dev.agwp.server.queue.KnownQueues;
import dev.agwp.server.queue.NewQueues;
import dev.agwp.server.queue.QueueMapper;
import dev.agwp.server.queue.fair.FairMapper;
import dev.agwp.server.queue.fair.KeyIndex;
import dev.agwp.server.queue.fair.ParkingMapper;
import dev.agwp.server.retention.RetentionMapper;
import dev.agwp.server.schedule.ScheduleMapper;
import dev.agwp.server.storage.CannotOpenDatabase;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.DatabaseKind;
import dev.agwp.server.storage.PoolSize;
import dev.agwp.server.storage.Tables;
import dev.agwp.server.webhook.WebhookMapper;
import dev.agwp.server.worker.ToolchainMapper;
import dev.agwp.server.worker.WorkerMapper;
import java.util.List;
import java.util.Map;
import org.apache.ibatis.exceptions.PersistenceException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The database with the tables of all packages, and those of them that have a part in the end of its transactions. */
public final class AgwpDatabase {
  private static final Logger LOG = LoggerFactory.getLogger(AgwpDatabase.class);

  private AgwpDatabase() {}

  /**
   * Opens the database and brings its schema up to date.
   *
   * @param url {@code jdbc:sqlite:FILE}, {@code postgres://...} or {@code jdbc:postgresql://...}
   * @throws CannotOpenDatabase as {@link Database#open}
   */
  public static Database open(String url) {
    return open(url, PoolSize.DEFAULT);
  }

  /** As {@link #open(String)}, with at most this many connections to PostgreSQL. */
  public static Database open(String url, int poolSize) {
    Database database = Database.open(url, tables(), new PoolSize(poolSize));
    if (database.kind() == DatabaseKind.SQLITE) {
      completeOptionalIndexes(database, url);
    }
    return database;
  }

  /** An SQLite migration that rebuilds a table loses its optional indexes, and cannot create an index conditionally. */
  private static void completeOptionalIndexes(Database database, String url) {
    try {
      new KeyIndex(database, url).complete();
      new SearchIndexes(database, url).complete();
    } catch (ApiException | PersistenceException failed) {
      LOG.warn("could not rebuild the optional indexes; run agwp-server index: {}", failed.getMessage());
    }
  }

  /**
   * Opens the database to read it, and leaves it as it is.
   *
   * @throws CannotOpenDatabase as {@link Database#open}, and when there is none or its schema is that of another release
   */
  public static Database openToRead(String url) {
    Database database = openToInspect(url);
    try {
      database.rejectOtherSchema();
      return database;
    } catch (CannotOpenDatabase otherRelease) {
      database.close();
      throw otherRelease;
    }
  }

  /** As {@link #openToRead}, but accepts the schema of any release. */
  public static Database openToInspect(String url) {
    return Database.openToRead(url, tables());
  }

  private static Tables tables() {
    KnownQueues knownQueues = new KnownQueues(System::nanoTime);
    return new Tables(
        List.of(JobMapper.class, ClaimMapper.class, HolderMapper.class, DueJobMapper.class, SearchMapper.class, RestoreMapper.class,
            QueueMapper.class, AttestationMapper.class, KeyMapper.class, TokenMapper.class, AuditMapper.class, WorkerMapper.class,
            ToolchainMapper.class, LogMapper.class, SchemaMapper.class, DowntimeMapper.class,
            LeaseMapper.class, IntegrationMapper.class, RemovedMapper.class, RetentionMapper.class, DatabaseMapper.class, ScheduleMapper.class,
            JobChangeMapper.class, DependencyMapper.class, WebhookMapper.class, BookmarkMapper.class, KeptKeyMapper.class, HistoryMapper.class,
            ArtifactMapper.class, ReuseMapper.class, GateMapper.class, RequestMapper.class, SequenceMapper.class, DeadlineMapper.class,
            StepMapper.class, SignalMapper.class, FairMapper.class, ParkingMapper.class,
            EnqueueMapper.class, StateMapper.class, AttemptErrorMapper.class, RemovalMapper.class, CountMapper.class, ContractMapper.class),
        Map.of(NewQueues.class, () -> new NewQueues(knownQueues), AfterCommit.class, AfterCommit::new, AuditLog.class, AuditLog::new,
            SettledPortion.class, SettledPortion::new, JobCounts.class, JobCounts::new, LateJobs.class, LateJobs::new));
  }
}
