package dev.agwp.spring;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.AgwpException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

/** Reports DOWN if the worker has stopped with an error, or if the server is unreachable or rejects the token. */
final class AgwpHealthIndicator extends AbstractHealthIndicator {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final AgwpClient client;
  private final @Nullable WorkerLifecycle worker;

  AgwpHealthIndicator(AgwpClient client, @Nullable WorkerLifecycle worker) {
    super("AGWP health check failed");
    this.client = client;
    this.worker = worker;
  }

  @Override
  protected void doHealthCheck(Health.Builder health) {
    health.up();
    Throwable failure = worker == null ? null : worker.failure();
    if (failure != null) {
      health.down().withDetail("worker", "failed: " + failure.getMessage());
    } else if (worker != null && worker.isRunning()) {
      health.withDetail("worker", "running");
    }
    String problem = serverProblem();
    if (problem == null) {
      health.withDetail("server", "reachable");
    } else {
      health.down().withDetail("server", "failed: " + problem);
    }
  }

  /** Avoids {@code /readyz}, where the probes of many applications would delay the server's own. */
  private @Nullable String serverProblem() {
    try {
      client.withTriesMax(1).withRequestTimeout(TIMEOUT).getPermissions();
      return null;
    } catch (AgwpException error) {
      // The operation needs the read scope, which producers and workers need not have.
      return "permission_denied".equals(error.code()) ? null : String.valueOf(error.getMessage());
    }
  }
}
