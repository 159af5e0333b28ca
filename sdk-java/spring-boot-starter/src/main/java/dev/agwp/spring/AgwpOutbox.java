package dev.agwp.spring;

import dev.agwp.sdk.JobType;
import dev.agwp.sdk.JobTypeWithResult;
import dev.agwp.sdk.model.EnqueueJobRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.util.Objects;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Inserts jobs into the table {@code agwp_outbox} in the current transaction. {@code agwp-server relay} enqueues them after the commit. Thread-safe.
 */
public class AgwpOutbox {
  private static final String INSERT = readInsert();

  private final DataSource dataSource;
  private final JdbcTemplate jdbc;

  /** Creates an outbox in the database of this data source, which a JDBC or JPA transaction manager must manage. */
  public AgwpOutbox(DataSource dataSource) {
    // Transaction managers bind their connection to the proxy's target.
    this.dataSource = dataSource instanceof TransactionAwareDataSourceProxy proxy ? Objects.requireNonNull(proxy.getTargetDataSource()) : dataSource;
    jdbc = new JdbcTemplate(this.dataSource);
  }

  /**
   * Adds a job that is enqueued only if the current transaction commits. If that transaction has already finished, as in {@code afterCommit} or a
   * {@code @TransactionalEventListener}, the job is committed separately.
   *
   * @throws IllegalTransactionStateException if no transaction is active on the outbox's data source
   * @throws IllegalArgumentException as {@link JobType#outboxJson(Object)} does, for example for a job that the server would reject
   */
  public <P> void enqueue(JobType<P> type, P payload) {
    enqueue(type, payload, request -> {});
  }

  /** Like {@link #enqueue(JobType, Object)}, with fields that override the type's defaults, as in {@code job -> job.priority(9)}. */
  public <P> void enqueue(JobType<P> type, P payload, Consumer<EnqueueJobRequest> overrides) {
    requireTransaction();
    jdbc.update(INSERT, type.outboxJson(payload, overrides));
    if (TransactionSynchronizationManager.isSynchronizationActive()) {
      TransactionSynchronizationManager.registerSynchronization(new LateInsertDetector());
    } else {
      // In afterCompletion, the finished transaction still counts as active, but synchronization does not.
      commitLateInsert();
    }
  }

  /** Like {@link #enqueue(JobType, Object)}. */
  public <P> void enqueue(JobTypeWithResult<P, ?> type, P payload) {
    enqueue(type.jobType(), payload);
  }

  /** Like {@link #enqueue(JobType, Object, Consumer)}. */
  public <P> void enqueue(JobTypeWithResult<P, ?> type, P payload, Consumer<EnqueueJobRequest> overrides) {
    enqueue(type.jobType(), payload, overrides);
  }

  private void requireTransaction() {
    if (!TransactionSynchronizationManager.isActualTransactionActive()) {
      throw new IllegalTransactionStateException(
          "the outbox requires an active transaction: call it from a @Transactional method, or use AgwpClient to enqueue immediately");
    }
    // Any JdbcTemplate call binds a connection to the current transaction, even if that transaction belongs to another data source.
    // Hibernate's connection is not bound in that way, and returns to auto-commit as soon as its transaction has finished.
    if (!(TransactionSynchronizationManager.getResource(dataSource) instanceof ConnectionHolder holder)
        || (holder.isSynchronizedWithTransaction() && isAutoCommit())) {
      throw new IllegalTransactionStateException("the current transaction does not use the outbox's DataSource");
    }
  }

  private boolean isAutoCommit() {
    return Boolean.TRUE.equals(jdbc.execute(Connection::getAutoCommit));
  }

  /** Commits the connection of a finished transaction, which Spring would return to the pool without another commit. */
  private void commitLateInsert() {
    if (!TransactionSynchronizationManager.hasResource(dataSource) || isAutoCommit()) {
      return;
    }
    // The finished transaction may be that of another database, nested in an open transaction on this one.
    if (TransactionSynchronizationManager.getResourceMap().values().stream().filter(ConnectionHolder.class::isInstance).count() > 1) {
      throw new IllegalTransactionStateException("the outbox cannot commit a job after a transaction has finished while several data sources are in "
          + "use; enqueue the job before the commit, or with @Transactional(propagation = REQUIRES_NEW)");
    }
    jdbc.execute((Connection connection) -> {
      connection.commit();
      return true;
    });
  }

  /** Spring does not expose whether the current transaction has finished, but the callbacks that follow an insert reveal it. */
  private final class LateInsertDetector implements TransactionSynchronization {
    private boolean sawBeforeCompletion;
    private boolean sawAfterCommit;

    @Override
    public void beforeCompletion() {
      sawBeforeCompletion = true;
    }

    @Override
    public void afterCommit() {
      sawAfterCommit = true;
    }

    @Override
    public void afterCompletion(int status) {
      boolean insertedInAfterCommit = status == STATUS_COMMITTED && !sawBeforeCompletion;
      // A @Transactional method that is called in afterCompletion joins the finished transaction, so its commit does nothing.
      boolean joinedFinishedTransaction = status == STATUS_UNKNOWN && sawAfterCommit;
      if (insertedInAfterCommit || joinedFinishedTransaction) {
        commitLateInsert();
      }
    }
  }

  private static String readInsert() {
    try {
      return new ClassPathResource("outbox-insert.sql", AgwpOutbox.class).getContentAsString(StandardCharsets.UTF_8).strip();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
