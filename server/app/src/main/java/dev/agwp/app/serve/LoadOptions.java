package dev.agwp.app.serve;

import dev.agwp.sdk.worker.DurationOption;
import dev.agwp.server.ServerOptions;
import dev.agwp.server.http.CallLimits;
import dev.agwp.server.http.grizzly.Limits;
import dev.agwp.server.job.artifact.ArtifactLimits;
import dev.agwp.server.storage.PoolSize;
import java.time.Duration;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options of {@code serve} that say how much it takes on. */
final class LoadOptions {
  private static final int CONNECTIONS_MAX_MAX = 1_000_000;
  private static final int JOB_LOG_MIB_MAX = 256;
  /** Retention deletes all artifacts of a job in one transaction. */
  private static final int ARTIFACTS_MIB_MAX = 4_096;
  private static final int ARTIFACT_FILES_MAX = 10_000;
  /** A plain-text response holds a whole log in memory, several times over. */
  private static final int HEAP_PER_JOB_LOG = 8;
  private static final Duration CALL_TIMEOUT_MAX = Duration.ofMinutes(5);

  @Option(names = "--connections-max", paramLabel = "N", defaultValue = "" + Limits.CONNECTIONS_MAX_DEFAULT,
      description = "Maximum number of open connections, 1..1000000 (default: ${DEFAULT-VALUE}). Another 256 connections get one response each: 503, "
          + "except for health checks and calls on a held claim or lease.")
  private int connectionsMax;

  @Option(names = "--connections-per-address-max", paramLabel = "N",
      description = "Maximum number of open connections from one address. Further connections are closed immediately (default: same as "
          + "--connections-max).")
  private Integer connectionsPerAddressMax;

  @Option(names = "--db-pool-size", paramLabel = "N", defaultValue = "" + PoolSize.DEFAULT,
      description = "Maximum number of connections to PostgreSQL, including those for readiness checks and notifications, 5..1000 (default: "
          + "${DEFAULT-VALUE}). Has no effect on SQLite.")
  private int dbPoolSize;

  @Option(names = "--call-timeout", paramLabel = "DURATION", converter = DurationOption.class, defaultValue = "10s",
      description = "Return 503 unavailable for a request that takes longer than this, not counting its wait_seconds, 1s..5m (default: "
          + "${DEFAULT-VALUE}).")
  private Duration callTimeout;

  @Option(names = "--shed-early",
      description = "Shed load with 503 unavailable as soon as a request has queued for 500 ms, so that clients can try another replica. Calls on a "
          + "held claim or lease are exempt (default: shed only after 5 s of such delays, so that bursts are served).")
  private boolean shedEarly;

  @Option(names = "--job-log-max-mib", paramLabel = "N", defaultValue = "" + ServerOptions.JOB_LOG_MIB_DEFAULT,
      description = "MiB of output to keep for each attempt of a job, 1..256 (default: ${DEFAULT-VALUE}). A longer log keeps its start and its end. "
          + "A value above the default requires a heap of 8 times that size.")
  private int jobLogMibMax;

  @Option(names = "--artifacts-max-mib", paramLabel = "N", defaultValue = "" + ArtifactLimits.DEFAULT_MIB,
      description = "MiB of artifacts that each attempt of a job may upload, 1..4096 (default: ${DEFAULT-VALUE}).")
  private int artifactsMaxMib;

  @Option(names = "--artifacts-max-files", paramLabel = "N", defaultValue = "" + ArtifactLimits.DEFAULT_FILES,
      description = "Number of artifacts that each attempt of a job may upload, 1..10000 (default: ${DEFAULT-VALUE}).")
  private int artifactsMaxFiles;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  void check() {
    if (callTimeout.compareTo(CALL_TIMEOUT_MAX) > 0) {
      throw new ParameterException(command.commandLine(), "--call-timeout must be 1s..5m, got " + callTimeout.toSeconds() + "s");
    }
    checkConnections("--connections-max", connectionsMax);
    checkConnections("--connections-per-address-max", connectionsPerAddressMax == null ? 1 : connectionsPerAddressMax);
    if (dbPoolSize < PoolSize.MIN || dbPoolSize > PoolSize.MAX) {
      throw new ParameterException(command.commandLine(), "--db-pool-size must be " + PoolSize.MIN + ".." + PoolSize.MAX + ", got " + dbPoolSize);
    }
    checkRange("--artifacts-max-mib", artifactsMaxMib, ARTIFACTS_MIB_MAX);
    checkRange("--artifacts-max-files", artifactsMaxFiles, ARTIFACT_FILES_MAX);
    if (jobLogMibMax < 1 || jobLogMibMax > JOB_LOG_MIB_MAX) {
      throw new ParameterException(command.commandLine(), "--job-log-max-mib must be 1.." + JOB_LOG_MIB_MAX + ", got " + jobLogMibMax);
    }
    if (jobLogMibMax > ServerOptions.JOB_LOG_MIB_DEFAULT && jobLogBytesMax() * HEAP_PER_JOB_LOG > Runtime.getRuntime().maxMemory()) {
      throw new ParameterException(command.commandLine(),
          "--job-log-max-mib " + jobLogMibMax + " requires more than " + jobLogMibMax * HEAP_PER_JOB_LOG + " MiB of heap; raise -Xmx in JAVA_OPTS");
    }
  }

  int dbPoolSize() {
    return dbPoolSize;
  }

  long jobLogBytesMax() {
    return jobLogMibMax * ServerOptions.MIB;
  }

  private void checkConnections(String option, int connections) {
    checkRange(option, connections, CONNECTIONS_MAX_MAX);
  }

  private void checkRange(String option, int value, int max) {
    if (value < 1 || value > max) {
      throw new ParameterException(command.commandLine(), option + " must be 1.." + max + ", got " + value);
    }
  }

  ArtifactLimits artifacts() {
    return ArtifactLimits.ofMib(artifactsMaxMib, artifactsMaxFiles);
  }

  Limits connections() {
    return Limits.of(connectionsMax, connectionsPerAddressMax == null ? connectionsMax : connectionsPerAddressMax);
  }

  CallLimits calls() {
    return shedEarly ? CallLimits.ofTime(callTimeout).withEarlyShedding() : CallLimits.ofTime(callTimeout);
  }
}
