package dev.agwp.server;

import dev.agwp.server.access.AccessOptions;
import dev.agwp.server.http.CallLimits;
import dev.agwp.server.http.TlsFiles;
import dev.agwp.server.http.grizzly.AllowedOrigins;
import dev.agwp.server.http.grizzly.Limits;
import dev.agwp.server.job.artifact.ArtifactLimits;
import dev.agwp.server.retention.Retention;
import dev.agwp.server.storage.PoolSize;
import dev.agwp.server.webhook.Destinations;
import java.net.URI;

/**
 * What a server is started with.
 *
 * @param host the address to listen on
 * @param port 0..65535; 0 takes a free one
 * @param db {@code jdbc:sqlite:FILE}, {@code postgres://...} or {@code jdbc:postgresql://...}
 * @param requireFencing whether calls of holders must carry a fencing token, whatever their queue says
 * @param access who is let in
 * @param limits what one client may use up
 * @param calls how long a call may take, and how many may wait to be worked on
 * @param tls null to speak plain HTTP
 * @param audit what is done with checkpoints of the audit log
 * @param retention how long ended jobs are kept
 * @param webhooks where they may be sent
 * @param compress whether attestations and sealed events are stored compressed
 * @param otlpEndpoint where traces and metrics are sent; null for nowhere
 * @param origins whose pages may call it
 * @param jobLogBytesMax how much of each attempt's log is kept
 * @param dbPoolSize the maximum number of connections to PostgreSQL
 * @param artifacts what each attempt may upload
 */
public record ServerOptions(
    String host, int port, String db, boolean requireFencing, AccessOptions access, Limits limits, CallLimits calls,
    TlsFiles.Options tls, AuditOptions audit, Retention retention, Destinations webhooks, boolean compress, URI otlpEndpoint,
    AllowedOrigins origins, long jobLogBytesMax, int dbPoolSize, ArtifactLimits artifacts) {
  public static final int JOB_LOG_MIB_DEFAULT = 10;
  public static final long MIB = 1024 * 1024;

  /** Creates options with the default pool size and limits for job logs and artifacts. */
  public ServerOptions(String host, int port, String db, boolean requireFencing, AccessOptions access, Limits limits, CallLimits calls,
      TlsFiles.Options tls, AuditOptions audit, Retention retention, Destinations webhooks, boolean compress, URI otlpEndpoint,
      AllowedOrigins origins) {
    this(host, port, db, requireFencing, access, limits, calls, tls, audit, retention, webhooks, compress, otlpEndpoint, origins,
        JOB_LOG_MIB_DEFAULT * MIB, PoolSize.DEFAULT, ArtifactLimits.DEFAULT);
  }

  /** Returns the options of a server that a command starts for itself, on a free port of the loopback address. */
  public static ServerOptions forCommand(String db, boolean requireFencing, Retention retention) {
    return new ServerOptions("127.0.0.1", 0, db, requireFencing, AccessOptions.DEFAULTS,
        Limits.of(Limits.CONNECTIONS_MAX_DEFAULT, Limits.CONNECTIONS_MAX_DEFAULT), CallLimits.DEFAULT, null, AuditOptions.NONE, retention,
        Destinations.NONE, false, null, AllowedOrigins.NONE);
  }
}
