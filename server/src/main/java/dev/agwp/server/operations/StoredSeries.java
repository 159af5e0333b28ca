package dev.agwp.server.operations;

import dev.agwp.server.attestation.FaultRow;
import dev.agwp.server.audit.ReadAudit;
import dev.agwp.server.background.Background;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.queue.ReadQueues;
import dev.agwp.server.queue.UnfencedRow;
import dev.agwp.server.storage.Database;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The series of /metrics that are read from the database. */
public final class StoredSeries {
  /** One series for each queue and state: more queues than this would swamp the scraper. */
  private static final int QUEUES_MAX = 1000;
  private static final double MS_PER_SECOND = 1000;

  private final PrometheusMeterRegistry metrics = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final ReadQueues queues;
  private final Database database;
  private CompletableFuture<String> reading = CompletableFuture.completedFuture("");

  public StoredSeries(ReadQueues queues, ReadAudit audit, Database database) {
    this.queues = queues;
    this.database = database;
    Gauge.builder("agwp.audit.unsealed.age", audit::unsealedAgeSeconds)
        .description("Age of the oldest unsealed event")
        .baseUnit("seconds")
        .register(metrics);
    // Series that are never the same: as meters of the registry each would be made, named and looked up for every scrape.
    for (MultiCollector series : List.<MultiCollector>of(this::ofCallers, this::ofStalledWork, new DatabaseMetrics(database))) {
      metrics.getPrometheusRegistry().register((MultiCollector) () -> fromDatabase(series::collect, MetricSnapshots.of()));
    }
  }

  /** In the Prometheus text format, by a thread of its own. Who comes meanwhile gets the same: a database that is slow gets no more to do. */
  synchronized CompletableFuture<String> read() {
    if (reading.isDone()) {
      reading = CompletableFuture.supplyAsync(this::text, task -> Background.threads("agwp-metrics").newThread(task).start());
    }
    return reading.copy();
  }

  private String text() {
    StringBuilder text = new StringBuilder(metrics.scrape());
    QueueSeries.write(fromDatabase(() -> queues.loads(QUEUES_MAX), List.of()), text);
    return text.toString();
  }

  /** None while the database is away: the others are worth most just then. */
  private <T> T fromDatabase(Supplier<T> series, T none) {
    try {
      return database.isConnected() ? series.get() : none;
    } catch (ApiException away) {
      return none;
    }
  }

  private MetricSnapshots ofCallers() {
    List<UnfencedRow> unfenced = queues.unfenced();
    List<FaultRow> faults = queues.attestationFaults();
    return MetricSnapshots.of(
        gauge("agwp_unfenced_calls", "Calls by holders without a fencing token, by caller",
            unfenced.stream().map(row -> point(row.calls(), who(row)))),
        gauge("agwp_unfenced_last_call_timestamp_seconds", "Time of the latest call without a fencing token, in seconds since 1970",
            unfenced.stream().map(row -> point(row.lastAt() / MS_PER_SECOND, who(row)))),
        gauge("agwp_attestation_faults", "Completions whose attestation would be rejected if the queue required one, by caller and cause",
            faults.stream().map(row -> point(row.completions(), who(row)))),
        gauge("agwp_attestation_faults_last_timestamp_seconds", "Time of the latest completion with an invalid attestation, in seconds since 1970",
            faults.stream().map(row -> point(row.lastAt() / MS_PER_SECOND, who(row)))));
  }

  private MetricSnapshots ofStalledWork() {
    StalledWork stalled = database.read(tx -> tx.mapper(DatabaseMapper.class).stalledWork());
    return MetricSnapshots.of(
        gauge("agwp_webhooks_failing", "Webhooks with ten consecutive failures, a 410, or a Retry-After over five minutes",
            stalled.failingWebhooks()),
        gauge("agwp_webhooks_unattended", "Webhooks with new events that no server has handled for a minute", stalled.unattendedWebhooks()),
        gauge("agwp_schedules_overdue_seconds", "Delay of the most overdue schedule", stalled.scheduleOverdueMs() / MS_PER_SECOND));
  }

  private static GaugeSnapshot gauge(String name, String help, double value) {
    return gauge(name, help, Stream.of(point(value, Labels.EMPTY)));
  }

  private static GaugeSnapshot gauge(String name, String help, Stream<GaugeDataPointSnapshot> points) {
    return new GaugeSnapshot(new MetricMetadata(name, help), points.toList());
  }

  private static GaugeDataPointSnapshot point(double value, Labels labels) {
    return new GaugeDataPointSnapshot(value, labels, null);
  }

  private static Labels who(UnfencedRow row) {
    return Labels.of("queue", row.queue(), "principal", row.principal(), "worker", row.worker());
  }

  private static Labels who(FaultRow row) {
    return Labels.of("queue", row.queue(), "principal", row.principal(), "worker", row.worker(), "kind", row.kind());
  }
}
