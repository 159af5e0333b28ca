package dev.agwp.server.http;

import dev.agwp.server.http.message.RequestId;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import jakarta.annotation.Priority;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One debug line and one timing for each request; the log's word for a request is its X-Request-Id. */
@Priority(RequestLog.LAST)
final class RequestLog implements ContainerResponseFilter {
  /** Filters of answers run from the highest priority down: this one sees the status that another has set. */
  static final int LAST = 0;

  private static final Logger LOG = LoggerFactory.getLogger("agwp.requests");

  private static final Duration[] BUCKETS = IntStream.of(1, 2, 5, 10, 25, 50, 100, 250, 500, 1_000, 2_500, 10_000, 60_000)
      .mapToObj(Duration::ofMillis)
      .toArray(Duration[]::new);

  private final MeterRegistry metrics;
  private final Set<String> operationIds;
  private final Map<Answered, Timer> timers = new ConcurrentHashMap<>();

  RequestLog(MeterRegistry metrics, Set<String> operationIds) {
    this.metrics = metrics;
    this.operationIds = operationIds;
  }

  @Override
  public void filter(ContainerRequestContext request, ContainerResponseContext response) {
    Call call = new Call(request);
    long nanos = call.nanos();
    String operation = call.operation();
    if (operationIds.contains(operation)) {
      timers.computeIfAbsent(new Answered(operation, call.outcome()), this::timer).record(nanos, TimeUnit.NANOSECONDS);
    }
    if (LOG.isDebugEnabled()) {
      call.withIds(LOG.atDebug()).log("{} {} {} {} {} ms {}", RequestId.of(request), request.getMethod(), request.getUriInfo().getPath(false),
          response.getStatus(), TimeUnit.NANOSECONDS.toMillis(nanos), call.outcome());
    }
  }

  private record Answered(String operation, String outcome) {}

  private Timer timer(Answered answered) {
    return Timer.builder("agwp.operation")
        .description("Response time of an operation, including the time that a claim waits for a job")
        .tags("operation", answered.operation(), "outcome", answered.outcome())
        .serviceLevelObjectives(BUCKETS)
        .register(metrics);
  }
}
