package dev.agwp.server.telemetry;

import dev.agwp.spec.Contract;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.semconv.ServiceAttributes;
import java.net.URI;
import java.net.URLDecoder;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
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
        .addPropertiesCustomizer(OtlpExport::checkHeaders)
        .addResourceCustomizer((given, settings) -> server.merge(given))
        .disableShutdownHook()
        .build()
        .getOpenTelemetrySdk();
  }

  /** Else each export fails with the header in the log, and that is a credential. Changes nothing. */
  private static Map<String, String> checkHeaders(ConfigProperties given) {
    for (String name : List.of("otel.exporter.otlp.headers", "otel.exporter.otlp.traces.headers", "otel.exporter.otlp.metrics.headers")) {
      try {
        given.getMap(name).forEach((header, value) -> HttpRequest.newBuilder().header(header, URLDecoder.decode(value, StandardCharsets.UTF_8)));
      } catch (IllegalArgumentException | ConfigurationException repeatsIt) {
        throw new ConfigurationException(name.toUpperCase(Locale.ROOT).replace('.', '_')
            + " must be name=value,name=value, URL-encoded and without a line break, and name no header of HTTP's own, such as Host");
      }
    }
    return Map.of();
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
