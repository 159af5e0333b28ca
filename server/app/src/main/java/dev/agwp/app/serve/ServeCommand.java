package dev.agwp.app.serve;

import dev.agwp.app.admin.ScopeOption;
import dev.agwp.app.configuration.Configuration;
import dev.agwp.app.configuration.ConfigurationPrinter;
import dev.agwp.app.direct.DatabaseOption;
import dev.agwp.cli.Version;
import dev.agwp.cli.input.TextFile;
import dev.agwp.sdk.worker.DurationOption;
import dev.agwp.server.AgwpServer;
import dev.agwp.server.AuditOptions;
import dev.agwp.server.ServerOptions;
import dev.agwp.server.access.AccessOptions;
import dev.agwp.server.access.BadAccessOptions;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.http.TlsFiles;
import dev.agwp.server.http.grizzly.AllowedOrigins;
import dev.agwp.server.http.grizzly.Descriptors;
import dev.agwp.server.retention.Retention;
import dev.agwp.server.storage.CannotOpenDatabase;
import dev.agwp.server.storage.DatabaseKind;
import dev.agwp.server.telemetry.LogBuffer;
import dev.agwp.server.webhook.Destinations;
import dev.agwp.spec.audit.CheckpointKey;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code agwp-server serve}: the one list of options, their defaults and what they mean. */
@Command(
    name = "serve",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    modelTransformer = ServeHelp.class,
    customSynopsis = "agwp-server serve [OPTIONS]",
    description = "Serves the API until SIGTERM or SIGINT, then finishes in-flight requests and exits.",
    footer = {
        "",
        "The server also serves /healthz, /readyz, /metrics, /openapi.yaml, /docs and /ui. A DURATION is a positive integer followed by s, m, h or "
            + "d, at most 3650d.",
        "Each option also has an environment variable, such as AGWP_LOG_LEVEL for --log-level. Options override variables, which override the file "
            + "of --config.",
        "Exit status: 0 stopped by a signal, 1 could not start, 2 usage error."})
public final class ServeCommand implements Callable<Integer> {
  private static final int PORT_MAX = 65_535;
  private static final int RATE_MAX = 100_000;
  private static final int COULD_NOT_START = 1;
  private static final Duration TLS_FILES_LOOKED_AT_EVERY = Duration.ofSeconds(5);
  private static final Duration LOG_AWAITED_AT_THE_END = Duration.ofSeconds(3);

  @Option(names = "--print-config",
      description = "Check the options, print them as a configuration file with secrets masked, and exit without opening the database.")
  private boolean printConfig;

  @Option(names = "--host", paramLabel = "ADDRESS", defaultValue = "127.0.0.1",
      description = "Address to listen on (default: ${DEFAULT-VALUE}). A non-loopback address requires authentication, and either --tls-cert or "
          + "--insecure-behind-proxy.")
  private String host;

  @Option(names = "--port", paramLabel = "PORT", defaultValue = "8080",
      description = "Port to listen on, 0..65535 (default: ${DEFAULT-VALUE}). 0 selects a free port, shown in the first line of output.")
  private int port;

  @Option(names = "--health-port", paramLabel = "PORT",
      description = "Also serve /healthz and /readyz over plain HTTP on this port, so that probes do not queue behind clients, 0..65535 (default: "
          + "none). 0 selects a free port, shown in the second line of output.")
  private Integer healthPort;

  @Mixin
  private DatabaseOption db;

  @Option(names = "--require-fencing",
      description = "Reject heartbeat, complete, fail and release without a fencing token on every queue (default: only on queues with "
          + "require_fencing). /metrics and getQueue report the workers that do not send the token.")
  private boolean requireFencing;

  @Option(names = "--tls-cert", paramLabel = "FILE",
      description = "Serve HTTPS (TLS 1.2 or later) with this PEM certificate chain, server certificate first. Requires --tls-key. A changed file is "
          + "reloaded within seconds (default: plain HTTP).")
  private Path tlsCert;

  @Option(names = "--tls-key", paramLabel = "FILE",
      description = "RSA (2048 bits or more) or EC private key for --tls-cert, as unencrypted PEM (PKCS#8, PKCS#1 or SEC 1).")
  private Path tlsKey;

  @Option(names = "--tls-client-ca", paramLabel = "FILE",
      description = "Accept client certificates (mTLS) from the CAs in this PEM file, in addition to tokens. The principal is the certificate's "
          + "first URI, DNS name or common name, in that order of preference (default: no client certificate is requested).")
  private Path tlsClientCa;

  @Option(names = "--tls-client-scopes", paramLabel = "SCOPE", split = ",", converter = ScopeOption.class, defaultValue = "enqueue,work,read",
      description = "Scopes granted to clients with a certificate: enqueue, work, read, operate (default: ${DEFAULT-VALUE}).")
  private Set<Scope> tlsClientScopes;

  @Mixin
  private LoadOptions load;

  @Option(names = "--allow-anonymous",
      description = "Serve requests without credentials as the principal 'local', also through a proxy or under any host name (default: only local "
          + "requests, and none once a token or an issuer exists). /metrics counts these requests. Requires a loopback address.")
  private boolean allowAnonymous;

  @ArgGroup(exclusive = false, multiplicity = "0..*")
  private List<JwtOptions> issuers = new ArrayList<>();

  @Option(names = "--insecure-behind-proxy",
      description = "Run behind a proxy that terminates TLS. Allows any --host and requires the read scope for /metrics. Traffic between the proxy "
          + "and the server is not encrypted.")
  private boolean behindProxy;

  @Option(names = "--allow-origin", paramLabel = "ORIGIN", split = ",", defaultValue = "${env:AGWP_ALLOW_ORIGIN:-}",
      description = "Allow browser requests (CORS) from these origins, such as https://app.example. Authentication still applies, and requests "
          + "from other origins are rejected. Default: the environment variable AGWP_ALLOW_ORIGIN, or else none.")
  private List<String> allowedOrigins = List.of();

  @Option(names = "--rate-limit", paramLabel = "NUMBER", defaultValue = "0",
      description = "Maximum requests per second, and burst size, for each principal on this server, 1..100000, or 0 for no limit (default: "
          + "${DEFAULT-VALUE}).")
  private int rateLimit;

  @Option(names = "--bad-credentials-max", paramLabel = "NUMBER", defaultValue = "" + AccessOptions.BAD_CREDENTIALS_PER_MINUTE_DEFAULT,
      description = "Maximum invalid credentials per minute from one address, 1..100000, or 0 for no limit (default: ${DEFAULT-VALUE}). Above the "
          + "limit, only credentials that were valid in the last ten minutes are checked.")
  private int badCredentialsMax;

  @Option(names = "--audit-key", paramLabel = "PRIVATE.pem",
      description = "Sign audit log checkpoints with this Ed25519 key (PKCS#8, from openssl genpkey -algorithm ed25519). Without a key, getAuditHead "
          + "returns no checkpoint.")
  private Path auditKey;

  @Option(names = "--audit-other-key", paramLabel = "PUBLIC.pem",
      description = "While you rotate --audit-key, let --retain-audit continue from a truncation that this key signed. Repeatable.")
  private List<Path> auditOtherKeys = List.of();

  @Option(names = "--audit-checkpoints", paramLabel = "DIRECTORY",
      description = "Write a signed checkpoint to this directory every 10000 events, and every minute with new events (default: none). Requires "
          + "--audit-key. Copy the checkpoints to storage that the database owner cannot modify.")
  private Path auditCheckpoints;

  @Option(names = "--retain-succeeded", paramLabel = "DURATION", converter = DurationOption.class,
      description = "Delete succeeded jobs and their attestations after this period, such as 30d (default: never). A queue can override this with "
          + "updateQueue.")
  private Duration retainSucceeded;

  @Option(names = "--retain-dead", paramLabel = "DURATION", converter = DurationOption.class,
      description = "Like --retain-succeeded, for dead jobs (default: never).")
  private Duration retainDead;

  @Option(names = "--retain-cancelled", paramLabel = "DURATION", converter = DurationOption.class,
      description = "Like --retain-succeeded, for cancelled jobs (default: never).")
  private Duration retainCancelled;

  @Option(names = "--retain-attestations", paramLabel = "DURATION", converter = DurationOption.class,
      description = "Delete attestations this long after their job finished, which may be before or after the job is deleted (default: with the "
          + "job). A queue can override this with updateQueue.")
  private Duration retainAttestations;

  @Option(names = "--retain-leases", paramLabel = "DURATION", converter = DurationOption.class,
      description = "Delete file leases this long after they were released or expired (default: never).")
  private Duration retainLeases;

  @Option(names = "--retain-integrations", paramLabel = "DURATION", converter = DurationOption.class,
      description = "Delete integrations this long after they were recorded or their validation finished, oldest first in each repo (default: "
          + "never). A new integration cannot build on a deleted one.")
  private Duration retainIntegrations;

  @Option(names = "--retain-audit", paramLabel = "DURATION", converter = DurationOption.class,
      description = "Delete audit events older than this, such as 365d (default: never). Requires --audit-key: a signed checkpoint replaces the "
          + "events, and audit verify starts from it.")
  private Duration retainAudit;

  @Option(names = "--archive", paramLabel = "DIRECTORY",
      description = "Write records to this directory as compressed JSON Lines before retention deletes them (default: no archive). Records that "
          + "cannot be written are not deleted.")
  private Path archive;

  @Option(names = "--no-archive",
      description = "Delete without archiving, although a server on this database has used --archive. With neither option, a server on such a "
          + "database deletes nothing and logs a warning.")
  private boolean noArchive;

  @Option(names = "--compress", description = "Compress new attestations and audit events (default: off).")
  private boolean compress;

  @Mixin
  private WebhookOptions webhookOptions;

  @Option(names = "--drain", paramLabel = "DURATION", converter = DurationOption.class,
      description = "After SIGTERM, keep serving for this period, such as 10s, while /readyz returns 503, so that a load balancer can redirect "
          + "traffic (default: no drain period).")
  private Duration drain;

  @Option(names = "--stop-with-pid", paramLabel = "PID", defaultValue = "${env:AGWP_STOP_WITH_PID}",
      description = "Shut down as on SIGTERM a few seconds after this process exits, for example a test runner. Default: the environment variable "
          + "AGWP_STOP_WITH_PID, or else none.")
  private Integer stopWithPid;

  @Mixin
  private TelemetryOptions telemetry;

  @Spec
  private CommandSpec command;

  @Override
  public Integer call() throws InterruptedException {
    checkOptions();
    Destinations webhooks = webhookOptions.destinations(command.commandLine());
    AuditOptions audit = new AuditOptions(
        auditKey == null ? null : TextFile.read(command, "--audit-key", auditKey, CheckpointKey::ofPrivate), auditCheckpoints,
        auditOtherKeys.stream().map(file -> TextFile.read(command, "--audit-other-key", file, CheckpointKey::ofPublic)).toList());
    AllowedOrigins origins = origins();
    useOneLog();
    telemetry.setUpLog();
    URI otlpEndpoint = telemetry.otlpEndpoint(command.commandLine());
    warnOfUnusedDatabaseUrl();
    if (printConfig) {
      checkDatabaseUrl();
      new ConfigurationPrinter(command).print();
      return 0;
    }
    Optional<ProcessHandle> followed = Optional.ofNullable(stopWithPid).flatMap(ProcessEnd::other);
    AgwpServer server;
    URI probes;
    try {
      server = start(otlpEndpoint, endpoint -> new ServerOptions(host, port, db.url(), requireFencing, access(), load.connections(), load.calls(),
          tls(), audit, retention(), webhooks, compress, endpoint, origins, load.jobLogBytesMax(), load.dbPoolSize(), load.artifacts()));
      probes = healthPort == null ? null : server.serveProbes(healthPort);
    } catch (CannotOpenDatabase | BadAccessOptions | IOException refused) {
      return couldNotStart(refused.getMessage());
    } catch (ConfigurationException refused) {
      return couldNotStart(TelemetryOptions.describe(refused));
    }
    LogBuffer log = TelemetryOptions.bufferLog();
    Descriptors.warnIfTooFew(load.connections().connectionsMax());
    CountDownLatch stopped = new CountDownLatch(1);
    ProcessEnd.stopsBy(() -> {
      drain(server, stopped);
      server.close();
      log.awaitWritten(LOG_AWAITED_AT_THE_END);
      stopped.countDown();
    });
    command.commandLine().getOut().println("agwp-server " + Version.text() + " serves " + server.uri());
    if (probes != null) {
      command.commandLine().getOut().println("Probes are answered at " + probes);
    }
    // Programs parse standard output, or the first URL of both streams, so these lines go to the log and come after the address.
    Logger startup = LoggerFactory.getLogger("agwp");
    startup.info("Database: {}", db.withSource(DatabaseKind.describe(db.url())));
    startup.info("Dashboard: {}", server.uri().resolve("/ui"));
    Configuration.variablesInEffect(command).ifPresent(startup::info);
    followed.ifPresent(ProcessEnd::follows);
    stopped.await();
    return 0;
  }

  private int couldNotStart(String reason) {
    String variables = Configuration.variablesInEffect(command).map(names -> " (" + names + ")").orElse("");
    telemetry.tellLast(command.commandLine(), "Could not start: " + reason + variables);
    return COULD_NOT_START;
  }

  private AgwpServer start(URI otlpEndpoint, Function<URI, ServerOptions> withOtlpEndpoint) throws IOException {
    try {
      return AgwpServer.start(withOtlpEndpoint.apply(otlpEndpoint));
    } catch (ConfigurationException invalid) {
      if (telemetry.isExportRequired()) {
        throw invalid;
      }
      LoggerFactory.getLogger("agwp").warn("Telemetry is off: {}", TelemetryOptions.describe(invalid));
      return AgwpServer.start(withOtlpEndpoint.apply(null));
    }
  }

  private void checkDatabaseUrl() {
    try {
      DatabaseKind.describe(db.url());
    } catch (CannotOpenDatabase invalid) {
      throw new ParameterException(command.commandLine(), "--db: " + invalid.getMessage(), invalid);
    }
  }

  /** Many platforms set DATABASE_URL. Using it implicitly would move an existing installation to another database. */
  private void warnOfUnusedDatabaseUrl() {
    String provided = System.getenv().getOrDefault("DATABASE_URL", "");
    if (!provided.isEmpty() && !provided.equals(db.url())) {
      LoggerFactory.getLogger("agwp").warn("DATABASE_URL is set but not used. To use that database, set AGWP_DB=\"$DATABASE_URL\".");
    }
  }

  /** Jersey and Grizzly log with java.util.logging; one log in one form. */
  public static void useOneLog() {
    SLF4JBridgeHandler.removeHandlersForRootLogger();
    SLF4JBridgeHandler.install();
  }

  /** Nothing but its time ends it: the server stops after it. */
  private void drain(AgwpServer server, CountDownLatch stopped) {
    if (drain != null) {
      server.drain();
      try {
        stopped.await(drain.toMillis(), TimeUnit.MILLISECONDS);
      } catch (InterruptedException sooner) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void checkOptions() {
    checkPort("--port", port);
    checkPort("--health-port", healthPort == null ? 0 : healthPort);
    if (stopWithPid != null && stopWithPid < 1) {
      throw new ParameterException(command.commandLine(), "--stop-with-pid must be a process ID, 1 or more, got " + stopWithPid);
    }
    if (auditCheckpoints != null && auditCheckpoints.toString().isEmpty()) {
      throw new ParameterException(command.commandLine(), "--audit-checkpoints must name a directory, got an empty value");
    }
    if (auditCheckpoints != null && auditKey == null) {
      throw new ParameterException(command.commandLine(), "--audit-checkpoints needs --audit-key to sign the checkpoints");
    }
    if (retainAudit != null && auditKey == null) {
      throw new ParameterException(command.commandLine(), "--retain-audit needs --audit-key to sign the checkpoint that replaces deleted events");
    }
    if (archive != null && archive.toString().isEmpty()) {
      throw new ParameterException(command.commandLine(), "--archive must name a directory, got an empty value");
    }
    if (archive != null && noArchive) {
      throw new ParameterException(command.commandLine(), "--archive and --no-archive cannot be combined");
    }
    if ((tlsCert == null) != (tlsKey == null) || tlsClientCa != null && tlsCert == null) {
      throw new ParameterException(command.commandLine(), "--tls-cert and --tls-key must be specified together, and --tls-client-ca requires both");
    }
    load.check();
    checkRate("--rate-limit", rateLimit);
    checkRate("--bad-credentials-max", badCredentialsMax);
    if (!isLoopback() && !behindProxy && tlsCert == null) {
      throw new ParameterException(command.commandLine(),
          "--host " + host + " is not a loopback address, and without TLS credentials could be intercepted. Specify --tls-cert and --tls-key, or use "
              + "--insecure-behind-proxy behind a proxy that terminates TLS on a trusted network. Create tokens for clients with `agwp-server token "
              + "create`.");
    }
    if (allowAnonymous && isExposed()) {
      throw new ParameterException(command.commandLine(),
          "--allow-anonymous requires a loopback address and cannot be combined with --insecure-behind-proxy: otherwise anyone could use the server");
    }
    JwtOptions.check(command.commandLine(), issuers);
  }

  private Retention retention() {
    return new Retention(retainSucceeded, retainDead, retainCancelled, retainAttestations, retainLeases, retainIntegrations, retainAudit, archive,
        noArchive);
  }

  private AllowedOrigins origins() {
    try {
      return AllowedOrigins.of(allowedOrigins.stream().filter(each -> !each.isEmpty()).toList());
    } catch (IllegalArgumentException noOrigin) {
      throw new ParameterException(command.commandLine(), "--allow-origin (or AGWP_ALLOW_ORIGIN) " + noOrigin.getMessage());
    }
  }

  private AccessOptions access() {
    return new AccessOptions(isExposed(), allowAnonymous, issuers.stream().map(JwtOptions::issuer).toList(), rateLimit,
        badCredentialsMax, tlsClientCa == null ? Set.of() : tlsClientScopes);
  }

  private boolean isExposed() {
    return behindProxy || !isLoopback();
  }

  private void checkPort(String option, int number) {
    if (number < 0 || number > PORT_MAX) {
      throw new ParameterException(command.commandLine(), option + " must be 0.." + PORT_MAX + ", got " + number);
    }
  }

  private void checkRate(String option, int rate) {
    if (rate < 0 || rate > RATE_MAX) {
      throw new ParameterException(command.commandLine(), option + " must be 0.." + RATE_MAX + ", got " + rate);
    }
  }

  private TlsFiles.Options tls() {
    return tlsCert == null ? null : new TlsFiles.Options(tlsCert, tlsKey, tlsClientCa, TLS_FILES_LOOKED_AT_EVERY);
  }

  private boolean isLoopback() {
    try {
      return InetAddress.getByName(host).isLoopbackAddress();
    } catch (UnknownHostException unknown) {
      throw new ParameterException(command.commandLine(), "--host " + host + " is not an address of this machine");
    }
  }
}
