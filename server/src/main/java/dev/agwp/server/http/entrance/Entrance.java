package dev.agwp.server.http.entrance;

import dev.agwp.server.http.connection.OpenConnections;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.glassfish.grizzly.CompletionHandler;
import org.glassfish.grizzly.Connection;
import org.glassfish.grizzly.Grizzly;
import org.glassfish.grizzly.attributes.Attribute;
import org.glassfish.grizzly.nio.RegisterChannelResult;
import org.glassfish.grizzly.nio.RoundRobinConnectionDistributor;
import org.glassfish.grizzly.nio.SelectorRunner;
import org.glassfish.grizzly.nio.transport.TCPNIOServerConnection;
import org.glassfish.grizzly.nio.transport.TCPNIOTransport;

/**
 * Lets probes and holders pass a rush: more connections or requests at once than are read in a moment (ADR-0060). One thread accepts and reads the
 * probes among them; other threads read the rest. In a rush it first takes all connections from the system, which costs little, and they stand in
 * line for their readers, but for those of holders.
 */
public final class Entrance extends LastingSelectors implements AutoCloseable {
  /** So many are accepted, or let in by a reader, before its thread looks at its other connections again. More that wait are a rush. */
  private static final int AT_A_TIME = 32;
  /** A reader that finds more to read at once is in a rush. */
  private static final int READY_MAX = 128;
  /** In a rush one that has said nothing yet is looked at so often, for so long: it may be a probe. */
  private static final long LOOKS_EVERY_MS = 20;
  private static final long SILENT_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(200);
  /** So many are accepted when no place is left: each is closed, or closes another. */
  private static final int BEYOND_PLACES = 64;
  static final long FULL_FOR_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
  /** Connections that the acceptor keeps after their probe. With more it would be a reader like the others. */
  private static final int KEPT_MAX = 64;
  private static final Attribute<Boolean> FOR_ONE_ANSWER = Grizzly.DEFAULT_ATTRIBUTE_BUILDER.createAttribute("agwp.forOneAnswer");

  private final OpenConnections connections;
  private final Workers workers;
  private final Precedence precedence;
  private final Map<SelectorRunner, Queue<Newcomer>> lines = new ConcurrentHashMap<>();
  private final Queue<Newcomer> silent = new ConcurrentLinkedQueue<>();
  /** How many are accepted and not yet among the open ones, and the same by address. */
  private final AtomicInteger waiting = new AtomicInteger();
  private final Map<InetAddress, Integer> waitingByAddress = new ConcurrentHashMap<>();
  /** The threads that are in a rush. */
  private final Set<SelectorRunner> behind = ConcurrentHashMap.newKeySet();
  private volatile SelectorRunner acceptor;
  private volatile TCPNIOServerConnection port;
  /** Of the acceptor alone: whether one has come since it last asked, and when it has looked at the silent. */
  private boolean oneCame;
  private long lookedNanos = System.nanoTime();

  public Entrance(OpenConnections connections, Workers workers) {
    this.connections = connections;
    this.workers = workers;
    this.precedence = new Precedence(workers::acceptorGoesFirst, System.nanoTime());
  }

  /** Before it starts. It speaks plain HTTP, and has {@link FirstBytes} among its filters. */
  public void standBefore(TCPNIOTransport transport) {
    transport.setSelectorHandler(this);
    transport.setNIOChannelDistributor(new RoundRobinConnectionDistributor(transport, true));
  }

  /** Whether the answer to its probe is to close it. */
  public static boolean isForOneAnswer(Connection<?> connection) {
    return FOR_ONE_ANSWER.isSet(connection);
  }

  /** Whether a connection is accepted, and has yet to be read. */
  public boolean anyWaits() {
    return waiting.get() > 0;
  }

  @Override
  public void registerChannelAsync(SelectorRunner runner, SelectableChannel channel, int interest, Object attachment,
      CompletionHandler<RegisterChannelResult> registered) {
    if (attachment instanceof TCPNIOServerConnection bound) {
      port = bound;
      acceptor = runner;
      super.registerChannelAsync(runner, channel, interest, attachment, registered);
      return;
    }
    oneCame = true;
    Newcomer newcomer = new Newcomer((SocketChannel) channel, (Connection<?>) attachment, runner, registered, this::waitsNoLonger);
    waiting.incrementAndGet();
    if (connections.refusesOneOf(waitingByAddress.merge(newcomer.address, 1, Integer::sum))) {
      newcomer.turnAway();
    } else {
      direct(newcomer);
    }
  }

  private void waitsNoLonger(InetAddress address) {
    waitingByAddress.computeIfPresent(address, (any, count) -> count == 1 ? null : count - 1);
    waiting.decrementAndGet();
  }

  private void direct(Newcomer newcomer) {
    Seen seen = FirstBytes.look(newcomer.connection, newcomer.channel);
    if (seen == Seen.PROBE) {
      if (Descriptors.of(acceptor) > KEPT_MAX) {
        FOR_ONE_ANSWER.set(newcomer.connection, true);
      }
      letIn(newcomer, acceptor);
    } else if (seen == Seen.HOLDER || seen == Seen.SCRAPE || behind.isEmpty()) {
      letIn(newcomer, newcomer.reader);
    } else if (seen == Seen.TOO_LITTLE && System.nanoTime() - newcomer.cameNanos < SILENT_NANOS_MAX) {
      silent.add(newcomer);
    } else {
      lineOf(newcomer.reader).add(newcomer);
    }
  }

  private void letIn(Newcomer newcomer, SelectorRunner reader) {
    super.registerChannelAsync(reader, newcomer.channel, SelectionKey.OP_READ, newcomer.connection, newcomer);
  }

  private Queue<Newcomer> lineOf(SelectorRunner reader) {
    return lines.computeIfAbsent(reader, any -> new ConcurrentLinkedQueue<>());
  }

  @Override
  public boolean preSelect(SelectorRunner runner) throws IOException {
    if (runner == acceptor) {
      lookAtTheSilent();
      acceptMore();
    } else {
      letInSome(runner);
    }
    return super.preSelect(runner);
  }

  private void lookAtTheSilent() {
    if (!silent.isEmpty() && System.nanoTime() - lookedNanos >= TimeUnit.MILLISECONDS.toNanos(LOOKS_EVERY_MS)) {
      for (int left = silent.size(); left > 0; left--) {
        direct(silent.poll());
      }
      lookedNanos = System.nanoTime();
    }
  }

  /** Grizzly takes one connection each time it has asked which are ready. */
  private void acceptMore() {
    for (int i = 0; oneCame && i < AT_A_TIME && !isFull(); i++) {
      oneCame = false;
      acceptOne(port);
    }
    boolean more = oneCame && !isFull();
    set(acceptor, more);
    precedence.ask(more, System.nanoTime());
    if (more) {
      acceptor.getSelector().wakeup();
    }
    if (!precedence.isTaken()) {
      lines.forEach(Entrance::wakeIfAny);
    }
  }

  private static void wakeIfAny(SelectorRunner reader, Queue<Newcomer> line) {
    if (!line.isEmpty()) {
      reader.getSelector().wakeup();
    }
  }

  private boolean isFull() {
    long descriptors = waiting.get() + Descriptors.of(acceptor) + lines.keySet().stream().mapToLong(Descriptors::of).sum();
    return descriptors - BEYOND_PLACES >= connections.places() || Descriptors.areUsedUp(descriptors);
  }

  static void acceptOne(TCPNIOServerConnection port) {
    try {
      port.onAccept();
    } catch (IOException cannot) {
      // The port is closed, or Grizzly will meet the same when it accepts the next.
    }
  }

  private void letInSome(SelectorRunner reader) {
    Queue<Newcomer> line = lineOf(reader);
    if (!precedence.isTaken()) {
      for (int i = 0; i < AT_A_TIME && !line.isEmpty(); i++) {
        letIn(line.poll(), reader);
      }
      wakeIfAny(reader, line);
    }
    set(reader, !line.isEmpty());
  }

  @Override
  public Set<SelectionKey> select(SelectorRunner runner) throws IOException {
    Set<SelectionKey> ready;
    if (runner == acceptor && !silent.isEmpty() && runner.getPostponedTasks().isEmpty()) {
      runner.getSelector().select(LOOKS_EVERY_MS);
      ready = runner.getSelector().selectedKeys();
    } else {
      ready = super.select(runner);
    }
    if (runner == acceptor && isFull() && ready.remove(port.getSelectionKey())) {
      // It waits with the system, or a flood would take all file descriptors.
      LockSupport.parkNanos(FULL_FOR_NANOS);
    }
    if (ready.size() > READY_MAX) {
      set(runner, true);
    }
    return ready;
  }

  private void set(SelectorRunner runner, boolean isBehind) {
    if (isBehind ? behind.add(runner) : behind.remove(runner)) {
      synchronized (behind) {
        workers.readersAreBehind(!behind.isEmpty());
      }
    }
  }

  /** When its threads have ended: closes what still waits. */
  @Override
  public void close() {
    silent.forEach(Newcomer::turnAway);
    lines.values().forEach(line -> line.forEach(Newcomer::turnAway));
  }
}
