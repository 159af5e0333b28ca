package dev.agwp.server.http.tls;

import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import org.glassfish.grizzly.CloseListener;
import org.glassfish.grizzly.CloseType;
import org.glassfish.grizzly.Closeable;
import org.glassfish.grizzly.Connection;
import org.glassfish.grizzly.nio.NIOConnection;
import org.glassfish.grizzly.nio.SelectorRunner;

/**
 * The handshakes that clients have asked for, until the thread that reads them has time: each takes it milliseconds. The newest goes first, so that
 * a probe or a holder does not wait for thousands that came before it, and none is made for a client that has given up (ADR-0068).
 */
public final class WaitingHandshakes {
  /** For each reader, by the order in which they came. */
  private final Map<SelectorRunner, NavigableMap<Long, Runnable>> lines = new ConcurrentHashMap<>();
  private final AtomicLong came = new AtomicLong();

  /** @param begin is run by the reader of that connection, unless it is closed before */
  public void add(Connection<?> connection, Runnable begin) {
    NavigableMap<Long, Runnable> line = lineOf(((NIOConnection) connection).getSelectorRunner());
    long place = came.incrementAndGet();
    line.put(place, begin);
    connection.addCloseListener((CloseListener<Closeable, CloseType>) (closed, how) -> line.remove(place));
  }

  /** To be called by a reader each time before it looks at its connections. */
  public void beginOne(SelectorRunner reader) {
    Map.Entry<Long, Runnable> newest = lineOf(reader).pollLastEntry();
    if (newest != null) {
      newest.getValue().run();
      reader.getSelector().wakeup();
    }
  }

  public int count() {
    return lines.values().stream().mapToInt(Map::size).sum();
  }

  private NavigableMap<Long, Runnable> lineOf(SelectorRunner reader) {
    return lines.computeIfAbsent(reader, any -> new ConcurrentSkipListMap<>());
  }
}
