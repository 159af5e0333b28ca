package dev.agwp.server.http;

import static dev.agwp.server.problem.ErrorCode.NOT_FOUND;
import static dev.agwp.server.problem.ErrorCode.UNAVAILABLE;

import dev.agwp.server.background.Background;
import dev.agwp.server.http.connection.OpenConnection;
import dev.agwp.server.http.connection.WholeRequests;
import dev.agwp.server.http.entrance.CallLimits;
import dev.agwp.server.http.entrance.Seen;
import dev.agwp.server.http.entrance.Turns;
import dev.agwp.server.http.entrance.Turns.Turn;
import dev.agwp.server.http.entrance.Workers;
import dev.agwp.server.problem.ApiException;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import org.glassfish.grizzly.Transport;
import org.glassfish.grizzly.http.server.Request;
import org.glassfish.grizzly.http.server.RequestExecutorProvider;

/**
 * Hands requests to workers in their {@link Turns}, and refuses those that get none (ADR-0037, ADR-0058). What holders say of their claims and
 * leases goes before all else: nobody loses one because others ask for work.
 */
final class Admission implements RequestExecutorProvider, Workers {
  static final ApiException TOO_MANY =
      new ApiException(UNAVAILABLE, "this server is overloaded; nothing was done, send it again");
  /** The name of the transport on which nothing but probes are served. */
  static final String PROBE_PORT = "agwp-probes";

  private static final ApiException NO_PROBE = new ApiException(NOT_FOUND, "this port serves only /healthz and /readyz; the API is on --port");
  private static final int HEALTH_THREADS = 2;
  /** So many scrapes at once go with holders. More would take the threads that are left to those. */
  private static final int SCRAPES_FIRST_MAX = 4;
  private static final Runnable NOTHING = () -> {};

  private final ExecutorService health = Background.started(HEALTH_THREADS, "agwp-health");
  private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor(Background.threads("agwp-admission"));
  private final Semaphore scrapes = new Semaphore(SCRAPES_FIRST_MAX);
  private final Counter refused;
  private final Turns<Waiting> turns;
  /** How often workers were asked to take the next, and have yet to. A request that is refused while it waits leaves its own to a later one. */
  private int workersAsked;

  /** A request that waits to be worked on. */
  private record Waiting(Runnable work, Runnable ended, Request request) {
    void run() {
      try {
        work.run();
      } finally {
        ended.run();
      }
    }
  }

  Admission(CallLimits limits, int othersAtWorkMax, MeterRegistry metrics) {
    turns = new Turns<>(limits.waitingMax(), othersAtWorkMax, limits.time(), limits.shedding(), System.nanoTime());
    Gauge.builder("agwp.requests.waiting", this::waiting)
        .description("Requests that wait for a thread to work on them")
        .register(metrics);
    refused = Counter.builder("agwp.requests.refused")
        .description("Requests that were refused because too many came")
        .register(metrics);
    Background.every(Turns.LOOKS_EVERY_MS, clock, this::refuseTheLate);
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
    boolean scrapeGoesFirst = whose == Seen.SCRAPE && scrapes.tryAcquire();
    Runnable ended = scrapeGoesFirst ? scrapes::release : NOTHING;
    boolean ofHolder = whose == Seen.HOLDER || scrapeGoesFirst;
    if (!ofHolder && OpenConnection.of(request.getRequest().getConnection()).isSpare() || !hasRoom(ofHolder)) {
      ended.run();
      refuse(request);
      // Answered by the thread that has read it, which takes less than to hand it over.
      return null;
    }
    return work -> {
      if (needsWorker(new Turn<>(new Waiting(work, ended, request), ofHolder, now))) {
        transport.getWorkerThreadPool().execute(this::workOnNext);
      }
    };
  }

  private synchronized boolean hasRoom(boolean forHolder) {
    return turns.hasRoom(forHolder, System.nanoTime());
  }

  /** Lets it wait. */
  private synchronized boolean needsWorker(Turn<Waiting> turn) {
    turns.add(turn, System.nanoTime());
    if (turn.ofHolder()) {
      notify();
    }
    if (workersAsked >= waiting()) {
      return false;
    }
    workersAsked++;
    return true;
  }

  private synchronized int waiting() {
    return turns.waiting();
  }

  private void workOnNext() {
    Turn<Waiting> next = next();
    if (next == null) {
      return;
    }
    try {
      next.request().run();
    } finally {
      if (!next.ofHolder()) {
        oneEnds();
      }
    }
  }

  @Override
  public synchronized void acceptorGoesFirst(boolean does) {
    turns.acceptorGoesFirst(does);
    if (!does) {
      notifyAll();
    }
  }

  @Override
  public synchronized void readersAreBehind(boolean are) {
    turns.readersAreBehind(are, System.nanoTime());
    if (!are) {
      notifyAll();
    }
  }

  /** A worker begins nothing meanwhile but calls of holders. */
  private synchronized void awaitEndOfRest() {
    try {
      while (!turns.letsBegin(System.nanoTime())) {
        wait(Turns.LOOKS_EVERY_MS);
      }
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
    }
  }

  /** Null when nobody waits. */
  private synchronized Turn<Waiting> next() {
    awaitEndOfRest();
    workersAsked--;
    return turns.next();
  }

  private synchronized void oneEnds() {
    turns.ends(System.nanoTime());
    notify();
  }

  /** Not left to the workers: they may all wait for the database, or be busy with holders for ever. */
  private void refuseTheLate() {
    for (Waiting late : late()) {
      refuse(late.request());
      late.run();
    }
  }

  private synchronized List<Waiting> late() {
    return turns.takeTheLate(System.nanoTime());
  }

  /** One that is refused already keeps its reason: what is left of it has not been read. */
  private void refuse(Request request) {
    refused.increment();
    turns.oneIsRefused(System.nanoTime());
    if (request.getRequest().getAttribute(WholeRequests.REFUSAL) == null) {
      request.getRequest().setAttribute(WholeRequests.REFUSAL, TOO_MANY);
    }
  }

  void close() {
    health.shutdown();
    clock.shutdownNow();
  }
}
