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
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.IllegalTransactionStateException;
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
   * Adds a job that is enqueued only if the current transaction commits.
   *
   * @throws IllegalTransactionStateException if no transaction is active on the outbox's data source
   * @throws IllegalArgumentException as {@link JobType#request} does
   */
  public <P> void enqueue(JobType<P> type, P payload) {
    enqueue(type, payload, request -> {});
  }

  /** Like {@link #enqueue(JobType, Object)}, with fields that override the type's defaults, as in {@code job -> job.priority(9)}. */
  public <P> void enqueue(JobType<P> type, P payload, Consumer<EnqueueJobRequest> overrides) {
    requireTransaction();
    jdbc.update(INSERT, type.outboxJson(payload, overrides));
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
    // In an AFTER_COMMIT event listener, the finished transaction still counts as active, but synchronization does not.
    if (!TransactionSynchronizationManager.isActualTransactionActive() || !TransactionSynchronizationManager.isSynchronizationActive()) {
      throw new IllegalTransactionStateException(
          "the outbox requires an active transaction: call it from a @Transactional method, or use AgwpClient to enqueue immediately");
    }
    // Any JdbcTemplate call binds a connection to the current transaction, even if that transaction belongs to another data source.
    if (!TransactionSynchronizationManager.hasResource(dataSource) || Boolean.TRUE.equals(jdbc.execute(Connection::getAutoCommit))) {
      throw new IllegalTransactionStateException("the current transaction does not use the outbox's DataSource");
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
