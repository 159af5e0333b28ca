package dev.agwp.server.cli;

import dev.agwp.server.access.AccessOptions;
import dev.agwp.server.access.BadAccessOptions;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.cli.Wiring.RunningServer;
import dev.agwp.server.http.AllowedOrigins;
import dev.agwp.server.http.entrance.Descriptors;
import dev.agwp.server.http.tls.TlsFiles;
import dev.agwp.server.retention.Retention;
import dev.agwp.server.storage.CannotOpenDatabase;
import dev.agwp.server.storage.DatabaseKind;
import dev.agwp.server.telemetry.LogBuffer;
import dev.agwp.server.webhook.Destinations;
import dev.agwp.server.webhook.Network;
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
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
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
    description = "Serves the API until SIGTERM or SIGINT, then answers what is in flight and exits with 0.",
    footer = {
        "",
        "Beside the API it serves /healthz, /readyz, /metrics, /openapi.yaml and /docs.",
        "Exit status: 0 stopped by a signal, 1 could not start, 2 wrong usage."})
public final class ServeCommand implements Callable<Integer> {
  private static final int PORT_MAX = 65_535;
  private static final int RATE_MAX = 100_000;
  private static final int COULD_NOT_START = 1;
  private static final Duration TLS_FILES_LOOKED_AT_EVERY = Duration.ofSeconds(5);
  private static final Duration LOG_AWAITED_AT_THE_END = Duration.ofSeconds(3);

  @Option(names = "--host", paramLabel = "ADDRESS", defaultValue = "127.0.0.1",
      description = "Address to listen on (default: ${DEFAULT-VALUE}). Other than a loopback address only with --tls-cert or "
          + "--insecure-behind-proxy, and when callers need a credential.")
  private String host;

  @Option(names = "--port", paramLabel = "PORT", defaultValue = "8080",
      description = "Port to listen on, 0..65535; 0 takes a free one, named in the first line of output "
          + "(default: ${DEFAULT-VALUE}).")
  private int port;

  @Option(names = "--health-port", paramLabel = "PORT",
      description = "Answer /healthz and /readyz on this port too, in plain HTTP, where a probe does not wait behind the connections of callers, "
          + "0..65535; 0 takes a free one, named in the second line of output (default: none).")
  private Integer healthPort;

  @Mixin
  private DatabaseOption db;

  @Option(names = "--require-fencing",
      description = "Refuse heartbeat, complete, fail and release without a fencing token, for every queue (default: only for queues "
          + "whose require_fencing is true). /metrics and getQueue tell who sends none; workers of release 1.1.0 and later do.")
  private boolean requireFencing;

  @Option(names = "--tls-cert", paramLabel = "FILE",
      description = "Serve HTTPS, TLS 1.2 or later, with this certificate and those of its authorities after it, as PEM; needs --tls-key. "
          + "A changed file is used within seconds, without a restart (default: plain HTTP).")
  private Path tlsCert;

  @Option(names = "--tls-key", paramLabel = "FILE",
      description = "The key of --tls-cert, RSA or EC, as PKCS#8 PEM without a password.")
  private Path tlsKey;

  @Option(names = "--tls-client-ca", paramLabel = "FILE",
      description = "Take certificates of these authorities, PEM, as credentials beside tokens. The first URI of one, else its DNS name, else "
          + "its common name is the principal (default: no client certificate is asked for).")
  private Path tlsClientCa;

  @Option(names = "--tls-client-scopes", paramLabel = "SCOPE", split = ",", converter = ScopeOption.class, defaultValue = "enqueue,work,read",
      description = "What a caller with a certificate of --tls-client-ca may do: enqueue, work, read, operate (default: ${DEFAULT-VALUE}).")
  private Set<Scope> tlsClientScopes;

  @Mixin
  private LoadOptions load;

  @Option(names = "--allow-anonymous",
      description = "Serve callers without a credential as the principal 'local', as before there were tokens, while they are given some "
          + "(default: refuse them once a token or an issuer exists). /metrics counts their calls. On a loopback address only.")
  private boolean allowAnonymous;

  @ArgGroup(exclusive = false, multiplicity = "0..*")
  private List<JwtOptions> issuers = new ArrayList<>();

  @Option(names = "--insecure-behind-proxy",
      description = "Others reach this server through a proxy that speaks TLS with them: lets --host be any address and asks for a "
          + "credential with the scope read at /metrics. What passes between the proxy and this server can be read on the way.")
  private boolean behindProxy;

  @Option(names = "--allow-origin", paramLabel = "ORIGIN", split = ",", defaultValue = "${env:AGWP_ALLOW_ORIGIN:-}",
      description = "Pages of these origins, such as https://app.example, may call the API from a browser (CORS), with a credential as anybody; "
          + "those of others can change nothing. Default: the environment variable AGWP_ALLOW_ORIGIN, else none.")
  private List<String> allowedOrigins = List.of();

  @Option(names = "--rate-limit", paramLabel = "NUMBER", defaultValue = "0",
      description = "Requests a second that each principal may make of this server, 1..100000, and as many at once after a second of rest; 0 "
          + "for no limit (default: ${DEFAULT-VALUE}).")
  private int rateLimit;

  @Option(names = "--bad-credentials-max", paramLabel = "NUMBER", defaultValue = "" + AccessOptions.BAD_CREDENTIALS_PER_MINUTE_DEFAULT,
      description = "Bad credentials a minute that one address may send, 1..100000; from then on only those that were good in the last ten "
          + "minutes are looked at; 0 for no limit (default: ${DEFAULT-VALUE}).")
  private int badCredentialsMax;

  @Option(names = "--audit-key", paramLabel = "PRIVATE.pem",
      description = "Signs checkpoints of the audit log with this Ed25519 key (PKCS#8, as openssl genpkey -algorithm ed25519 writes it). "
          + "Default: getAuditHead answers no checkpoint.")
  private Path auditKey;

  @Option(names = "--audit-other-key", paramLabel = "PUBLIC.pem",
      description = "While --audit-key is being replaced: --retain-audit also goes on from a cut that this key has signed; more can be given.")
  private List<Path> auditOtherKeys = List.of();

  @Option(names = "--audit-checkpoints", paramLabel = "FOLDER",
      description = "Writes a signed checkpoint into this folder every 10000 events, and each minute in which there were some. Copy them to where "
          + "the owner of the database cannot change them. Needs --audit-key. Default: none are written.")
  private Path auditCheckpoints;

  @Option(names = "--retain-succeeded", paramLabel = "DURATION", converter = DurationOption.class,
      description = "Remove jobs, and their attestations, so long after they succeeded, such as 30d (default: never). A queue can say otherwise "
          + "with updateQueue.")
  private Duration retainSucceeded;

  @Option(names = "--retain-dead", paramLabel = "DURATION", converter = DurationOption.class,
      description = "The same for jobs that ended dead.")
  private Duration retainDead;

  @Option(names = "--retain-cancelled", paramLabel = "DURATION", converter = DurationOption.class,
      description = "The same for jobs that were cancelled.")
  private Duration retainCancelled;

  @Option(names = "--retain-attestations", paramLabel = "DURATION", converter = DurationOption.class,
      description = "Remove attestations so long after their jobs ended, before the jobs or after (default: with them). A queue can say otherwise "
          + "with updateQueue.")
  private Duration retainAttestations;

  @Option(names = "--retain-leases", paramLabel = "DURATION", converter = DurationOption.class,
      description = "Remove file leases so long after they were released or ran out (default: never).")
  private Duration retainLeases;

  @Option(names = "--retain-integrations", paramLabel = "DURATION", converter = DurationOption.class,
      description = "Remove integrations so long after they came, or their validation ended, the oldest of a repo first; from then on none can "
          + "build on them (default: never).")
  private Duration retainIntegrations;

  @Option(names = "--retain-audit", paramLabel = "DURATION", converter = DurationOption.class,
      description = "Take events from the audit log so long after they were, such as 365d; a checkpoint signed with --audit-key stands for them "
          + "from then on, and audit verify goes on from there (default: never).")
  private Duration retainAudit;

  @Option(names = "--archive", paramLabel = "FOLDER",
      description = "Before anything is removed for one of the options above or for what a queue says, it is written to this folder, as compressed "
          + "JSON lines. What cannot be written stays (default: nothing is written).")
  private Path archive;

  @Option(names = "--no-archive",
      description = "Remove without an archive, though a server of this database has had --archive. Without either option a server of such a "
          + "database removes nothing, and warns.")
  private boolean noArchive;

  @Option(names = "--compress",
      description = "Store attestations and the audit log compressed from now on. Servers before 1.7.0 cannot read that: give it once none runs "
          + "on this database, and none will again (default: store them as they are).")
  private boolean compress;

  @Option(names = "--webhook-host", paramLabel = "HOST", split = ",",
      description = "Webhooks may be sent to these hosts, such as ci.example or *.ci.example, over https and to public addresses "
          + "(default: none are sent).")
  private List<String> webhookHosts = List.of();

  @Option(names = "--webhook-network", paramLabel = "CIDR", split = ",",
      description = "Hosts of --webhook-host are called in these networks too, private ones such as 10.1.0.0/16, and there over http as well "
          + "(default: none).")
  private List<String> webhookNetworks = List.of();

  @Option(names = "--drain", paramLabel = "DURATION", converter = DurationOption.class,
      description = "After SIGTERM go on answering for so long while /readyz says 503, so that a load balancer sends calls elsewhere before "
          + "connections are closed, such as 10s (default: stop at once).")
  private Duration drain;

  @Option(names = "--stop-with-pid", paramLabel = "PID", defaultValue = "${env:AGWP_STOP_WITH_PID}",
      description = "Stop as at SIGTERM, some seconds after that process is gone, such as the tests that started this server "
          + "(default: AGWP_STOP_WITH_PID, else none).")
  private Integer stopWithPid;

  @Mixin
  private TelemetryOptions telemetry;

  @Spec
  private CommandSpec command;

  private final Wiring wiring;

  public ServeCommand(Wiring wiring) {
    this.wiring = wiring;
  }

  @Override
  public Integer call() throws InterruptedException {
    checkOptions();
    Destinations webhooks = webhooks();
    AuditOptions audit = new AuditOptions(
        auditKey == null ? null : TextFile.read(command, "--audit-key", auditKey, CheckpointKey::ofPrivate), auditCheckpoints,
        auditOtherKeys.stream().map(file -> TextFile.read(command, "--audit-other-key", file, CheckpointKey::ofPublic)).toList());
    useOneLog();
    telemetry.setUpLog();
    Optional<ProcessHandle> followed = Optional.ofNullable(stopWithPid).flatMap(ProcessEnd::other);
    RunningServer server;
    URI probes;
    try {
      server = wiring.start(new ServerOptions(host, port, db.url(), requireFencing, access(), load.connections(), load.calls(), tls(), audit,
          new Retention(retainSucceeded, retainDead, retainCancelled, retainAttestations, retainLeases, retainIntegrations, retainAudit, archive,
              noArchive),
          webhooks, compress, telemetry.otlpEndpoint(command.commandLine()), origins()));
      probes = healthPort == null ? null : server.serveProbes(healthPort);
    } catch (CannotOpenDatabase | BadAccessOptions | IOException refused) {
      telemetry.tellLast(command.commandLine(), "Could not start: " + refused.getMessage());
      return COULD_NOT_START;
    } catch (ConfigurationException refused) {
      // Of a number that is out of its range only the cause tells.
      String why = (refused.getCause() instanceof IllegalArgumentException range && refused.getMessage().startsWith("Unexpected") ? range : refused)
          .getMessage();
      telemetry.tellLast(command.commandLine(), "Could not start: a variable OTEL_* cannot be used: " + why);
      return COULD_NOT_START;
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
    startup.info("Database: {}", DatabaseKind.describe(db.url()));
    startup.info("Dashboard: {}", server.uri().resolve("/ui"));
    followed.ifPresent(ProcessEnd::follows);
    stopped.await();
    return 0;
  }

  /** Jersey and Grizzly log with java.util.logging; one log in one form. */
  public static void useOneLog() {
    SLF4JBridgeHandler.removeHandlersForRootLogger();
    SLF4JBridgeHandler.install();
  }

  /** Nothing but its time ends it: the server stops after it. */
  private void drain(RunningServer server, CountDownLatch stopped) {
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
      throw new ParameterException(command.commandLine(), "--stop-with-pid must be the id of a process, 1 or more, got " + stopWithPid);
    }
    if (auditCheckpoints != null && auditKey == null) {
      throw new ParameterException(command.commandLine(), "--audit-checkpoints needs --audit-key: a checkpoint is worth its signature");
    }
    if (retainAudit != null && auditKey == null) {
      throw new ParameterException(command.commandLine(), "--retain-audit needs --audit-key, which signs for what is taken from the log");
    }
    if (archive != null && archive.toString().isEmpty()) {
      throw new ParameterException(command.commandLine(), "--archive must name a folder, got nothing");
    }
    if (archive != null && noArchive) {
      throw new ParameterException(command.commandLine(), "--archive and --no-archive contradict each other: give one of them");
    }
    if ((tlsCert == null) != (tlsKey == null) || tlsClientCa != null && tlsCert == null) {
      throw new ParameterException(command.commandLine(), "--tls-cert and --tls-key go together, and --tls-client-ca needs both");
    }
    load.check();
    checkRate("--rate-limit", rateLimit);
    checkRate("--bad-credentials-max", badCredentialsMax);
    if (!isLoopback() && !behindProxy && tlsCert == null) {
      throw new ParameterException(command.commandLine(),
          "--host " + host + " is not a loopback address, and without TLS everybody on the way could read and use the credentials of "
              + "callers. Give --tls-cert and --tls-key; or let a proxy that speaks TLS stand before this server, and say "
              + "--insecure-behind-proxy when the way from the proxy to here is your own. "
              + "Make tokens for callers with `agwp-server token create`.");
    }
    if (allowAnonymous && isExposed()) {
      throw new ParameterException(command.commandLine(),
          "--allow-anonymous is for a loopback address: from elsewhere it would let in everybody");
    }
    JwtOptions.check(command.commandLine(), issuers);
  }

  private Destinations webhooks() {
    if (webhookHosts.isEmpty() ? !webhookNetworks.isEmpty() : !webhookHosts.stream().allMatch(each -> each.matches("[\\w.*-]+|\\[[\\w:]+]"))) {
      throw new ParameterException(command.commandLine(), "--webhook-host must name hosts, such as ci.example, without a scheme, a port or a path");
    }
    try {
      return new Destinations(new NamePatterns(webhookHosts.stream().map(each -> each.toLowerCase(Locale.ROOT)).toList()),
          webhookNetworks.stream().map(Network::parse).toList());
    } catch (IllegalArgumentException noNetwork) {
      throw new ParameterException(command.commandLine(), "--webhook-network " + noNetwork.getMessage());
    }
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
