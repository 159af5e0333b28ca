package dev.agwp.server.telemetry;

import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/** Takes OTLP over HTTP as a collector does, and keeps what it was sent. */
final class Collector implements AutoCloseable {
  final List<Span> spans = new CopyOnWriteArrayList<>();
  final List<ResourceMetrics> metrics = new CopyOnWriteArrayList<>();
  final List<String> apiKeys = new CopyOnWriteArrayList<>();

  private final HttpServer http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

  Collector() throws IOException {
    http.createContext("/v1/traces", exchange -> {
      ExportTraceServiceRequest.parseFrom(exchange.getRequestBody()).getResourceSpansList()
          .forEach(server -> server.getScopeSpansList().forEach(scope -> spans.addAll(scope.getSpansList())));
      taken(exchange);
    });
    http.createContext("/v1/metrics", exchange -> {
      metrics.addAll(ExportMetricsServiceRequest.parseFrom(exchange.getRequestBody()).getResourceMetricsList());
      taken(exchange);
    });
    http.start();
  }

  private void taken(HttpExchange exchange) throws IOException {
    apiKeys.add(exchange.getRequestHeaders().getFirst("X-Api-Key"));
    exchange.sendResponseHeaders(200, -1);
    exchange.close();
  }

  String endpoint() {
    return "http://127.0.0.1:" + http.getAddress().getPort();
  }

  /** In the order in which they ended, once there are so many. */
  List<Span> awaitTrace(String traceId, int spanCount) {
    return await().atMost(Duration.ofSeconds(30))
        .until(() -> spans.stream().filter(span -> hex(span.getTraceId()).equals(traceId)).toList(), trace -> trace.size() >= spanCount);
  }

  /** As it was sent last. */
  Metric metric(String name) {
    return metrics.get(metrics.size() - 1).getScopeMetricsList().stream().flatMap(scope -> scope.getMetricsList().stream())
        .filter(metric -> metric.getName().equals(name)).findFirst().orElseThrow();
  }

  static String hex(ByteString id) {
    return HexFormat.of().formatHex(id.toByteArray());
  }

  static Map<String, String> text(List<KeyValue> attributes) {
    return attributes.stream().collect(Collectors.toMap(KeyValue::getKey,
        each -> each.getValue().hasIntValue() ? String.valueOf(each.getValue().getIntValue()) : each.getValue().getStringValue()));
  }

  @Override
  public void close() {
    http.stop(0);
  }
}
