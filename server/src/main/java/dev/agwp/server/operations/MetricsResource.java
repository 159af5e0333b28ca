package dev.agwp.server.operations;

import dev.agwp.server.allowance.Deadline;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

/** /metrics in the Prometheus text format. What the server knows by itself is answered in time, whatever the database does. */
@Path("metrics")
public final class MetricsResource {
  private static final String PROMETHEUS_TEXT = "text/plain; version=0.0.4; charset=utf-8";
  private static final Pattern SECONDS = Pattern.compile("\\d+(\\.\\d+)?");
  /** The rest is for the answer to be written and to arrive. */
  private static final double SHARE_OF_THE_DATABASE = 0.8;
  /** So many scrapes wait for a database that is slow. Each holds one of the threads that are left to holders. */
  private static final int PATIENT_MAX = 4;
  private static final long SLOW_MS = 1_000;

  private final PrometheusMeterRegistry metrics;
  private final StoredSeries stored;
  private final AtomicInteger scraping = new AtomicInteger();

  public MetricsResource(PrometheusMeterRegistry metrics, StoredSeries stored) {
    this.metrics = metrics;
    this.stored = stored;
  }

  /** @param timeoutSeconds after which Prometheus gives up, as it tells; null of other scrapers */
  @GET
  @Produces(PROMETHEUS_TEXT)
  public byte[] scrape(@HeaderParam("X-Prometheus-Scrape-Timeout-Seconds") String timeoutSeconds) {
    long waitMs = (long) (SHARE_OF_THE_DATABASE * Deadline.leftMs(timeoutMs(timeoutSeconds)));
    try {
      long patienceMs = scraping.incrementAndGet() <= PATIENT_MAX ? Long.MAX_VALUE : SLOW_MS;
      CompletableFuture<String> ofDatabase = stored.read(patienceMs).completeOnTimeout("", waitMs, TimeUnit.MILLISECONDS);
      return (metrics.scrape() + ofDatabase.join()).getBytes(StandardCharsets.UTF_8);
    } finally {
      scraping.decrementAndGet();
    }
  }

  private static long timeoutMs(String seconds) {
    long ms = seconds != null && SECONDS.matcher(seconds).matches() ? (long) (Double.parseDouble(seconds) * TimeUnit.SECONDS.toMillis(1)) : 0;
    return ms > 0 ? ms : Long.MAX_VALUE;
  }
}
