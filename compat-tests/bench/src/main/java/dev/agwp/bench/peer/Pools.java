package dev.agwp.bench.peer;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.agwp.bench.measure.Postgres;

/** Connection pools for peers that bring none. */
final class Pools {
  /** What a peer does beside its workers: polling, heartbeats. */
  private static final int CONNECTIONS_BESIDE_WORKERS = 4;

  private Pools() {}

  static HikariDataSource open(Postgres.Database database, int workers) {
    HikariConfig config = new HikariConfig();
    config.setJdbcUrl(database.jdbcUrl());
    config.setMaximumPoolSize(workers + CONNECTIONS_BESIDE_WORKERS);
    return new HikariDataSource(config);
  }
}
