package dev.agwp.spring;

import dev.agwp.sdk.AbandonedHandlerException;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.JobRouter;
import dev.agwp.sdk.Worker;
import dev.agwp.sdk.WorkerListener;
import dev.agwp.spring.AgwpProperties.WorkerProperties;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/** Runs the worker. In the default phase it starts last and stops first, before Spring destroys any bean that a handler uses. */
final class WorkerLifecycle implements SmartLifecycle {
  private static final Logger LOG = LoggerFactory.getLogger(WorkerLifecycle.class);

  private final AgwpClient client;
  private final JobRouter router;
  private final WorkerListener listener;
  private final WorkerProperties properties;
  private final String label;
  private final boolean exitOnFailure;
  private volatile @Nullable Worker worker;
  private volatile @Nullable Throwable failure;

  WorkerLifecycle(AgwpClient client, JobRouter router, WorkerListener listener, WorkerProperties properties, String applicationName,
      boolean exitOnFailure) {
    this.client = client;
    this.router = router;
    this.listener = listener;
    this.properties = properties;
    this.exitOnFailure = exitOnFailure;
    label = properties.label() != null
        ? properties.label()
        : "%.100s-%.8s".formatted(applicationName.replaceAll("[^A-Za-z0-9._:/@-]", "-"), UUID.randomUUID());
  }

  @Override
  public void start() {
    List<String> queues = queues();
    if (queues.isEmpty()) {
      return;
    }
    Worker.Builder builder = Worker.builder(client, label, queues).concurrency(properties.concurrency())
        .leaseSeconds(Math.toIntExact(properties.lease().toSeconds())).grace(properties.grace()).listener(listener);
    if (properties.cleanupTimeout() != null) {
      builder.cleanupTimeout(properties.cleanupTimeout());
    }
    if (!properties.adaptiveBatching()) {
      builder.prefetch(0).maxPendingReports(0);
    }
    Worker started = builder.handler(router);
    failure = null;
    worker = started;
    Thread thread = new Thread(started::run, "agwp-worker");
    // Keeps an application without a web server alive.
    thread.setDaemon(false);
    thread.setUncaughtExceptionHandler((ignored, error) -> onFailure(started, error));
    thread.start();
    LOG.info("AGWP worker {} started on the queues {}", label, queues);
  }

  private List<String> queues() {
    for (String queue : properties.queues()) {
      if (!router.queues().contains(queue)) {
        throw new IllegalStateException("agwp.worker.queues lists " + queue + ", which has no handler; the handlers' queues are " + router.queues());
      }
    }
    return properties.queues().isEmpty() ? router.queues() : properties.queues();
  }

  /** The worker has already logged the error. */
  private void onFailure(Worker failed, Throwable error) {
    boolean stopping = !failed.equals(worker);
    if (stopping && !(error instanceof AbandonedHandlerException)) {
      return;
    }
    failure = error;
    if (exitOnFailure) {
      // Spring Boot's shutdown hook closes the context, which drains the running handlers.
      System.exit(1);
    }
  }

  /** Blocks until the worker has drained. An asynchronous stop would be cut short by {@code spring.lifecycle.timeout-per-shutdown-phase}. */
  @Override
  public void stop() {
    Worker stopping = worker;
    worker = null;
    if (stopping != null) {
      stopping.close();
    }
  }

  /** Stays true after a failure, because Spring must still call {@link #stop} to drain the handlers. */
  @Override
  public boolean isRunning() {
    return worker != null;
  }

  /** The error that stopped the worker, if any. */
  @Nullable
  Throwable failure() {
    return failure;
  }
}
