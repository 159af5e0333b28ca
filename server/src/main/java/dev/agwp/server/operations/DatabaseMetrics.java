package dev.agwp.server.operations;

import dev.agwp.server.storage.Database;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.List;

/** What the database takes of the disk, and what keeps it from being used again. Read when somebody scrapes. */
final class DatabaseMetrics implements MultiCollector {
  private final Database database;

  DatabaseMetrics(Database database) {
    this.database = database;
  }

  @Override
  public MetricSnapshots collect() {
    GaugeSnapshot.Builder bytes = gauge("agwp_database_bytes", "Disk space used by a table, including its indexes");
    GaugeSnapshot.Builder dead = gauge("agwp_database_dead_rows", "Updated or deleted rows whose space has not been reclaimed yet");
    GaugeSnapshot.Builder free = gauge("agwp_database_free_bytes", "Free space within the database file");
    GaugeSnapshot.Builder oldest = gauge("agwp_database_oldest_transaction_age_seconds",
        "Age of the oldest open transaction, which prevents reclaiming rows deleted since it began");
    List<SizeRow> sizes = database.read(tx -> tx.mapper(DatabaseMapper.class).sizes());
    for (SizeRow table : sizes) {
      add(bytes, table.name(), table.bytes());
      add(dead, table.name(), table.deadRows());
      add(free, null, table.freeBytes());
    }
    add(oldest, null, database.read(tx -> tx.mapper(DatabaseMapper.class).oldestTransactionAgeSeconds()));
    return MetricSnapshots.of(bytes.build(), dead.build(), free.build(), oldest.build());
  }

  private static GaugeSnapshot.Builder gauge(String name, String help) {
    return GaugeSnapshot.builder().name(name).help(help);
  }

  /** @param value null where this database has none */
  private static void add(GaugeSnapshot.Builder gauge, String table, Number value) {
    if (value != null) {
      gauge.dataPoint(GaugeSnapshot.GaugeDataPointSnapshot.builder()
          .labels(table == null ? Labels.EMPTY : Labels.of("table", table)).value(value.doubleValue()).build());
    }
  }
}
