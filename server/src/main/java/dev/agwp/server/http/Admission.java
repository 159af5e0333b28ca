package dev.agwp.server.http;

import static dev.agwp.server.problem.ErrorCode.NOT_FOUND;
import static dev.agwp.server.problem.ErrorCode.UNAVAILABLE;

import dev.agwp.server.http.connection.OpenConnection;
import dev.agwp.server.http.connection.WholeRequests;
import dev.agwp.server.http.entrance.Crowd;
import dev.agwp.server.http.entrance.Rest;
import dev.agwp.server.http.entrance.Seen;
import dev.agwp.server.http.entrance.Workers;
import dev.agwp.server.problem.ApiException;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.glassfish.grizzly.Transport;
import org.glassfish.grizzly.http.server.Request;
import org.glassfish.grizzly.http.server.RequestExecutorProvider;

/**
 * Which request is worked on next, and which is refused since there are too many (ADR-0037, ADR-0058). What holders say of their claims and leases
 * has a queue of its own, and goes before all else: nobody loses one because others ask for work.
 */
final class Admission implements RequestExecutorProvider, Workers {
  static final ApiException TOO_MANY =
      new ApiException(UNAVAILABLE, "more calls come than this server can answer; nothing was done, send it again");
  /** The name of the transport on which nothing but probes are served. */
  static final String PROBE_PORT = "agwp-probes";

  private static final ApiException NO_PROBE = new ApiException(NOT_FOUND, "this port has /healthz and /readyz alone; call the one of --port");
  private static final int HEALTH_THREADS = 2;

  private final ExecutorService health = Executors.newFixedThreadPool(HEALTH_THREADS, named("agwp-health"));
  private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor(named("agwp-admission"));
  private final CallLimits limits;
  private final Counter refused;
  private final Queue<Turn> urgent = new ArrayDeque<>();
  private final Queue<Turn> others = new ArrayDeque<>();
  private final Crowd crowd;
  private final Rest rest = new Rest(System.nanoTime());
  /** How often workers were asked to take the next, and have yet to. A request that is refused while it waits leaves its own to a later one. */
  private int workersAsked;

  /** A request that waits to be worked on. */
  private record Turn(Runnable work, Request request, long cameNanos) {}

  Admission(CallLimits limits, MeterRegistry metrics) {
    this.limits = limits;
    crowd = new Crowd(limits.waitingMax(), System.nanoTime());
    Gauge.builder("agwp.requests.waiting", this::waiting)
        .description("Requests that wait for a thread to work on them")
        .register(metrics);
    refused = Counter.builder("agwp.requests.refused")
        .description("Requests that were refused because too many came")
        .register(metrics);
    clock.scheduleWithFixedDelay(this::refuseTheLate, Crowd.LOOKS_EVERY_MS, Crowd.LOOKS_EVERY_MS, TimeUnit.MILLISECONDS);
  }

  @Override
  public Executor getExecutor(Request request) {
    long now = System.nanoTime();
    request.setAttribute(Call.STARTED_NANOS, now);
    String uri = request.getRequest().getRequestURIRef().getOriginalRequestURIBC().toString();
    Seen whose = Seen.of(uri);
    if (whose == Seen.PROBE) {
      return health;
    }
    Transport transport = request.getContext().getConnection().getTransport();
    if (PROBE_PORT.equals(transport.getName())) {
      request.getRequest().setAttribute(WholeRequests.REFUSAL, NO_PROBE);
      return null;
    }
    Queue<Turn> queue = whose == Seen.HOLDER ? urgent : others;
    if (queue == others && OpenConnection.of(request.getRequest().getConnection()).isSpare() || !hasRoom(queue, now)) {
      refuse(request);
      // Answered by the thread that has read it, which takes less than to hand it over.
      return null;
    }
    return work -> {
      if (needsWorker(queue, new Turn(work, request, now))) {
        transport.getWorkerThreadPool().execute(this::workOnNext);
      }
    };
  }

  private synchronized boolean hasRoom(Queue<Turn> queue, long nowNanos) {
    return (queue == urgent || crowd.letsIn(nowNanos, queue.size())) && queue.size() < limits.waitingMax();
  }

  /** Lets it wait. */
  private synchronized boolean needsWorker(Queue<Turn> queue, Turn turn) {
    queue.add(turn);
    tellCrowd();
    if (queue == urgent) {
      notify();
    }
    if (workersAsked >= waiting()) {
      return false;
    }
    workersAsked++;
    return true;
  }

  private synchronized int waiting() {
    return urgent.size() + others.size();
  }

  private void workOnNext() {
    Runnable next = next();
    if (next != null) {
      next.run();
    }
  }

  @Override
  public synchronized void acceptorGoesFirst(boolean does) {
    rest.acceptorGoesFirst(does);
    if (!does) {
      notifyAll();
    }
  }

  @Override
  public synchronized void readersAreBehind(boolean are) {
    rest.readersAreBehind(are, System.nanoTime());
    crowd.readersAreBehind(are, System.nanoTime());
    if (!are) {
      notifyAll();
    }
  }

  /** A worker begins nothing meanwhile but calls of holders. */
  private synchronized void awaitEndOfRest() {
    try {
      while (urgent.isEmpty() && !rest.letsBegin(System.nanoTime())) {
        wait(Crowd.LOOKS_EVERY_MS);
      }
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
    }
  }

  /** Null when nobody waits. */
  private synchronized Runnable next() {
    awaitEndOfRest();
    workersAsked--;
    if (!urgent.isEmpty()) {
      return urgent.poll().work();
    }
    if (others.isEmpty()) {
      return null;
    }
    crowd.oneBegins();
    rest.oneBegins();
    Runnable work = others.poll().work();
    return () -> {
      try {
        work.run();
      } finally {
        oneEnds();
      }
    };
  }

  private synchronized void oneEnds() {
    rest.oneEnds();
    tellCrowd();
    notify();
  }

  /** Not left to the workers: they may all wait for the database, or be busy with holders for ever. */
  private void refuseTheLate() {
    for (Turn turn : late(System.nanoTime())) {
      refuse(turn.request());
      turn.work().run();
    }
  }

  private synchronized List<Turn> late(long nowNanos) {
    crowd.look(nowNanos, others.isEmpty() ? 0 : nowNanos - others.peek().cameNanos());
    List<Turn> late = cameBefore(urgent, nowNanos - limits.time().toNanos());
    late.addAll(cameBefore(others, nowNanos - (crowd.lasts(nowNanos) ? Crowd.LATE_NANOS : limits.time().toNanos())));
    tellCrowd();
    return late;
  }

  private void tellCrowd() {
    crowd.workersAreBusy(!others.isEmpty() || rest.isAnyAtWork(), System.nanoTime());
  }

  /** Takes them out. */
  private static List<Turn> cameBefore(Queue<Turn> queue, long nanos) {
    List<Turn> turns = new ArrayList<>();
    while (!queue.isEmpty() && queue.peek().cameNanos() - nanos < 0) {
      turns.add(queue.poll());
    }
    return turns;
  }

  /** One that is refused already keeps its reason: what is left of it has not been read. */
  private void refuse(Request request) {
    refused.increment();
    rest.oneIsRefused(System.nanoTime());
    if (request.getRequest().getAttribute(WholeRequests.REFUSAL) == null) {
      request.getRequest().setAttribute(WholeRequests.REFUSAL, TOO_MANY);
    }
  }

  private static ThreadFactory named(String name) {
    return task -> {
      Thread thread = new Thread(task, name);
      thread.setDaemon(true);
      return thread;
    };
  }

  void close() {
    health.shutdown();
    clock.shutdownNow();
  }
}
