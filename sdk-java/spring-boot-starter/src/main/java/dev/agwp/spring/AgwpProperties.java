package dev.agwp.spring;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.convert.DurationUnit;

/**
 * The {@code agwp.*} properties. A duration without a unit is in seconds.
 *
 * @param server URL of the AGWP server. Required unless the application defines an AgwpClient bean.
 * @param token Bearer token.
 * @param allowInsecureToken Whether the token may be sent to another host over plain HTTP.
 * @param caFile PEM file of the CAs to trust instead of the JVM's trust store.
 * @param connectTimeout Timeout for opening a connection.
 * @param requestTimeout Timeout for each try of a request.
 * @param triesMax Maximum number of tries of an idempotent request.
 * @param idempotentEnqueue Whether to give each job a request ID, so that enqueueing is retried safely.
 * @param worker Options of the worker.
 */
@ConfigurationProperties("agwp")
public record AgwpProperties(
    @Nullable URI server,
    @Nullable String token,
    boolean allowInsecureToken,
    @Nullable Path caFile,
    @DefaultValue("10s") @DurationUnit(ChronoUnit.SECONDS) Duration connectTimeout,
    @DefaultValue("30s") @DurationUnit(ChronoUnit.SECONDS) Duration requestTimeout,
    @DefaultValue("5") int triesMax,
    @DefaultValue("true") boolean idempotentEnqueue,
    @DefaultValue WorkerProperties worker) {

  /**
   * The {@code agwp.worker.*} properties.
   *
   * @param enabled Whether to run a worker if the application has handlers.
   * @param label Name of this worker, which must differ between instances. Defaults to the application's name and a random suffix.
   * @param queues Queues to claim from. Defaults to every queue that has a handler.
   * @param concurrency Number of jobs that run concurrently.
   * @param adaptiveBatching Whether to claim jobs ahead and report them in batches while the handlers are quick.
   * @param lease How long a claim lasts without a heartbeat, in whole seconds.
   * @param grace How long running handlers may continue at shutdown before they are interrupted.
   * @param cleanupTimeout How long shutdown waits for interrupted handlers before it abandons them, which is an error. Unlimited by default.
   * @param exitOnFailure Whether the JVM exits with status 1 after a fatal error of the worker, such as a rejected token. Defaults to true,
   *     except in a web application or a test.
   */
  public record WorkerProperties(
      @DefaultValue("true") boolean enabled,
      @Nullable String label,
      @DefaultValue List<String> queues,
      @DefaultValue("1") int concurrency,
      @DefaultValue("true") boolean adaptiveBatching,
      @DefaultValue("60s") @DurationUnit(ChronoUnit.SECONDS) Duration lease,
      @DefaultValue("10s") @DurationUnit(ChronoUnit.SECONDS) Duration grace,
      @DurationUnit(ChronoUnit.SECONDS) @Nullable Duration cleanupTimeout,
      @Nullable Boolean exitOnFailure) {}
}
