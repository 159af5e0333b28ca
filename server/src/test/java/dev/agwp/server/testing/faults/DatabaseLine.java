package dev.agwp.server.testing.faults;

import dev.agwp.server.AgwpServer;
import dev.agwp.server.AuditOptions;
import dev.agwp.server.ServerOptions;
import dev.agwp.server.access.AccessOptions;
import dev.agwp.server.http.CallLimits;
import dev.agwp.server.http.grizzly.AllowedOrigins;
import dev.agwp.server.http.grizzly.Limits;
import dev.agwp.server.retention.Retention;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.webhook.Destinations;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** The network between servers and a real PostgreSQL, which fails as a test says. */
public final class DatabaseLine implements AutoCloseable {
  private static final int BUFFER_BYTES = 64 * 1024;

  private final TestDatabase database;
  private final URI postgresql;
  /** With the rights of the owner, but not above limits. */
  private final String role = "agwp_" + UUID.randomUUID().toString().replace("-", "");
  private final ServerSocket listener = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
  private final List<Wire> wires = new CopyOnWriteArrayList<>();
  private final List<AgwpServer> servers = new CopyOnWriteArrayList<>();
  private final AtomicInteger sent = new AtomicInteger();
  private volatile CompletableFuture<Void> thawed = CompletableFuture.completedFuture(null);
  private volatile boolean swallows;
  private volatile String freezesAt;
  private volatile String freezesWithin;
  private volatile String cutsCommitOf;

  public DatabaseLine(TestDatabase database) throws IOException {
    this.database = database;
    postgresql = URI.create(database.url().substring("jdbc:".length()));
    database.change("create role " + role + " login in role postgres");
    daemon(this::accept);
  }

  /** That of the database, by way of this line. */
  public String url() {
    return urlBeside().replace(":" + postgresql.getPort() + "/", ":" + listener.getLocalPort() + "/");
  }

  private String urlBeside() {
    return database.url().replace("user=postgres", "user=" + role);
  }

  /** Starts a server at its near end. */
  public Api serve(CallLimits calls) throws IOException {
    return serve(url(), calls);
  }

  /** Starts a server that logs in as those at the near end do, and does not need the line. */
  public Api serveBeside(CallLimits calls) throws IOException {
    return serve(urlBeside(), calls);
  }

  private Api serve(String url, CallLimits calls) throws IOException {
    AgwpServer server = AgwpServer.start(new ServerOptions("127.0.0.1", 0, url, false, AccessOptions.DEFAULTS, Limits.of(1_000, 1_000), calls, null,
        AuditOptions.NONE, Retention.FOR_EVER, Destinations.NONE, false, null, AllowedOrigins.NONE));
    servers.add(server);
    return new Api(server.uri(), server);
  }

  /** How often servers have sent something: about their round trips. */
  public int sent() {
    return sent.get();
  }

  /** As a database under SIGSTOP: connections are taken, nothing is answered, and after {@link #mend} all that was sent arrives. */
  public synchronized void freeze() {
    if (thawed.isDone()) {
      thawed = new CompletableFuture<>();
    }
  }

  public boolean isFrozen() {
    return !thawed.isDone();
  }

  /** Freezes when a server sends this text. */
  public void freezeAt(String text) {
    freezesAt = text;
  }

  /** Freezes when this text comes by, either way, and all but the last byte that came with it have been passed on. */
  public void freezeWithin(String text) {
    freezesWithin = text;
  }

  /** As a network that drops all packets: nothing is closed, and connections of before {@link #mend} stay deaf for ever. */
  public void swallow() {
    swallows = true;
    wires.forEach(wire -> wire.deaf = true);
  }

  /** The transaction that sends this text is committed, and its connection breaks before it is told so. */
  public void cutCommitOf(String text) {
    cutsCommitOf = text;
  }

  /** The database refuses new connections, as one at its {@code max_connections} does. */
  public void leaveNoConnection() {
    database.change("alter role " + role + " connection limit 0");
  }

  /** Breaks the connections that there are. */
  public void cut() throws IOException {
    for (Wire wire : wires) {
      wire.near.close();
    }
  }

  public synchronized void mend() {
    database.change("alter role " + role + " connection limit -1");
    freezesAt = null;
    freezesWithin = null;
    swallows = false;
    thawed.complete(null);
  }

  private void accept() throws IOException {
    while (!listener.isClosed()) {
      Wire wire = new Wire(listener.accept(), new Socket(postgresql.getHost(), postgresql.getPort()));
      wires.add(wire);
      wire.deaf |= swallows;
      daemon(() -> wire.carry(wire.near, wire.far));
      daemon(() -> wire.carry(wire.far, wire.near));
    }
  }

  private final class Wire {
    private final Socket near;
    private final Socket far;
    private volatile boolean deaf;
    private volatile boolean cutsCommit;

    private Wire(Socket near, Socket far) {
      this.near = near;
      this.far = far;
    }

    private void carry(Socket from, Socket to) throws IOException {
      try (from; to) {
        to.setTcpNoDelay(true);
        byte[] bytes = new byte[BUFFER_BYTES];
        for (int count = from.getInputStream().read(bytes); count >= 0; count = from.getInputStream().read(bytes)) {
          String text = new String(bytes, 0, count, StandardCharsets.ISO_8859_1);
          if (from == near) {
            sends(text);
          } else if (cutsCommit && text.contains("COMMIT")) {
            return;
          }
          int passed = 0;
          if (has(text, freezesWithin) && thawed.isDone()) {
            freeze();
            passed = count - 1;
            to.getOutputStream().write(bytes, 0, passed);
          }
          thawed.join();
          to.getOutputStream().write(bytes, passed, deaf ? 0 : count - passed);
        }
      }
    }

    private void sends(String text) {
      sent.incrementAndGet();
      cutsCommit |= has(text, cutsCommitOf);
      if (has(text, freezesAt)) {
        freeze();
      }
    }

    private static boolean has(String text, String part) {
      return part != null && text.contains(part);
    }
  }

  private interface OnSockets {
    void run() throws IOException;
  }

  private static void daemon(OnSockets work) {
    Thread thread = new Thread(() -> {
      try {
        work.run();
      } catch (IOException closed) {
        // Either end may leave when it likes.
      }
    }, "database-line");
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public void close() throws IOException {
    mend();
    // A server would wait for those as it stops.
    for (Wire wire : wires) {
      if (wire.deaf) {
        wire.near.close();
      }
    }
    servers.forEach(AgwpServer::close);
    listener.close();
  }
}
