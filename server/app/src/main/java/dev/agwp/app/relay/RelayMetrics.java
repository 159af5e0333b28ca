package dev.agwp.app.relay;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;

/** The relay's Prometheus metrics. */
final class RelayMetrics {
  private static final double NANOS_PER_SECOND = 1e9;

  private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final Counter sent = Counter.builder("agwp.relay.rows.sent").description("Outbox rows that this relay has enqueued").register(registry);
  private final Counter rejected =
      Counter.builder("agwp.relay.rows.rejected").description("Outbox rows that this relay has set aside with an error").register(registry);
  /** Every row that was committed before this time has been handled. */
  private volatile long caughtUpNanos = System.nanoTime();
  private volatile int haltedSequences;

  RelayMetrics() {
    // Computed when it is read, so that it also grows while the relay is stuck or cannot read the outbox.
    Gauge.builder("agwp.relay.lag.seconds", () -> (System.nanoTime() - caughtUpNanos) / NANOS_PER_SECOND)
        .description("Age of the oldest unsent row, or the time since the outbox was last found empty").register(registry);
    Gauge.builder("agwp.relay.halted.sequences", () -> haltedSequences).description("Sequences that an invalid outbox row halts").register(registry);
  }

  void read(List<OutboxRow> unsent) {
    caughtUpNanos = System.nanoTime() - (long) (unsent.stream().mapToDouble(OutboxRow::ageSeconds).max().orElse(0) * NANOS_PER_SECOND);
  }

  void settled(Delivery delivery) {
    sent.increment(delivery.sent().size());
    rejected.increment(delivery.errors().size());
  }

  void haltedSequences(int count) {
    haltedSequences = count;
  }

  int haltedSequences() {
    return haltedSequences;
  }

  long sentRows() {
    return (long) sent.count();
  }

  long rejectedRows() {
    return (long) rejected.count();
  }

  /** Serves {@code /metrics} until the caller stops the returned server. */
  HttpServer serve(InetSocketAddress address) throws IOException {
    HttpServer http = HttpServer.create(address, 0);
    http.createContext("/metrics", exchange -> {
      try (exchange) {
        byte[] body = registry.scrape().getBytes(UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4; charset=utf-8");
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
      }
    });
    http.start();
    return http;
  }
}
