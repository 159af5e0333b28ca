package dev.agwp.server.telemetry;

import dev.agwp.spec.Contract;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdk;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.semconv.ServiceAttributes;
import java.net.URI;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** OpenTelemetry's SDK, which sends to a collector. A class of its own: a server that sends nothing loads none of it. */
final class OtlpExport {
  private static final String SCOPE = "dev.agwp.server";
  /** A collector that does not answer holds up the end of a server no longer. */
  private static final long STOP_SECONDS_MAX = 5;

  private final OpenTelemetrySdk sdk;
  private final Contract contract;

  OtlpExport(URI endpoint, Contract contract) {
    this.contract = contract;
    // Without an id the metrics of replicas would overwrite each other.
    Resource server = Resource.builder().put(ServiceAttributes.SERVICE_VERSION, contract.version())
        .put("service.instance.id", UUID.randomUUID().toString()).build();
    sdk = AutoConfiguredOpenTelemetrySdk.builder()
        .addPropertiesSupplier(() -> Map.of("otel.service.name", "agwp-server", "otel.logs.exporter", "none"))
        .addPropertiesCustomizer(given -> Map.of("otel.exporter.otlp.endpoint", endpoint.toString(), "otel.exporter.otlp.protocol", "http/protobuf"))
        .addResourceCustomizer((given, settings) -> server.merge(given))
        .disableShutdownHook()
        .build()
        .getOpenTelemetrySdk();
  }

  Object filter() {
    return new CallSpans(contract, sdk.getTracer(SCOPE), sdk.getMeter(SCOPE));
  }

  void close() {
    // On another thread: its shutdown has waits of its own, which add up to 10 s.
    CompletableFuture.runAsync(() -> sdk.shutdown().join(STOP_SECONDS_MAX, TimeUnit.SECONDS))
        .completeOnTimeout(null, STOP_SECONDS_MAX, TimeUnit.SECONDS).join();
  }
}
