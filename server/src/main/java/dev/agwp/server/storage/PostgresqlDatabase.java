package dev.agwp.server.storage;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.agwp.server.request.Bulkhead;
import dev.agwp.server.request.Deadline;
import dev.agwp.server.storage.postgresql.CommitMapper;
import dev.agwp.server.storage.postgresql.Credentials;
import dev.agwp.server.storage.postgresql.DefaultSslMode;
import dev.agwp.server.storage.postgresql.HangingCommits;
import dev.agwp.server.storage.postgresql.LibpqUrl;
import dev.agwp.server.storage.postgresql.LockWaits;
import dev.agwp.server.storage.postgresql.PostgresSessions;
import dev.agwp.server.storage.postgresql.PostgresUrl;
import jakarta.annotation.Nullable;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** A PostgreSQL database, with one pool for reads and writes. */
final class PostgresqlDatabase extends PooledDatabase {
  private static final int PROBE_TIMEOUT_SECONDS = 2;
  /** Forces one index scan plan per statement, because statistics are stale when queues fill and empty constantly (ADR-0023). */
  private static final List<String> SESSION_SETTINGS = List.of("lock_timeout=5s", "statement_timeout=15s",
      "idle_in_transaction_session_timeout=10s", "plan_cache_mode=force_generic_plan", "jit=off", "enable_seqscan=off", "enable_bitmapscan=off",
      "enable_sort=off", "enable_hashjoin=off", "enable_mergejoin=off", "enable_material=off");
  /** Ends a blocked check before the socket times out, so that the connection survives. */
  private static final List<String> PROBE_SETTINGS = List.of("statement_timeout=1500ms");

  private final PoolSize size;
  private final PostgresSessions sessions;
  private final Bulkhead longTransactions;
  private final Bulkhead longReads;
  private final HangingCommits hangingCommits = new HangingCommits();
  /** Null for commands, which issue no fencing tokens. */
  @Nullable
  private volatile PostgresqlIdentity identity;

  private PostgresqlDatabase(String url, Tables tables, PoolSize size, PostgresSessions sessions, HikariDataSource pool) {
    super(DatabaseKind.POSTGRESQL, url, tables, pool, pool);
    this.size = size;
    this.sessions = sessions;
    longTransactions = new Bulkhead(size.longTransactions(), CONNECTION_TIMEOUT_MS);
    longReads = new Bulkhead(size.longReads(), CONNECTION_TIMEOUT_MS);
  }

  /** Migrates before the pool starts, so that the connections of both together never exceed the size. */
  static Database open(String url, Tables tables, PoolSize size) {
    CompletableFuture<?> mappers = preloadMappers(DatabaseKind.POSTGRESQL, tables);
    try {
      PostgresSessions sessions = PostgresSessions.of(jdbcUrl(url));
      PostgresqlMigration.run(sessions);
      mappers.join();
      return start(url, tables, size, sessions);
    } catch (SQLException failed) {
      throw DatabaseKind.cannotOpen(failed);
    }
  }

  static Database openToRead(String url, Tables tables) {
    try {
      return start(url, tables, new PoolSize(PoolSize.DEFAULT), PostgresSessions.of(jdbcUrl(url)));
    } catch (SQLException failed) {
      throw DatabaseKind.cannotOpen(failed);
    }
  }

  /** @throws CannotOpenDatabase if the URL is invalid */
  static String jdbcUrl(String url) {
    String jdbcUrl;
    try {
      jdbcUrl = LibpqUrl.matches(url) ? LibpqUrl.toJdbc(url, System.getenv()) : url;
    } catch (IllegalArgumentException invalid) {
      throw new CannotOpenDatabase("invalid database URL: " + invalid.getMessage(), null);
    }
    if (PostgresUrl.isMistyped(jdbcUrl)) {
      throw new CannotOpenDatabase("the database must be jdbc:postgresql://HOST:PORT/NAME?user=USER&password=PASSWORD, "
          + "with %26 for & and %25 for % in a password, or postgres://USER:PASSWORD@HOST:PORT/NAME", null);
    }
    return DefaultSslMode.addTo(Credentials.addTo(jdbcUrl, System.getenv()));
  }

  private static Database start(String url, Tables tables, PoolSize size, PostgresSessions sessions) {
    HikariConfig pool = poolConfig("agwp", size.pooled());
    pool.addDataSourceProperty("tcpKeepAlive", "true");
    // Error details quote the row, which would put payloads and webhook secrets in the log.
    pool.addDataSourceProperty("logServerErrorDetail", "false");
    pool.addDataSourceProperty("socketTimeout", String.valueOf(PostgresSessions.SOCKET_TIMEOUT_SECONDS));
    pool.setDataSource(sessions.dataSource(pool.getDataSourceProperties(), SESSION_SETTINGS, PostgresqlMigration.VERSION_MARK,
        StalledTransactions.MARK));
    return new PostgresqlDatabase(url, tables, size, sessions, DatabaseKind.start(pool));
  }

  @Override
  <T> T write(Deadline deadline, LockWaits.Wait wait, Function<Transaction, T> work) {
    return execute(deadline, writePool, wait, tx -> {
      hangingCommits.check(() -> tx.mapper(CommitMapper.class));
      if (identity != null) {
        identity.checkBeforeWrite(tx);
      }
      return work.apply(tx);
    });
  }

  @Override
  public void guardAgainstRestore() {
    identity = new PostgresqlIdentity(this);
    if (read(identity::checkAtStart)) {
      // Every write transaction begins by recording the identity.
      inTransaction(tx -> null);
    }
  }

  @Override
  public void acceptRestore() {
    inTransaction(new PostgresqlIdentity(this)::accept);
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
    return sessions.dataSource(PostgresSessions.ofProbe(PROBE_TIMEOUT_SECONDS), PROBE_SETTINGS).getConnection();
  }

  @Override
  public int connectionsMax() {
    return size.total();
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
