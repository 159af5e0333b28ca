package dev.agwp.server.http.grizzly;

import jakarta.annotation.Nullable;
import java.io.IOException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.glassfish.grizzly.CompletionHandler;
import org.glassfish.grizzly.EmptyCompletionHandler;
import org.glassfish.grizzly.nio.RegisterChannelResult;
import org.glassfish.grizzly.nio.SelectorRunner;
import org.glassfish.grizzly.nio.transport.TCPNIOServerConnection;

/**
 * Accepts connections in batches, and pauses while file descriptors or the memory for TLS handshakes are exhausted. Grizzly alone accepts one
 * connection per round of its selector, so a health check would wait in the kernel's backlog until a whole burst had been served.
 *
 * <p>Each selector thread also performs one waiting TLS handshake per round, after its other reads (ADR-0068).
 */
final class Acceptor extends LastingSelectors {
  private static final int MAX_BATCH = 128;
  /** A batch uses only part of the room, because the latest connections are not counted yet. */
  private static final int BATCHES_PER_ROOM = 8;
  /** One handshake may wait for each this many bytes of the memory budget. It uses about a ninth of them. */
  private static final int BUDGET_PER_HANDSHAKE = 96 * 1024;
  /** This many may wait even without room, so that no selector thread is idle. */
  private static final int MIN_WAITING = 8 * Runtime.getRuntime().availableProcessors();

  private final OpenConnections connections;
  private final WaitingHandshakes handshakes;
  /** Half of the connection limit, so that no connection is rejected only because it was accepted early. */
  private final long maxOpen;
  private final long maxWaiting;
  private final Set<SelectorRunner> selectors = ConcurrentHashMap.newKeySet();
  /** Connections that are accepted but not yet registered with a selector. */
  private final AtomicInteger unregistered = new AtomicInteger();
  @Nullable
  private volatile TCPNIOServerConnection port;
  /** Whether the latest accept returned a connection. Only the accepting thread uses this field. */
  private boolean accepted;

  Acceptor(OpenConnections connections, WaitingHandshakes handshakes, Limits limits) {
    this.connections = connections;
    this.handshakes = handshakes;
    maxOpen = Math.min(Descriptors.MAX, Math.min(limits.connectionsMax(), limits.connectionsPerAddressMax())) / 2;
    maxWaiting = limits.memoryBytes() / BUDGET_PER_HANDSHAKE;
  }

  /** Whether an accepted connection has yet to be read. */
  public boolean hasUnregistered() {
    return unregistered.get() > 0;
  }

  @Override
  public void registerChannelAsync(SelectorRunner runner, SelectableChannel channel, int interest, Object attachment,
      CompletionHandler<RegisterChannelResult> registered) {
    if (attachment instanceof TCPNIOServerConnection bound) {
      port = bound;
      super.registerChannelAsync(runner, channel, interest, attachment, registered);
      return;
    }
    accepted = true;
    selectors.add(runner);
    unregistered.incrementAndGet();
    super.registerChannelAsync(runner, channel, interest, attachment, new EmptyCompletionHandler<>() {
      @Override
      public void completed(RegisterChannelResult result) {
        registered.completed(result);
        unregistered.decrementAndGet();
      }

      @Override
      public void failed(Throwable cause) {
        cancelled();
      }

      @Override
      public void cancelled() {
        try {
          channel.close();
        } catch (IOException alreadyBroken) {
          // The descriptor is released either way.
        }
        unregistered.decrementAndGet();
      }
    });
  }

  @Override
  public boolean preSelect(SelectorRunner runner) throws IOException {
    TCPNIOServerConnection listening = port;
    if (listening != null && runner == listening.getSelectorRunner() && accepted) {
      acceptBatch(listening);
    }
    handshakes.beginOne(runner);
    return super.preSelect(runner);
  }

  private void acceptBatch(TCPNIOServerConnection listening) {
    try {
      for (long left = Math.min(MAX_BATCH, room() / BATCHES_PER_ROOM); left > 0 && accepted && !isFull(); left--) {
        accepted = false;
        listening.onAccept();
      }
    } catch (IOException failed) {
      // The port is closed, or Grizzly will report the same error on its next accept.
    }
  }

  @Override
  public Set<SelectionKey> select(SelectorRunner runner) throws IOException {
    Set<SelectionKey> ready = super.select(runner);
    TCPNIOServerConnection listening = port;
    if (listening != null && ready.contains(listening.getSelectionKey()) && isFull()) {
      ready.remove(listening.getSelectionKey());
      if (ready.isEmpty()) {
        LockSupport.parkNanos(Descriptors.PAUSE_NANOS);
      }
    }
    return ready;
  }

  private boolean isFull() {
    return (handshakes.count() + unregistered.get() >= MIN_WAITING && room() <= 0)
        || Descriptors.areUsedUp(unregistered.get() + selectors.stream().mapToLong(Descriptors::of).sum());
  }

  private long room() {
    return Math.min(maxOpen - connections.count(), maxWaiting - handshakes.count()) - unregistered.get();
  }
}
