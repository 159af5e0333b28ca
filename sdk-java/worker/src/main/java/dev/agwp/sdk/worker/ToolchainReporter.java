package dev.agwp.sdk.worker;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.AgwpException;
import dev.agwp.sdk.model.ReportToolchainRequest;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Keeps the server informed of the worker's toolchain fingerprint, so that gates reuse only results from the same tools. */
final class ToolchainReporter implements AutoCloseable {
  private static final Duration SCAN_INTERVAL = Duration.ofSeconds(2);
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration RETRY_IF_UNSUPPORTED = Duration.ofSeconds(30);
  private static final int REPORTS_PER_TTL = 3;
  /** The statuses with which a server rejects an operation that it does not have. */
  private static final Set<Integer> UNSUPPORTED = Set.of(404, 405, 501);

  private final AgwpClient client;
  private final List<String> queues;
  private final String label;
  private final Supplier<String> fingerprint;
  private final Consumer<String> warnings;
  private final Thread thread = new Thread(this::repeat, "ag-worker-toolchain");
  private String reported = "";
  private long dueNanos;
  private boolean warned;

  ToolchainReporter(AgwpClient client, List<String> queues, String label, Supplier<String> fingerprint, Consumer<String> warnings) {
    this.client = client.withTriesMax(1).withRequestTimeout(REQUEST_TIMEOUT);
    this.queues = queues;
    this.label = label;
    this.fingerprint = fingerprint;
    this.warnings = warnings;
  }

  /** Sends the first report before it returns, so that a gate that starts next finds the report. */
  void start() {
    reportIfDue();
    thread.setDaemon(true);
    thread.start();
  }

  private void repeat() {
    try {
      while (true) {
        Thread.sleep(SCAN_INTERVAL.toMillis());
        reportIfDue();
      }
    } catch (InterruptedException closed) {
      // The worker claims no more checks.
    }
  }

  private void reportIfDue() {
    String current = fingerprint.get();
    if (current.equals(reported) && System.nanoTime() - dueNanos < 0) {
      return;
    }
    Duration delay;
    try {
      int ttlSeconds = client.reportToolchain(new ReportToolchainRequest().queues(queues).worker(label).toolchain(current)).getTtlSeconds();
      delay = Duration.ofSeconds(ttlSeconds).dividedBy(REPORTS_PER_TTL);
    } catch (AgwpException failed) {
      if (!UNSUPPORTED.contains(failed.status())) {
        // The worker's claims fail in the same way, and report the cause. The next scan retries.
        return;
      }
      if (!warned) {
        warnings.accept("the server does not record toolchains, so gates cannot detect that this worker's tools have changed. Upgrade the server.");
        warned = true;
      }
      delay = RETRY_IF_UNSUPPORTED;
    }
    reported = current;
    dueNanos = System.nanoTime() + delay.toNanos();
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
