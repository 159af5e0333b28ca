package dev.agwp.server.http.grizzly;

import dev.agwp.server.http.CallLimits;
import dev.agwp.server.http.JerseyApplication;
import dev.agwp.server.http.RequestClassifier;
import dev.agwp.server.http.TlsFiles;
import dev.agwp.server.http.message.Problems;
import dev.agwp.server.request.Deadlines;
import dev.agwp.server.request.MemoryBudget;
import dev.agwp.spec.Contract;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.UnsupportedAddressTypeException;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.glassfish.grizzly.asyncqueue.AsyncQueueWriter;
import org.glassfish.grizzly.filterchain.FilterChainBuilder;
import org.glassfish.grizzly.filterchain.TransportFilter;
import org.glassfish.grizzly.http.HttpServerFilter;
import org.glassfish.grizzly.http.server.HttpHandlerChain;
import org.glassfish.grizzly.http.server.HttpHandlerRegistration;
import org.glassfish.grizzly.http.server.HttpServer;
import org.glassfish.grizzly.http.server.NetworkListener;
import org.glassfish.grizzly.http.server.ServerConfiguration;
import org.glassfish.grizzly.ssl.SSLBaseFilter;
import org.glassfish.grizzly.ssl.SSLEngineConfigurator;
import org.glassfish.grizzly.threadpool.ThreadPoolConfig;
import org.glassfish.grizzly.utils.IdleTimeoutFilter;
import org.glassfish.jersey.grizzly2.httpserver.GrizzlyHttpContainer;
import org.glassfish.jersey.server.ContainerFactory;

/** Serves resources over HTTP: Jersey on Grizzly, behind {@link FrontHandler}. Knows nothing of jobs. */
public final class HttpListener {
  /** Long enough for Grizzly's own thread to have begun on a busy machine: else it would fail on a listener that is gone. */
  private static final long STOP_LOOKS_EVERY_MS = 1_000;
  private static final Duration PROBE_SENDS_WITHIN = Duration.ofSeconds(2);
  private static final Limits OF_PROBES =
      new Limits(256, 256, PROBE_SENDS_WITHIN, PROBE_SENDS_WITHIN, PROBE_SENDS_WITHIN, Duration.ofSeconds(15), 3 * 1024 * 1024);

  private final HttpServer server;
  private final NetworkListener listener;
  private final Acceptor acceptor;
  private final OpenConnections connections;
  private final TlsFiles tls;
  private final FrontHandler front;
  private final Problems problems;
  /** Null without a port for probes. */
  private volatile OpenConnections ofProbes;

  private HttpListener(HttpServer server, NetworkListener listener, Acceptor acceptor, OpenConnections connections, TlsFiles tls,
      FrontHandler front, Problems problems) {
    this.server = server;
    this.listener = listener;
    this.acceptor = acceptor;
    this.connections = connections;
    this.tls = tls;
    this.front = front;
    this.problems = problems;
  }

  /**
   * Begins to listen.
   *
   * @param port 0 takes a free one
   * @param tlsOptions null to speak plain HTTP
   * @param resources instances of the resource classes
   * @throws IOException when the address cannot be bound, or a file of TLS cannot be used
   */
  public static HttpListener start(String host, int port, Limits limits, CallLimits calls, TlsFiles.Options tlsOptions, AllowedOrigins origins,
      Contract contract, MeterRegistry metrics, Collection<Object> resources) throws IOException {
    TlsFiles tls = tlsOptions == null ? null : TlsFiles.open(tlsOptions);
    MemoryBudget memory = new MemoryBudget(limits.memoryBytes());
    JerseyApplication application = JerseyApplication.of(contract, metrics, resources);
    Problems problems = application.problems();
    GrizzlyHttpContainer jersey = ContainerFactory.createContainer(GrizzlyHttpContainer.class, application.config());
    Admission admission = new Admission(calls, new RequestClassifier(contract), metrics);
    FrontHandler front = new FrontHandler(jersey, problems, application.paths(), memory, origins, host, admission, new Deadlines(calls.time()));

    HttpServer server = new HttpServer();
    OpenConnections connections = new OpenConnections(limits, memory, Descriptors.ofOpenConnections(), problems, metrics);
    NetworkListener listener = listener("agwp", host, port, Admission.THREADS, front, limits);
    listener.registerAddOn((each, filters) -> guard(filters, each, connections, limits, problems));
    WaitingHandshakes handshakes = new WaitingHandshakes();
    Acceptor acceptor = new Acceptor(connections, handshakes, limits);
    listener.getTransport().setSelectorHandler(acceptor);
    if (tls != null) {
      secure(listener, tls, handshakes, limits, memory, metrics);
    }
    server.addListener(listener);
    ServerConfiguration configuration = server.getServerConfiguration();
    // Not by the configuration, whose handlers Grizzly takes up only once the port is open: a call in between would be refused as malformed.
    ((HttpHandlerChain) server.getHttpHandler()).addHandler(front, new HttpHandlerRegistration[] {HttpHandlerRegistration.ROOT});
    configuration.setDefaultErrorPageGenerator(front.errorPages());
    // Every method comes to FrontHandler, which refuses what the contract does not have.
    configuration.setPassTraceRequest(true);
    configuration.setJmxEnabled(false);
    HttpListener started = new HttpListener(server, listener, acceptor, connections, tls, front, problems);
    try {
      server.start();
    } catch (IOException cannotBind) {
      started.endThreads();
      // Grizzly names the address; what is wrong with it stands in the cause.
      Throwable why = cannotBind.getCause() == null ? cannotBind : cannotBind.getCause();
      String said = why instanceof UnsupportedAddressTypeException ? "IPv6 is not available to Java on this host; set --host to an IPv4 address"
          : why.getMessage();
      throw new IOException("cannot listen on " + host + ":" + port + ": " + said, cannotBind);
    }
    return started;
  }

  /**
   * Answers /healthz and /readyz, and nothing else, on one more port of its host, in plain HTTP. It has threads of its own to accept and read, so a
   * probe does not wait behind thousands of connections that have just come (ADR-0058).
   *
   * @param port 0 takes a free one
   * @return that port
   * @throws IOException when it cannot be bound
   */
  public int listenForProbes(int port) throws IOException {
    String cannot = "cannot listen on " + listener.getHost() + ":" + port + " for probes";
    // Tried first, since Grizzly tells the log why it could not, with a stack trace, and not us.
    try (ServerSocket tried = new ServerSocket()) {
      tried.setReuseAddress(true);
      tried.bind(new InetSocketAddress(listener.getHost(), port));
    } catch (IOException cannotBind) {
      throw new IOException(cannot + ": " + cannotBind.getMessage() + "; is that port in use?", cannotBind);
    }
    NetworkListener probes = listener(Admission.HEALTH_TRANSPORT, listener.getHost(), port, 1, front, OF_PROBES);
    probes.getTransport().setName(Admission.HEALTH_TRANSPORT);
    probes.getTransport().setSelectorRunnersCount(1);
    // Not among the metrics, which are about callers.
    Descriptors.keepSomeBack();
    ofProbes = new OpenConnections(OF_PROBES, new MemoryBudget(OF_PROBES.memoryBytes()), Long.MAX_VALUE, problems, new SimpleMeterRegistry());
    probes.registerAddOn((each, filters) -> guard(filters, each, ofProbes, OF_PROBES, problems));
    server.addListener(probes);
    if (!probes.isStarted()) {
      throw new IOException(cannot + "; is that port in use?");
    }
    return probes.getPort();
  }

  private static void secure(NetworkListener listener, TlsFiles tls, WaitingHandshakes waiting, Limits limits, MemoryBudget memory,
      MeterRegistry metrics) {
    listener.setSecure(true);
    SSLEngineConfigurator engines = new TlsEngines(tls);
    listener.setSSLEngineConfig(engines);
    listener
        .registerAddOn((each, filters) -> filters.set(filters.indexOfType(SSLBaseFilter.class), new Handshakes(engines, limits, memory, waiting)));
    tls.measure(metrics);
    Gauge.builder("agwp.tls.handshakes.waiting", waiting::count).description("Clients waiting for their TLS handshake to start").register(metrics);
  }

  /** Puts our own filters where the bytes of clients come in. */
  private static void guard(
      FilterChainBuilder filters, NetworkListener listener, OpenConnections connections, Limits limits, Problems problems) {
    filters.set(filters.indexOfType(HttpServerFilter.class), new StrictHttpCodec(listener.getKeepAlive(), limits, problems, connections));
    // The timer must see each part of a body, or it takes the connection for idle.
    filters.add(filters.indexOfType(IdleTimeoutFilter.class) + 1, new WholeRequests(limits, connections));
    filters.add(filters.indexOfType(TransportFilter.class) + 1, connections);
  }

  private static NetworkListener listener(String name, String host, int port, int workers, FrontHandler front, Limits limits) {
    NetworkListener listener = new NetworkListener(name, host, port);
    listener.getTransport().setWorkerThreadPoolConfig(ThreadPoolConfig.defaultConfig()
        .setPoolName(name + "-http")
        .setCorePoolSize(workers)
        .setMaxPoolSize(workers)
        .setQueue(new LinkedBlockingQueue<>())
        .setDaemon(true));
    listener.getTransport().setMemoryManager(new SmallPools());
    listener.getTransport().setSelectorHandler(new LastingSelectors());
    listener.getTransport().setReuseAddress(true);
    listener.getTransport().setTcpNoDelay(true);
    // A worker keeps one connection for its whole life: a limit would cut it in the middle of a busy stretch.
    listener.getKeepAlive().setMaxRequestsCount(-1);
    listener.getKeepAlive().setIdleTimeoutInSeconds(Math.toIntExact(limits.idle().toSeconds()));
    // What a client does not read waits without a thread. OpenConnections sees to it that it does not wait for ever.
    listener.setMaxPendingBytes(AsyncQueueWriter.UNLIMITED_SIZE);
    listener.setDefaultErrorPageGenerator(front.errorPages());
    listener.getFileCache().setEnabled(false);
    listener.registerAddOn(new UpgradesIgnored());
    return listener;
  }

  public int port() {
    return listener.getPort();
  }

  /** Calls that are not answered in so many milliseconds are refused then, as when their own time is over. */
  public void refuseAllIn(long ms) {
    front.deadlines().expireAllIn(ms);
  }

  /** Takes no new connections and gives the requests in flight this long to be answered. */
  public void stop(long graceMs) {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(graceMs);
    Future<HttpServer> shutdown = server.shutdown(graceMs, TimeUnit.MILLISECONDS);
    try {
      // Grizzly counts a request for ever whose client has reset the connection while it waited, so it is not asked alone.
      boolean over;
      do {
        over = endsSoon(shutdown);
      } while (!over && (acceptor.hasUnregistered() || connections.anyBusy()) && System.nanoTime() - end < 0);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    // Also where it ended by itself: only this ends its threads and its handlers.
    server.shutdownNow();
    endThreads();
  }

  /** Whether it is over, well or not. */
  private static boolean endsSoon(Future<HttpServer> shutdown) throws InterruptedException {
    try {
      shutdown.get(STOP_LOOKS_EVERY_MS, TimeUnit.MILLISECONDS);
      return true;
    } catch (ExecutionException | TimeoutException notEnded) {
      return shutdown.isDone();
    }
  }

  private void endThreads() {
    connections.close();
    if (ofProbes != null) {
      ofProbes.close();
    }
    if (tls != null) {
      tls.close();
    }
  }
}
