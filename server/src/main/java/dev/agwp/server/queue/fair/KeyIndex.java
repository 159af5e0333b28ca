package dev.agwp.server.queue.fair;

import static dev.agwp.server.problem.ErrorCode.FAILED_PRECONDITION;
import static dev.agwp.server.problem.ErrorCode.UNAVAILABLE;

import dev.agwp.server.background.Background;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.request.Deadline;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.DatabaseKind;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.ibatis.exceptions.PersistenceException;
import org.apache.ibatis.session.SqlSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The index that fair claims read. Every job pays for it, so the server builds it only when a queue first becomes fair. */
public final class KeyIndex {
  private static final Logger LOG = LoggerFactory.getLogger(KeyIndex.class);
  private static final long MAX_WAIT_MS = 10_000;

  private final Database database;
  private final String url;
  private CompletableFuture<Void> build = CompletableFuture.completedFuture(null);

  /** The URL is the database's, because a build can take longer than a pooled connection allows. */
  public KeyIndex(Database database, String url) {
    this.database = database;
    this.url = url;
  }

  /**
   * Builds the index unless it exists.
   *
   * @throws ApiException {@code unavailable} if the build continues in the background, or {@code failed_precondition} if it failed
   */
  public void ensure(Deadline deadline) {
    if (exists(deadline)) {
      return;
    }
    try {
      start().get(deadline.remainingMs(2 * MAX_WAIT_MS) / 2, TimeUnit.MILLISECONDS);
    } catch (TimeoutException slow) {
      throw new ApiException(UNAVAILABLE, "the server is still building the index for fair queues; nothing was changed, try again shortly");
    } catch (InterruptedException deadlinePassed) {
      throw Deadline.exceeded();
    } catch (ExecutionException failed) {
      throw new ApiException(FAILED_PRECONDITION, "the server could not build the index for fair queues, and its log has the cause; run "
          + "agwp-server index --fair as the owner of the tables");
    }
  }

  /** Builds the index if a queue is fair and the index is missing. */
  public void complete() {
    if (!exists(Deadline.NONE) && database.read(tx -> FairMapper.of(tx).isAnyFair())) {
      build();
    }
  }

  private boolean exists(Deadline deadline) {
    return database.read(deadline, tx -> FairMapper.of(tx).hasIndex());
  }

  private synchronized CompletableFuture<Void> start() {
    if (build.isDone()) {
      build = CompletableFuture.runAsync(this::build, task -> Background.threads("agwp-key-index").newThread(task).start());
    }
    return build;
  }

  private void build() {
    LOG.info("building the index job_by_key for fair queues");
    try {
      if (database.hasReplicas()) {
        create();
      } else {
        // Other writes then wait in the pool, instead of failing on a locked file.
        database.inTransaction(tx -> FairMapper.of(tx).createIndex());
      }
    } catch (ApiException | PersistenceException failed) {
      LOG.warn("could not build the index job_by_key: {}", failed.getMessage());
      throw failed;
    }
  }

  /**
   * Builds the index on a connection of its own, unless it exists. On PostgreSQL, an interrupted build leaves an invalid index, which is rebuilt and
   * not dropped, because another replica may be completing it.
   *
   * @throws PersistenceException if the database rejects the build
   */
  public void create() {
    try (Connection connection = DatabaseKind.connect(url); Statement statement = connection.createStatement()) {
      statement.execute(createStatement());
      if (!exists(Deadline.NONE)) {
        statement.execute("reindex index concurrently job_by_key");
      }
    } catch (SQLException failed) {
      throw new PersistenceException(failed);
    }
  }

  private String createStatement() {
    try (SqlSession session = database.openSession()) {
      return session.getConfiguration().getMappedStatement(FairMapper.class.getName() + ".createIndex").getBoundSql(null).getSql();
    }
  }
}
