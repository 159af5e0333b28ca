package dev.agwp.server.http.entrance;

import dev.agwp.server.http.entrance.FirstBytes.Seen;
import java.io.IOException;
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
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.glassfish.grizzly.CompletionHandler;
import org.glassfish.grizzly.Connection;
import org.glassfish.grizzly.nio.DefaultSelectorHandler;
import org.glassfish.grizzly.nio.RegisterChannelResult;
import org.glassfish.grizzly.nio.RoundRobinConnectionDistributor;
import org.glassfish.grizzly.nio.SelectorRunner;
import org.glassfish.grizzly.nio.transport.TCPNIOServerConnection;
import org.glassfish.grizzly.nio.transport.TCPNIOTransport;

/**
 * Lets a probe pass a rush: more connections or requests at once than are read in a moment (ADR-0060). One thread accepts connections and reads the
 * probes among them; other threads read the rest. In a rush it first takes all connections from the system, which costs little, and they stand in
 * line for their readers.
 */
public final class Entrance extends DefaultSelectorHandler implements AutoCloseable {
  /** So many are accepted, or let in by a reader, before its thread looks at its other connections again. More that wait are a rush. */
  private static final int AT_A_TIME = 32;
  /** A reader that finds more to read at once is in a rush. */
  private static final int READY_MAX = 128;
  /** In a rush one that has said nothing yet is looked at so often, for so long: it may be a probe. */
  private static final long LOOKS_EVERY_MS = 20;
  private static final long SILENT_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(200);
  private static final long FULL_FOR_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  private final IntSupplier placesLeft;
  private final Consumer<Boolean> toldOfRush;
  private final Map<SelectorRunner, Queue<Newcomer>> lines = new ConcurrentHashMap<>();
  private final Queue<Newcomer> silent = new ConcurrentLinkedQueue<>();
  /** How many are accepted and not let in, the silent among them. */
  private final AtomicInteger inLine = new AtomicInteger();
  /** The threads that are in a rush. */
  private final Set<SelectorRunner> behind = ConcurrentHashMap.newKeySet();
  private volatile SelectorRunner acceptor;
  private volatile TCPNIOServerConnection port;
  /** Whether the system has more connections for us. Readers leave the processor to the acceptor meanwhile. */
  private volatile boolean acceptsFirst;
  /** Of the acceptor alone: whether one has come since it last asked. */
  private boolean oneCame;
  private long lookedNanos = System.nanoTime();

  private record Newcomer(SocketChannel channel, int interest, Connection<?> connection, CompletionHandler<RegisterChannelResult> registered,
      SelectorRunner reader, long cameNanos) {}

  /**
   * @param placesLeft for connections, beside those that are let in
   * @param toldOfRush when one begins, and with false when it is over
   */
  public Entrance(IntSupplier placesLeft, Consumer<Boolean> toldOfRush) {
    this.placesLeft = placesLeft;
    this.toldOfRush = toldOfRush;
  }

  /** Before it starts. It speaks plain HTTP, and has {@link FirstBytes} among its filters. */
  public void standBefore(TCPNIOTransport transport) {
    transport.setSelectorHandler(this);
    transport.setNIOChannelDistributor(new RoundRobinConnectionDistributor(transport, true));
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
    inLine.incrementAndGet();
    direct(new Newcomer((SocketChannel) channel, interest, (Connection<?>) attachment, registered, runner, System.nanoTime()));
  }

  private void direct(Newcomer newcomer) {
    Seen seen = FirstBytes.look(newcomer.connection(), newcomer.channel());
    if (seen == Seen.PROBE) {
      letIn(newcomer, acceptor);
    } else if (behind.isEmpty()) {
      letIn(newcomer, newcomer.reader());
    } else if (seen == Seen.TOO_LITTLE && System.nanoTime() - newcomer.cameNanos() < SILENT_NANOS_MAX) {
      silent.add(newcomer);
    } else {
      lineOf(newcomer.reader()).add(newcomer);
    }
  }

  private void letIn(Newcomer newcomer, SelectorRunner reader) {
    super.registerChannelAsync(reader, newcomer.channel(), newcomer.interest(), newcomer.connection(), newcomer.registered());
    inLine.decrementAndGet();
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
    int accepted = 0;
    while (oneCame && accepted < AT_A_TIME && !isFull()) {
      oneCame = false;
      acceptOne();
      accepted++;
    }
    acceptsFirst = oneCame && !isFull();
    set(acceptor, acceptsFirst);
    if (acceptsFirst) {
      acceptor.getSelector().wakeup();
    } else if (inLine.get() > 0) {
      lines.keySet().forEach(reader -> reader.getSelector().wakeup());
      if (isFull()) {
        // Or a flood would take all file descriptors, before a reader has closed what is too many.
        LockSupport.parkNanos(FULL_FOR_NANOS);
      }
    }
  }

  private boolean isFull() {
    return inLine.get() >= placesLeft.getAsInt();
  }

  private void acceptOne() {
    try {
      port.onAccept();
    } catch (IOException cannot) {
      // The port is closed, or Grizzly will meet the same when it accepts the next.
    }
  }

  private void letInSome(SelectorRunner reader) {
    Queue<Newcomer> line = lineOf(reader);
    for (int i = 0; i < AT_A_TIME && !acceptsFirst; i++) {
      Newcomer next = line.poll();
      if (next == null) {
        break;
      }
      letIn(next, reader);
    }
    boolean more = !line.isEmpty();
    set(reader, more);
    if (more && !acceptsFirst) {
      reader.getSelector().wakeup();
    }
  }

  @Override
  public Set<SelectionKey> select(SelectorRunner runner) throws IOException {
    if (runner == acceptor && !silent.isEmpty() && runner.getPostponedTasks().isEmpty()) {
      runner.getSelector().select(LOOKS_EVERY_MS);
      return runner.getSelector().selectedKeys();
    }
    Set<SelectionKey> ready = super.select(runner);
    if (ready.size() > READY_MAX) {
      set(runner, true);
    }
    return ready;
  }

  private void set(SelectorRunner runner, boolean isBehind) {
    if (behind.contains(runner) != isBehind) {
      synchronized (behind) {
        if (isBehind) {
          behind.add(runner);
        } else {
          behind.remove(runner);
        }
        toldOfRush.accept(!behind.isEmpty());
      }
    }
  }

  /** When its threads have ended: closes what still stands in line. */
  @Override
  public void close() {
    silent.forEach(Entrance::turnAway);
    lines.values().forEach(line -> line.forEach(Entrance::turnAway));
  }

  private static void turnAway(Newcomer newcomer) {
    try {
      newcomer.channel().close();
    } catch (IOException gone) {
      // It is closed all the same.
    }
  }
}
