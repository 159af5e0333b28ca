package dev.agwp.server.http.entrance;

import dev.agwp.server.http.connection.Limits;
import dev.agwp.server.http.connection.OpenConnections;
import dev.agwp.server.http.tls.WaitingHandshakes;
import java.io.IOException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.glassfish.grizzly.CompletionHandler;
import org.glassfish.grizzly.Connection;
import org.glassfish.grizzly.nio.RegisterChannelResult;
import org.glassfish.grizzly.nio.SelectorRunner;
import org.glassfish.grizzly.nio.transport.TCPNIOServerConnection;

/**
 * In place of the {@link Entrance} where the first bytes tell nothing (ADR-0068). Each reader makes one handshake when it has read all else. The one
 * that also accepts takes connections ahead of their handshakes, as far as there is room: nobody can pass those that wait with the system.
 */
public final class TlsEntrance extends LastingSelectors {
  private static final int AT_A_TIME_MAX = 128;
  /** Of the room only a part is taken at a time: what was accepted last is not counted yet. */
  private static final int PARTS_OF_ROOM = 8;
  /** One may wait for each so many of {@link Limits#memoryBytes}. It takes a ninth of them. */
  private static final int BYTES_PER_WAITING = 96 * 1024;
  /** So many may wait where there is no room, that no reader is idle. */
  private static final int WAITING_MIN = 8 * Runtime.getRuntime().availableProcessors();

  private final OpenConnections connections;
  private final WaitingHandshakes handshakes;
  /** Half of the places: else some would be one too many only for having been accepted early. */
  private final long openMax;
  private final long waitingMax;
  private final Set<SelectorRunner> readers = ConcurrentHashMap.newKeySet();
  private final AtomicInteger newcomers = new AtomicInteger();
  private volatile SelectorRunner acceptor;
  private volatile TCPNIOServerConnection port;
  /** Of the acceptor alone: whether one has come since it last asked. */
  private boolean oneCame;

  public TlsEntrance(OpenConnections connections, WaitingHandshakes handshakes, Limits limits) {
    this.connections = connections;
    this.handshakes = handshakes;
    openMax = Math.min(Descriptors.MAX, Math.min(limits.connectionsMax(), limits.connectionsPerAddressMax())) / 2;
    waitingMax = limits.memoryBytes() / BYTES_PER_WAITING;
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
    readers.add(runner);
    newcomers.incrementAndGet();
    super.registerChannelAsync(runner, channel, interest, attachment,
        new Newcomer((SocketChannel) channel, (Connection<?>) attachment, runner, registered, address -> newcomers.decrementAndGet()));
  }

  @Override
  public boolean preSelect(SelectorRunner runner) throws IOException {
    if (runner == acceptor && oneCame) {
      acceptAhead();
    }
    handshakes.beginOne(runner);
    return super.preSelect(runner);
  }

  /** Grizzly takes one each time that it has asked which are ready. */
  private void acceptAhead() {
    for (long left = Math.min(AT_A_TIME_MAX, room() / PARTS_OF_ROOM); left > 0 && oneCame && !isFull(); left--) {
      oneCame = false;
      Entrance.acceptOne(port);
    }
  }

  @Override
  public Set<SelectionKey> select(SelectorRunner runner) throws IOException {
    Set<SelectionKey> ready = super.select(runner);
    boolean isHeldBack = runner == acceptor && ready.contains(port.getSelectionKey()) && isFull() && ready.remove(port.getSelectionKey());
    if (isHeldBack && ready.isEmpty()) {
      LockSupport.parkNanos(Entrance.FULL_FOR_NANOS);
    }
    return ready;
  }

  private boolean isFull() {
    return handshakes.count() >= WAITING_MIN && room() <= 0
        || Descriptors.areUsedUp(newcomers.get() + readers.stream().mapToLong(Descriptors::of).sum());
  }

  private long room() {
    return Math.min(openMax - connections.count(), waitingMax - handshakes.count());
  }
}
