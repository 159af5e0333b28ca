package dev.agwp.server.storage;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.agwp.server.request.Bulkhead;
import dev.agwp.server.request.Deadline;
import dev.agwp.server.storage.postgresql.CommitMapper;
import dev.agwp.server.storage.postgresql.HangingCommits;
import dev.agwp.server.storage.postgresql.LockWaits;
import dev.agwp.server.storage.postgresql.PostgresSessions;
import dev.agwp.server.storage.postgresql.PostgresUrl;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/** A PostgreSQL database, with one pool for reads and writes. */
final class PostgresqlDatabase extends PooledDatabase {
  private static final int MAX_CONNECTIONS = 10;
  /** Includes long reads. Leaves one connection for LISTEN, and one for each lane that writes heartbeats (ADR-0063). */
  private static final int MAX_LONG_TRANSACTIONS = 7;
  private static final int MAX_LONG_READS = 5;
  private static final int PROBE_TIMEOUT_SECONDS = 2;
  /** Forces one index scan plan per statement, because statistics are stale when queues fill and empty constantly (ADR-0023). */
  private static final List<String> SESSION_SETTINGS = List.of("lock_timeout=5s", "statement_timeout=15s",
      "idle_in_transaction_session_timeout=10s", "plan_cache_mode=force_generic_plan", "jit=off", "enable_seqscan=off", "enable_bitmapscan=off",
      "enable_sort=off", "enable_hashjoin=off", "enable_mergejoin=off", "enable_material=off");

  private final Bulkhead longTransactions = new Bulkhead(MAX_LONG_TRANSACTIONS, CONNECTION_TIMEOUT_MS);
  private final Bulkhead longReads = new Bulkhead(MAX_LONG_READS, CONNECTION_TIMEOUT_MS);
  private final HangingCommits hangingCommits = new HangingCommits();

  private PostgresqlDatabase(String url, Tables tables, HikariDataSource pool) {
    super(DatabaseKind.POSTGRESQL, url, tables, pool, pool);
  }

  static Database open(String url, Tables tables) {
    return migrate(DatabaseKind.POSTGRESQL, url, tables, config(url), pool -> new PostgresqlDatabase(url, tables, pool));
  }

  static Database openToRead(String url, Tables tables) {
    return new PostgresqlDatabase(url, tables, DatabaseKind.start(config(url)));
  }

  private static HikariConfig config(String url) {
    if (PostgresUrl.isMistyped(url)) {
      throw new CannotOpenDatabase("the database must be jdbc:postgresql://HOST:PORT/NAME?user=USER&password=PASSWORD, "
          + "with %26 for & and %25 for % in a password", null);
    }
    HikariConfig pool = poolConfig("agwp", url, MAX_CONNECTIONS);
    pool.addDataSourceProperty("tcpKeepAlive", "true");
    // Error details quote the row, which would put payloads and webhook secrets in the log.
    pool.addDataSourceProperty("logServerErrorDetail", "false");
    // Slightly above statement_timeout, which a frozen database does not enforce.
    pool.addDataSourceProperty("socketTimeout", "17");
    pool.setDataSource(PostgresSessions.of(url, pool.getDataSourceProperties(), SESSION_SETTINGS, StalledTransactions.MARK));
    return pool;
  }

  @Override
  <T> T write(Deadline deadline, LockWaits.Wait wait, Function<Transaction, T> work) {
    return execute(deadline, writePool, wait, tx -> {
      hangingCommits.check(() -> tx.mapper(CommitMapper.class));
      return work.apply(tx);
    });
  }

  @Override
  public <T> T inTurn(Deadline deadline, Function<Transaction, T> work) {
    return retry(deadline, wait -> longTransactions.within(deadline, () -> write(deadline, wait, work)));
  }

  @Override
  public <T> T browse(Deadline deadline, Function<Transaction, T> work) {
    return retry(deadline,
        wait -> longReads.within(deadline, () -> longTransactions.within(deadline, () -> execute(deadline, readPool, wait, work))));
  }

  @Override
  void onCommitInDoubt(Duration waited) {
    hangingCommits.gaveUpAfter(waited);
  }

  @Override
  Connection probeConnection() throws SQLException {
    return DriverManager.getConnection(url, PostgresSessions.ofProbe(PROBE_TIMEOUT_SECONDS));
  }

  /** Does nothing, because the server cannot see PostgreSQL's disk. */
  @Override
  public void checkRoom(Deadline deadline) {}

  /** Does nothing, because autovacuum reclaims space. */
  @Override
  public boolean shrink() {
    return false;
  }
}
