package dev.agwp.server.http.entrance;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.channels.SocketChannel;
import java.util.function.Consumer;
import org.glassfish.grizzly.CompletionHandler;
import org.glassfish.grizzly.Connection;
import org.glassfish.grizzly.EmptyCompletionHandler;
import org.glassfish.grizzly.nio.RegisterChannelResult;
import org.glassfish.grizzly.nio.SelectorRunner;

/** A connection from when it is accepted until a reader has it. */
final class Newcomer extends EmptyCompletionHandler<RegisterChannelResult> {
  final SocketChannel channel;
  final Connection<?> connection;
  final InetAddress address;
  /** The one whose turn it was. */
  final SelectorRunner reader;
  final long cameNanos = System.nanoTime();

  private final CompletionHandler<RegisterChannelResult> ofGrizzly;
  private final Consumer<InetAddress> toldOfEnd;

  Newcomer(SocketChannel channel, Connection<?> connection, SelectorRunner reader, CompletionHandler<RegisterChannelResult> ofGrizzly,
      Consumer<InetAddress> toldOfEnd) {
    this.channel = channel;
    this.connection = connection;
    this.address = channel.socket().getInetAddress();
    this.reader = reader;
    this.ofGrizzly = ofGrizzly;
    this.toldOfEnd = toldOfEnd;
  }

  @Override
  public void completed(RegisterChannelResult result) {
    ofGrizzly.completed(result);
    toldOfEnd.accept(address);
  }

  @Override
  public void failed(Throwable why) {
    turnAway();
  }

  @Override
  public void cancelled() {
    turnAway();
  }

  void turnAway() {
    try {
      channel.close();
    } catch (IOException gone) {
      // It is closed all the same.
    }
    toldOfEnd.accept(address);
  }
}
