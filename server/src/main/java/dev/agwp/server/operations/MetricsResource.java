package dev.agwp.server.operations;

import dev.agwp.server.request.RequestContext;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** /metrics in the Prometheus text format. What the server knows by itself is answered in time, whatever the database does. */
@Path("metrics")
public final class MetricsResource {
  private static final String PROMETHEUS_TEXT = "text/plain; version=0.0.4; charset=utf-8";
  private static final Pattern SECONDS = Pattern.compile("\\d+(\\.\\d+)?");
  /** The rest is for the answer to be written and to arrive. */
  private static final double SHARE_OF_THE_DATABASE = 0.8;

  private final PrometheusMeterRegistry metrics;
  private final StoredSeries stored;

  public MetricsResource(PrometheusMeterRegistry metrics, StoredSeries stored) {
    this.metrics = metrics;
    this.stored = stored;
  }

  /** @param timeoutSeconds after which Prometheus gives up, as it tells; null of other scrapers */
  @GET
  @Produces(PROMETHEUS_TEXT)
  public byte[] scrape(@Context RequestContext context, @HeaderParam("X-Prometheus-Scrape-Timeout-Seconds") String timeoutSeconds) {
    long waitMs = (long) (SHARE_OF_THE_DATABASE * context.deadline().remainingMs(timeoutMs(timeoutSeconds)));
    CompletableFuture<String> ofDatabase = stored.read().completeOnTimeout("", waitMs, TimeUnit.MILLISECONDS);
    return (metrics.scrape() + ofDatabase.join()).getBytes(StandardCharsets.UTF_8);
  }

  private static long timeoutMs(String seconds) {
    long ms = seconds != null && SECONDS.matcher(seconds).matches() ? (long) (Double.parseDouble(seconds) * TimeUnit.SECONDS.toMillis(1)) : 0;
    return ms > 0 ? ms : Long.MAX_VALUE;
  }
}
