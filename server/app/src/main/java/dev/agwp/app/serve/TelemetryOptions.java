package dev.agwp.app.serve;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import dev.agwp.server.telemetry.LogBuffer;
import dev.agwp.server.telemetry.Telemetry;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;
import net.logstash.logback.encoder.LogstashEncoder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options of {@code serve} that say what it tells of its work, how and to whom. */
final class TelemetryOptions {
  private static final int PORT_MAX = 65_535;
  /** Without the value, which may hold a password. */
  private static final String NO_ENDPOINT = "--otlp-endpoint must be a URL such as http://collector:4318, without /v1/traces, a query, a user name "
      + "or an underscore in its host; put credentials in the variable OTEL_EXPORTER_OTLP_HEADERS";

  enum LogLevel { error, warn, info, debug }

  enum LogFormat { text, json }

  @Option(names = "--log-level", paramLabel = "LEVEL", defaultValue = "info",
      description = "Log level: error, warn, info or debug (default: ${DEFAULT-VALUE}). Debug logs every request and job transition. The log goes to "
          + "standard error.")
  private LogLevel logLevel;

  @Option(names = "--log-format", paramLabel = "FORMAT", defaultValue = "text",
      description = "Log format: text or json (default: ${DEFAULT-VALUE}). JSON has one object per line, with request_id, job_id and trace_id "
          + "fields.")
  private LogFormat logFormat;

  @Option(names = "--otlp-endpoint", paramLabel = "URL",
      description = "Export traces and metrics over OTLP/HTTP to this OpenTelemetry collector, such as http://collector:4318. Default: the "
          + "environment variable OTEL_EXPORTER_OTLP_ENDPOINT, or else none. Other OTEL_* variables configure sampling and further settings.")
  private String otlpEndpoint;

  @Option(names = "--otlp-headers", paramLabel = "NAME=VALUE,...",
      description = "Headers for the collector, URL-encoded. Overrides OTEL_EXPORTER_OTLP_HEADERS. To keep a credential out of the process list, "
          + "name a file in AGWP_OTLP_HEADERS_FILE.")
  private String otlpHeaders;

  /** Returns the collector's address, or null for no export. Call {@link #setUpLog} first. */
  URI otlpEndpoint(CommandLine command) {
    if (otlpHeaders != null) {
      // OpenTelemetry prefers a system property to its variable.
      System.setProperty("otel.exporter.otlp.headers", otlpHeaders);
    }
    return otlpEndpoint == null ? endpointFromEnvironment().orElse(null)
        : collector(otlpEndpoint).orElseThrow(() -> new ParameterException(command, NO_ENDPOINT));
  }

  /** Whether the operator enabled the export for this server. A platform sets OTEL_* for all programs, and that must not prevent a start. */
  boolean isExportRequired() {
    return otlpEndpoint != null;
  }

  static String describe(ConfigurationException invalid) {
    // For a number that is out of range, only the cause has the reason.
    Exception reason =
        invalid.getCause() instanceof IllegalArgumentException range && invalid.getMessage().startsWith("Unexpected") ? range : invalid;
    return "an OTEL_* variable is invalid: " + reason.getMessage();
  }

  /** The warnings contain no URL, because programs read the server's address from the first URL that it prints. */
  private static Optional<URI> endpointFromEnvironment() {
    Logger log = LoggerFactory.getLogger("agwp");
    String address = variable("OTEL_EXPORTER_OTLP_ENDPOINT");
    if (address.isEmpty()) {
      if (!(variable("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT") + variable("OTEL_EXPORTER_OTLP_METRICS_ENDPOINT")).isEmpty()) {
        log.warn("Telemetry is off: the endpoint of a single signal does not enable it; also set OTEL_EXPORTER_OTLP_ENDPOINT");
      }
      return Optional.empty();
    }
    Optional<URI> endpoint = collector(address).filter(url -> url.getPort() != Telemetry.GRPC_PORT);
    if (endpoint.isEmpty()) {
      log.warn("Telemetry is off: OTEL_EXPORTER_OTLP_ENDPOINT must be the base URL of a collector's OTLP/HTTP port, usually 4318, without "
          + "credentials or an underscore in its host. gRPC (port 4317) is not supported. --otlp-endpoint overrides the variable.");
    }
    return endpoint;
  }

  private static String variable(String name) {
    return System.getenv().getOrDefault(name, "").strip();
  }

  private static Optional<URI> collector(String address) {
    try {
      return Optional.of(new URI(address)).filter(TelemetryOptions::isOfACollector);
    } catch (URISyntaxException malformed) {
      return Optional.empty();
    }
  }

  private static boolean isOfACollector(URI url) {
    return ("http".equals(url.getScheme()) || "https".equals(url.getScheme())) && url.getHost() != null && url.getPort() <= PORT_MAX
        && url.getUserInfo() == null && url.getQuery() == null && url.getFragment() == null && !url.getPath().matches(".*/v1/(traces|metrics)/?");
  }

  void setUpLog() {
    LoggerContext log = (LoggerContext) LoggerFactory.getILoggerFactory();
    List.of("agwp", "dev.agwp").forEach(name -> log.getLogger(name).setLevel(Level.valueOf(logLevel.name())));
    if (logFormat == LogFormat.json) {
      LogstashEncoder json = new LogstashEncoder();
      json.setContext(log);
      json.setTimeZone("UTC");
      // It would look for modules of Jackson, and a line has nothing but text and numbers.
      json.setFindAndRegisterJacksonModules(false);
      json.start();
      standardError().setEncoder(json);
    }
  }

  /** From now on nobody waits for the log. */
  static LogBuffer bufferLog() {
    // Not System.err, which keeps its failures to itself.
    LogBuffer buffer = LogBuffer.before(new FileOutputStream(FileDescriptor.err));
    standardError().setOutputStream(buffer);
    Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> LoggerFactory.getLogger("agwp").error("{} failed", thread.getName(), failure));
    return buffer;
  }

  static OutputStreamAppender<ILoggingEvent> standardError() {
    LoggerContext log = (LoggerContext) LoggerFactory.getILoggerFactory();
    return (OutputStreamAppender<ILoggingEvent>) log.getLogger(Logger.ROOT_LOGGER_NAME).getAppender("stderr");
  }

  /** Tells why the server ends. Where the log is JSON its reader takes nothing else. */
  void tellLast(CommandLine command, String why) {
    if (logFormat == LogFormat.json) {
      LoggerFactory.getLogger(ServeCommand.class).error(why);
    } else {
      command.getErr().println(why);
    }
  }
}
