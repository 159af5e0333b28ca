package dev.agwp.server.http.entrance;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
  /** Fewer tell nothing. The most have the method and the path of any call about one job or lease. */
  private static final int LENGTH_MIN = "GET /healthz ".length();
  private static final int LENGTH_MAX = 80;
  private static final Pattern PATH = Pattern.compile("[A-Z]+ (/[^ ?]*)[ ?]");
  private static final Attribute<ByteBuffer> TAKEN = Grizzly.DEFAULT_ATTRIBUTE_BUILDER.createAttribute("agwp.firstBytes");

  static Seen look(Connection<?> connection, SocketChannel channel) {
    try {
      // A byte stays, or Grizzly would not learn that there is something to read.
      int length = Math.min(LENGTH_MAX, channel.socket().getInputStream().available() - 1);
      if (length < LENGTH_MIN) {
        return Seen.TOO_LITTLE;
      }
      ByteBuffer first = ByteBuffer.allocate(length);
      channel.read(first);
      TAKEN.set(connection, first.flip());
      Matcher path = PATH.matcher(new String(first.array(), StandardCharsets.ISO_8859_1));
      return path.lookingAt() ? Seen.of(path.group(1)) : Seen.OTHER;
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
