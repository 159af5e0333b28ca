package dev.agwp.server.http;

import static dev.agwp.server.problem.ErrorCode.UNAVAILABLE;

import dev.agwp.server.http.connection.WholeRequests;
import dev.agwp.server.problem.ApiException;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Comparator;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.glassfish.grizzly.http.server.Request;
import org.glassfish.grizzly.http.server.RequestExecutorProvider;

/**
 * Which request is worked on next, and which is refused since there are too many (ADR-0037). What holders say of their claims and leases goes
 * before all else: nobody loses one because others ask for work.
 */
final class Admission implements RequestExecutorProvider {
  static final ApiException TOO_MANY =
      new ApiException(UNAVAILABLE, "more calls come than this server can answer; nothing was done, send it again");

  /** What a supervisor asks, which is answered though all workers are busy. */
  private static final Set<String> HEALTH = Set.of("/healthz", "/readyz");
  private static final int HEALTH_THREADS = 2;
  private static final Set<String> OF_HOLDERS = Set.of("heartbeat", "complete", "fail", "release", "renew");
  /** A crowd that comes at once is served; one that does not end is not. */
  private static final long CROWD_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final long WAIT_IN_A_CROWD_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final ExecutorService health = Executors.newFixedThreadPool(HEALTH_THREADS, task -> {
    Thread thread = new Thread(task, "agwp-health");
    thread.setDaemon(true);
    return thread;
  });
  private final int waitingMax;
  private final Counter refused;
  private final AtomicInteger waiting = new AtomicInteger();
  private final AtomicLong came = new AtomicLong();
  /** When the last one began that left nobody waiting. */
  private volatile long noneWaitedNanos = System.nanoTime();

  Admission(int waitingMax, MeterRegistry metrics) {
    this.waitingMax = waitingMax;
    Gauge.builder("agwp.requests.waiting", waiting, AtomicInteger::get)
        .description("Requests that wait for a thread to work on them")
        .register(metrics);
    refused = Counter.builder("agwp.requests.refused")
        .description("Requests that were refused because too many came")
        .register(metrics);
  }

  /** Those that wait, as their workers are to take them. Whatever is no request, as the end of the workers, comes last. */
  static BlockingQueue<Runnable> queue() {
    return new PriorityBlockingQueue<>(1, Comparator
        .<Runnable>comparingInt(each -> each instanceof Turn turn ? turn.ofHolder ? 0 : 1 : 2)
        .thenComparingLong(each -> each instanceof Turn turn ? turn.number : 0));
  }

  @Override
  public Executor getExecutor(Request request) {
    request.setAttribute(Call.STARTED_NANOS, System.nanoTime());
    String uri = request.getRequest().getRequestURIRef().getOriginalRequestURIBC().toString();
    if (HEALTH.contains(uri)) {
      return health;
    }
    if (waiting.get() >= waitingMax) {
      refuse(request);
      // Answered by the thread that has read it, which takes less than to hand it over.
      return null;
    }
    boolean ofHolder = OF_HOLDERS.contains(uri.substring(uri.lastIndexOf('/') + 1));
    Executor workers = request.getContext().getConnection().getTransport().getWorkerThreadPool();
    return work -> {
      waiting.incrementAndGet();
      workers.execute(new Turn(work, request, ofHolder, came.incrementAndGet()));
    };
  }

  private void refuse(Request request) {
    refused.increment();
    request.getRequest().setAttribute(WholeRequests.REFUSAL, TOO_MANY);
  }

  void close() {
    health.shutdown();
  }

  /** A request that waits to be worked on. */
  private final class Turn implements Runnable {
    private final Runnable work;
    private final Request request;
    private final boolean ofHolder;
    private final long number;

    private Turn(Runnable work, Request request, boolean ofHolder, long number) {
      this.work = work;
      this.request = request;
      this.ofHolder = ofHolder;
      this.number = number;
    }

    @Override
    public void run() {
      long now = System.nanoTime();
      if (waiting.decrementAndGet() == 0) {
        noneWaitedNanos = now;
      }
      boolean late = now - (long) request.getAttribute(Call.STARTED_NANOS) > WAIT_IN_A_CROWD_NANOS;
      if (late && !ofHolder && now - noneWaitedNanos > CROWD_NANOS) {
        refuse(request);
      }
      work.run();
    }
  }
}
