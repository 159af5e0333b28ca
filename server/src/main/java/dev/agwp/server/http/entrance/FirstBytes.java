package dev.agwp.server.http.entrance;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.glassfish.grizzly.Buffer;
import org.glassfish.grizzly.Connection;
import org.glassfish.grizzly.Grizzly;
import org.glassfish.grizzly.attributes.Attribute;
import org.glassfish.grizzly.filterchain.BaseFilter;
import org.glassfish.grizzly.filterchain.FilterChainContext;
import org.glassfish.grizzly.filterchain.NextAction;
import org.glassfish.grizzly.memory.Buffers;
import org.glassfish.grizzly.memory.MemoryManager;

/** A look at how a connection begins, before Grizzly has it. Java cannot look without taking, so this filter puts back what was taken. */
public final class FirstBytes extends BaseFilter {
  private static final int LENGTH = 7;
  private static final Set<String> OF_PROBES = Set.of("GET /he", "GET /re", "HEAD /h", "HEAD /r");
  private static final Attribute<ByteBuffer> TAKEN = Grizzly.DEFAULT_ATTRIBUTE_BUILDER.createAttribute("agwp.firstBytes");

  enum Seen { PROBE, OTHER, TOO_LITTLE }

  static Seen look(Connection<?> connection, SocketChannel channel) {
    try {
      // A byte stays, or Grizzly would not learn that there is something to read.
      if (channel.socket().getInputStream().available() <= LENGTH) {
        return Seen.TOO_LITTLE;
      }
      ByteBuffer first = ByteBuffer.allocate(LENGTH);
      channel.read(first);
      TAKEN.set(connection, first.flip());
      return OF_PROBES.contains(new String(first.array(), StandardCharsets.ISO_8859_1)) ? Seen.PROBE : Seen.OTHER;
    } catch (IOException reset) {
      // Its reader will close it.
      return Seen.OTHER;
    }
  }

  @Override
  public NextAction handleRead(FilterChainContext context) {
    if (TAKEN.isSet(context.getConnection())) {
      MemoryManager<?> memory = context.getMemoryManager();
      Buffer rest = context.getMessage();
      context.setMessage(Buffers.appendBuffers(memory, Buffers.wrap(memory, TAKEN.remove(context.getConnection())), rest));
    }
    return context.getInvokeAction();
  }
}
