package dev.agwp.server.operations;

import dev.agwp.server.attestation.FaultRow;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.message.Queue;
import dev.agwp.server.message.QueueDepth;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.queue.ReadQueues;
import dev.agwp.server.queue.UnfencedRow;
import dev.agwp.server.storage.Database;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** /metrics in the Prometheus text format. Queues are read when somebody scrapes. */
@Path("metrics")
public final class MetricsResource {
  private static final String PROMETHEUS_TEXT = "text/plain; version=0.0.4; charset=utf-8";
  /** One series for each queue and state: more queues than this would swamp the scraper. */
  private static final int QUEUES_MAX = 1000;
  private static final double MS_PER_SECOND = 1000;
  /** Made once and in order: to check and to sort labels is much of a scrape. */
  private static final Map<Labels, ToLongFunction<QueueDepth>> DEPTHS = new TreeMap<>(Map.of(
      Labels.of("state", "queued"), QueueDepth::getQueued,
      Labels.of("state", "claimed"), QueueDepth::getClaimed,
      Labels.of("state", "succeeded"), QueueDepth::getSucceeded,
      Labels.of("state", "dead"), QueueDepth::getDead,
      Labels.of("state", "cancelled"), QueueDepth::getCancelled));

  private final PrometheusMeterRegistry metrics;
  private final ReadQueues queues;

  public MetricsResource(PrometheusMeterRegistry metrics, ReadQueues queues, Database database) {
    this.metrics = metrics;
    this.queues = queues;
    // Thousands of series that are never the same: as meters of the registry each would be made, named and looked up for every scrape.
    metrics.getPrometheusRegistry().register(fromDatabase(database, this::ofQueues));
    metrics.getPrometheusRegistry().register(fromDatabase(database, new DatabaseMetrics(database)));
  }

  @GET
  @Produces(PROMETHEUS_TEXT)
  public String scrape() {
    return metrics.scrape();
  }

  /** None while the database is away: the others are worth most just then. */
  private static MultiCollector fromDatabase(Database database, MultiCollector series) {
    return () -> {
      try {
        return database.isConnected() ? series.collect() : MetricSnapshots.of();
      } catch (ApiException away) {
        return MetricSnapshots.of();
      }
    };
  }

  private MetricSnapshots ofQueues() {
    List<Queue> page = queues.page(NamePatterns.ALL, QUEUES_MAX, null).getQueues();
    List<UnfencedRow> unfenced = queues.unfenced();
    List<FaultRow> faults = queues.attestationFaults();
    return MetricSnapshots.of(
        gauge("agwp_queue_depth", "Jobs of a queue by state", page.stream().flatMap(MetricsResource::depths)),
        gauge("agwp_queue_oldest_claimable_age_seconds", "Since when the oldest claimable job of a queue could have been claimed",
            page.stream().map(MetricsResource::age)),
        gauge("agwp_unfenced_calls", "Calls of holders without a fencing token, by whom",
            unfenced.stream().map(row -> point(row.calls(), who(row)))),
        gauge("agwp_unfenced_last_call_timestamp_seconds", "When the latest call without a fencing token was, in seconds since 1970",
            unfenced.stream().map(row -> point(row.lastAt() / MS_PER_SECOND, who(row)))),
        gauge("agwp_attestation_faults", "Completions whose evidence would be refused where attestations are required, by whom and why",
            faults.stream().map(row -> point(row.completions(), who(row)))),
        gauge("agwp_attestation_faults_last_timestamp_seconds", "When the latest completion with such evidence was, in seconds since 1970",
            faults.stream().map(row -> point(row.lastAt() / MS_PER_SECOND, who(row)))));
  }

  private static GaugeSnapshot gauge(String name, String help, Stream<GaugeDataPointSnapshot> points) {
    return new GaugeSnapshot(new MetricMetadata(name, help), points.toList());
  }

  private static GaugeDataPointSnapshot point(double value, Labels labels) {
    return new GaugeDataPointSnapshot(value, labels, null);
  }

  private static Stream<GaugeDataPointSnapshot> depths(Queue queue) {
    Labels name = Labels.of("queue", queue.getQueue());
    return DEPTHS.entrySet().stream().map(state -> point(state.getValue().applyAsLong(queue.getDepth()), name.merge(state.getKey())));
  }

  /** A queue with nothing to claim keeps nobody waiting; a gap in the series would hide that from an alert. */
  private static GaugeDataPointSnapshot age(Queue queue) {
    Long age = queue.getOldestClaimableAgeSeconds();
    return point(age == null ? 0 : age, Labels.of("queue", queue.getQueue()));
  }

  private static Labels who(UnfencedRow row) {
    return Labels.of("queue", row.queue(), "principal", row.principal(), "worker", row.worker());
  }

  private static Labels who(FaultRow row) {
    return Labels.of("queue", row.queue(), "principal", row.principal(), "worker", row.worker(), "kind", row.kind());
  }
}
