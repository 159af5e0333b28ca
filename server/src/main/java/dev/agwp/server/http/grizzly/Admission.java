package dev.agwp.server.http.grizzly;

import static dev.agwp.server.problem.ErrorCode.NOT_FOUND;
import static dev.agwp.server.problem.ErrorCode.UNAVAILABLE;

import dev.agwp.server.background.Background;
import dev.agwp.server.http.Call;
import dev.agwp.server.http.CallLimits;
import dev.agwp.server.http.RequestClassifier;
import dev.agwp.server.http.RequestClassifier.Kind;
import dev.agwp.server.http.RequestQueue;
import dev.agwp.server.problem.ApiException;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.annotation.Nullable;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import org.glassfish.grizzly.Transport;
import org.glassfish.grizzly.http.server.Request;
import org.glassfish.grizzly.http.server.RequestExecutorProvider;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Queues each request for a worker thread, or rejects it. Lease holders come first, so that nobody loses a lease because others ask for work. */
final class Admission implements RequestExecutorProvider {
  @SuppressWarnings("StaticAssignmentOfThrowable") // ApiException has no stack trace, and FrontHandler compares this instance.
  static final ApiException OVERLOADED = new ApiException(UNAVAILABLE, "this server is overloaded; nothing was done, send it again");
  /** The name of the transport that serves only health checks. */
  static final String HEALTH_TRANSPORT = "agwp-probes";
  /** Enough requests to share a transaction. Long polls occupy no thread. */
  static final int ORDINARY_THREADS = 32 + 8 * Runtime.getRuntime().availableProcessors();
  /** The additional threads are reserved for priority requests, however long the ordinary ones take. */
  static final int THREADS = ORDINARY_THREADS + 8;

  private static final Logger LOG = LoggerFactory.getLogger(Admission.class);
  private static final int HEALTH_THREADS = 2;
  /** Scrapes have priority, or nobody would see an overload. More of them would occupy the holders' threads. */
  private static final int MAX_PRIORITY_SCRAPES = 4;

  private final ExecutorService health = Background.started(HEALTH_THREADS, "agwp-health");
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(Background.threads("agwp-admission"));
  private final Semaphore scrapes = new Semaphore(MAX_PRIORITY_SCRAPES);
  private final RequestClassifier classifier;
  private final RequestQueue<Task> queue;
  private final Counter rejected;
  private int activeThreads;
  private int activeOrdinary;

  private record Task(Request request, Runnable work, boolean hasPriority, boolean isPriorityScrape) {}

  Admission(CallLimits limits, RequestClassifier classifier, MeterRegistry metrics) {
    this.classifier = classifier;
    queue = new RequestQueue<>(limits, System.nanoTime());
    rejected = Counter.builder("agwp.requests.refused").description("Requests that were rejected because of overload").register(metrics);
    Gauge.builder("agwp.requests.waiting", this::waiting).description("Requests that are waiting for a thread").register(metrics);
    Background.every(RequestQueue.CHECK_INTERVAL_MS, timer, this::rejectExpired);
  }

  /** Returns null for a rejected request. Grizzly then responds on the I/O thread, which is cheaper than a handover. */
  @Nullable
  @Override
  public Executor getExecutor(Request request) {
    long now = System.nanoTime();
    request.setAttribute(Call.STARTED_NANOS, now);
    Kind kind = classifier.classify(request.getRequest().getRequestURIRef().getOriginalRequestURIBC().toString());
    if (kind == Kind.HEALTH_CHECK) {
      return health;
    }
    Transport transport = request.getContext().getConnection().getTransport();
    if (HEALTH_TRANSPORT.equals(transport.getName())) {
      request.getRequest().setAttribute(WholeRequests.REFUSAL,
          new ApiException(NOT_FOUND, "this port serves only /healthz and /readyz; the API is on --port"));
      return null;
    }
    boolean isPriorityScrape = kind == Kind.METRICS && scrapes.tryAcquire();
    boolean hasPriority = kind == Kind.HOLDER_CALL || isPriorityScrape;
    boolean mayUseConnection = hasPriority || !OpenConnection.of(request.getRequest().getConnection()).isSpare();
    if (!mayUseConnection || !admits(hasPriority)) {
      scrapes.release(isPriorityScrape ? 1 : 0);
      reject(request);
      return null;
    }
    return work -> {
      if (enqueue(new Task(request, work, hasPriority, isPriorityScrape), now)) {
        transport.getWorkerThreadPool().execute(this::drain);
      }
    };
  }

  private synchronized boolean admits(boolean hasPriority) {
    return queue.admits(hasPriority, System.nanoTime());
  }

  /** Returns whether another thread must start to drain the queue. */
  private synchronized boolean enqueue(Task task, long arrivedNanos) {
    queue.add(task, task.hasPriority(), arrivedNanos);
    boolean needsThread = activeThreads < THREADS && (task.hasPriority() || activeOrdinary < ORDINARY_THREADS);
    activeThreads += needsThread ? 1 : 0;
    return needsThread;
  }

  private void drain() {
    for (Task task = next(null); task != null; task = next(task)) {
      run(task);
    }
  }

  /** Returns null if this thread has nothing more to do. */
  @Nullable
  private synchronized Task next(@Nullable Task finished) {
    activeOrdinary -= finished == null || finished.hasPriority() ? 0 : 1;
    Task next = queue.poll(activeOrdinary >= ORDINARY_THREADS);
    if (next == null) {
      activeThreads--;
    } else if (!next.hasPriority()) {
      activeOrdinary++;
    }
    return next;
  }

  private void run(Task task) {
    try {
      task.work().run();
    } catch (RuntimeException | Error failed) {
      // The thread must continue, because it is counted as draining the queue.
      LOG.error("a request failed outside its handler", failed);
    }
    if (task.isPriorityScrape()) {
      scrapes.release();
    }
  }

  private synchronized int waiting() {
    return queue.size();
  }

  /** Runs on a timer, because all worker threads may be waiting for the database. */
  private void rejectExpired() {
    List<Task> expired;
    synchronized (this) {
      expired = queue.removeExpired(System.nanoTime());
    }
    for (Task task : expired) {
      reject(task.request());
      run(task);
    }
  }

  /** Makes {@link FrontHandler} respond with an error. A request that was rejected earlier keeps that error, because its body is unread. */
  private void reject(Request request) {
    rejected.increment();
    if (request.getRequest().getAttribute(WholeRequests.REFUSAL) == null) {
      request.getRequest().setAttribute(WholeRequests.REFUSAL, OVERLOADED);
    }
  }

  void close() {
    health.shutdown();
    timer.shutdownNow();
  }
}
