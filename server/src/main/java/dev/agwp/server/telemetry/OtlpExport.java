package dev.agwp.server.telemetry;

import dev.agwp.spec.Contract;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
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
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** OpenTelemetry's SDK, which sends to a collector. A class of its own: a server that sends nothing loads none of it. */
final class OtlpExport {
  private static final Logger LOG = LoggerFactory.getLogger(OtlpExport.class);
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
    UnsupportedSettings.ignoreConfigurationFile();
    sdk = AutoConfiguredOpenTelemetrySdk.builder()
        .addPropertiesCustomizer(OtlpExport::withoutEmpty)
        .addPropertiesCustomizer(UnsupportedSettings::replacements)
        .addPropertiesCustomizer(OtlpExport::defaults)
        .addPropertiesCustomizer(given -> fixed(given, endpoint))
        .addPropertiesCustomizer(OtlpExport::withoutBadHeaders)
        .addPropertiesCustomizer(OtlpExport::withoutBadEndpoints)
        .addResourceCustomizer((given, settings) -> server.merge(given))
        .disableShutdownHook()
        .build()
        .getOpenTelemetrySdk();
  }

  /** An empty variable is none, says the specification; the SDK takes it for a value. */
  private static Map<String, String> withoutEmpty(ConfigProperties given) {
    Map<String, String> unset = new HashMap<>();
    System.getenv().keySet().stream().filter(name -> name.startsWith("OTEL_")).map(name -> name.toLowerCase(Locale.ROOT).replace('_', '.'))
        .filter(name -> given.getString(name, "").isBlank()).forEach(name -> unset.put(name, null));
    return unset;
  }

  private static Map<String, String> defaults(ConfigProperties given) {
    String name = given.getMap("otel.resource.attributes").containsKey(ServiceAttributes.SERVICE_NAME.getKey()) ? null : "agwp-server";
    Map<String, String> defaults = new HashMap<>(Map.of("otel.logs.exporter", given.getString("otel.logs.exporter", "none")));
    defaults.put("otel.service.name", given.getString("otel.service.name", name));
    return defaults;
  }

  /** Whatever a platform sets for all its programs: this one speaks HTTP, and reads and writes {@code traceparent} by itself. */
  private static Map<String, String> fixed(ConfigProperties given, URI endpoint) {
    Map<String, String> fixed = new HashMap<>(Map.of("otel.exporter.otlp.endpoint", endpoint.toString(), "otel.propagators", "none"));
    List<String> protocols = Stream.of("", "traces.", "metrics.", "logs.").map(signal -> "otel.exporter.otlp." + signal + "protocol").toList();
    protocols.forEach(name -> fixed.put(name, "http/protobuf"));
    if (endpoint.getPort() == Telemetry.GRPC_PORT || protocols.stream().map(given::getString).anyMatch("grpc"::equalsIgnoreCase)) {
      LOG.warn("this server sends OTLP over HTTP and not gRPC: the endpoint must be the collector's HTTP port, usually 4318");
    }
    if (protocols.stream().map(given::getString).anyMatch("http/json"::equalsIgnoreCase)) {
      LOG.warn("the OTLP protocol http/json is not supported; using http/protobuf");
    }
    return fixed;
  }

  /** Turns off what cannot be sent with its headers. Else each export would fail with the header in the log, and that is a credential. */
  private static Map<String, String> withoutBadHeaders(ConfigProperties given) {
    Map<String, String> off = new HashMap<>();
    for (String signal : List.of("traces", "metrics", "logs")) {
      String own = "otel.exporter.otlp." + signal + ".headers";
      // As the SDK chooses: a header without a value is none.
      String name = areHeaders(given, own) && given.getMap(own).isEmpty() ? "otel.exporter.otlp.headers" : own;
      String exporter = "otel." + signal + ".exporter";
      if (!"none".equals(given.getString(exporter)) && !areHeaders(given, name)) {
        LOG.error("no {} are sent: {} must be name=value,name=value, URL-encoded, without line breaks, and without headers reserved by HTTP, "
            + "such as Host",
            signal, name.toUpperCase(Locale.ROOT).replace('.', '_'));
        off.put(exporter, "none");
      }
    }
    return off;
  }

  /** As {@link #withoutBadHeaders}, of an address that the JDK cannot send to: it would be in the log with its password. */
  private static Map<String, String> withoutBadEndpoints(ConfigProperties given) {
    Map<String, String> off = new HashMap<>();
    for (String signal : List.of("traces", "metrics", "logs")) {
      String address = given.getString("otel.exporter.otlp." + signal + ".endpoint");
      String exporter = "otel." + signal + ".exporter";
      if (address != null && !"none".equals(given.getString(exporter)) && !isAddress(address)) {
        LOG.error("no {} are sent: OTEL_EXPORTER_OTLP_{}_ENDPOINT must be a URL such as http://collector:4318/v1/{}, "
            + "without an underscore in the host name", signal,
            signal.toUpperCase(Locale.ROOT), signal);
        off.put(exporter, "none");
      }
    }
    return off;
  }

  private static boolean isAddress(String address) {
    try {
      HttpRequest.newBuilder(URI.create(address));
      return true;
    } catch (IllegalArgumentException repeatsIt) {
      return false;
    }
  }

  private static boolean areHeaders(ConfigProperties given, String name) {
    try {
      given.getMap(name).forEach((header, value) -> HttpRequest.newBuilder().header(header, URLDecoder.decode(value, StandardCharsets.UTF_8)));
      return true;
    } catch (IllegalArgumentException | ConfigurationException repeatsThem) {
      return false;
    }
  }

  Object filter() {
    return new CallSpans(contract, sdk.getTracer(SCOPE), sdk.getMeter(SCOPE));
  }

  /** As {@link Telemetry#traceOfRun}. */
  String traceOfRun(String schedule, Consumer<Runnable> ifStored) {
    Span span = sdk.getTracer(SCOPE).spanBuilder("run " + schedule).setNoParent().setSpanKind(SpanKind.PRODUCER).startSpan();
    ifStored.accept(span::end);
    return span.getSpanContext().isValid() ? Traceparents.of(span) : null;
  }

  void close() {
    // On another thread: its shutdown has waits of its own, which add up to 10 s.
    boolean isDone = CompletableFuture.supplyAsync(() -> sdk.shutdown().join(STOP_SECONDS_MAX, TimeUnit.SECONDS).isDone())
        .completeOnTimeout(false, STOP_SECONDS_MAX, TimeUnit.SECONDS).join();
    if (!isDone) {
      LOG.warn("the collector did not accept the last spans and metrics within {} s, so they are lost", STOP_SECONDS_MAX);
    }
  }
}
