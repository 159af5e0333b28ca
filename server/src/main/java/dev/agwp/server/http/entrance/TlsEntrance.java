package dev.agwp.server.http.entrance;

import dev.agwp.server.http.connection.Limits;
import dev.agwp.server.http.connection.OpenConnections;
import dev.agwp.server.http.tls.WaitingHandshakes;
import java.io.IOException;
import java.nio.channels.SelectableChannel;
import org.glassfish.grizzly.CompletionHandler;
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
  /** One may wait for each so many of {@link Limits#heldBytesMax}. It takes a third of them. */
  private static final int BYTES_PER_WAITING = 32 * 1024;

  private final OpenConnections connections;
  private final WaitingHandshakes handshakes;
  private final Limits limits;
  private volatile SelectorRunner acceptor;
  private volatile TCPNIOServerConnection port;
  /** Of the acceptor alone: whether one has come since it last asked. */
  private boolean oneCame;

  public TlsEntrance(OpenConnections connections, WaitingHandshakes handshakes, Limits limits) {
    this.connections = connections;
    this.handshakes = handshakes;
    this.limits = limits;
  }

  @Override
  public void registerChannelAsync(SelectorRunner runner, SelectableChannel channel, int interest, Object attachment,
      CompletionHandler<RegisterChannelResult> registered) {
    if (attachment instanceof TCPNIOServerConnection bound) {
      port = bound;
      acceptor = runner;
    } else {
      oneCame = true;
    }
    super.registerChannelAsync(runner, channel, interest, attachment, registered);
  }

  @Override
  public boolean preSelect(SelectorRunner runner) throws IOException {
    if (runner == acceptor && oneCame) {
      acceptAhead();
    }
    handshakes.beginOne(runner);
    return super.preSelect(runner);
  }

  /** Grizzly takes one each time that it has asked which are ready, so no faster than handshakes are made. */
  private void acceptAhead() {
    for (long left = Math.min(AT_A_TIME_MAX, room() / PARTS_OF_ROOM); left > 0 && oneCame; left--) {
      oneCame = false;
      Entrance.acceptOne(port);
    }
  }

  /** Half of the places are left: else some would be one too many only for having been accepted early. */
  private long room() {
    long places = Math.min(limits.connectionsMax(), limits.connectionsPerAddressMax()) / 2 - connections.count();
    return Math.min(places, limits.heldBytesMax() / BYTES_PER_WAITING - handshakes.count());
  }
}
