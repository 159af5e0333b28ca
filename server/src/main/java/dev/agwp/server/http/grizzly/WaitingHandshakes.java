package dev.agwp.server.http.grizzly;

import java.util.Comparator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import org.glassfish.grizzly.CloseListener;
import org.glassfish.grizzly.CloseType;
import org.glassfish.grizzly.Closeable;
import org.glassfish.grizzly.Connection;
import org.glassfish.grizzly.Grizzly;
import org.glassfish.grizzly.attributes.Attribute;
import org.glassfish.grizzly.nio.NIOConnection;
import org.glassfish.grizzly.nio.SelectorRunner;

/**
 * The handshakes that clients have asked for, until the thread that reads them has time: each takes it milliseconds. The oldest goes first, but now
 * and then the newest, so that a probe or a holder does not wait for thousands. None is made for a client that has given up (ADR-0068).
 */
final class WaitingHandshakes {
  /** So nobody is passed by more than a third of those before it, though each who is served comes again at once. */
  private static final int NEWEST_EVERY = 4;
  private static final Attribute<Long> NUMBER = Grizzly.DEFAULT_ATTRIBUTE_BUILDER.createAttribute("agwp.number");

  private final Map<SelectorRunner, Line> lines = new ConcurrentHashMap<>();
  private final AtomicLong accepted = new AtomicLong();

  /** Hundreds are read between two turns, in the order of their hash codes. So among them it counts when they were accepted. */
  private record Place(long turn, long number) {
    static final Comparator<Place> OLDEST_FIRST = Comparator.comparingLong(Place::turn).thenComparingLong(Place::number);
  }

  /** Of one reader, which alone counts; a connection is closed by any thread. */
  private static final class Line {
    private final NavigableMap<Place, Runnable> waiting = new ConcurrentSkipListMap<>(Place.OLDEST_FIRST);
    private long turns;
  }

  /** To be told of each connection that is accepted, before it is read. */
  public void expect(Connection<?> connection) {
    NUMBER.set(connection, accepted.incrementAndGet());
  }

  /** By the reader of that connection, which also runs {@code begin}, unless it is closed before. */
  public void add(Connection<?> connection, Runnable begin) {
    Line line = lineOf(((NIOConnection) connection).getSelectorRunner());
    Place place = new Place(line.turns, NUMBER.get(connection));
    line.waiting.put(place, begin);
    connection.addCloseListener((CloseListener<Closeable, CloseType>) (closed, how) -> line.waiting.remove(place));
  }

  /** By a reader, each time before it looks at its connections. */
  public void beginOne(SelectorRunner reader) {
    Line line = lineOf(reader);
    Map.Entry<Place, Runnable> next = ++line.turns % NEWEST_EVERY == 0 ? line.waiting.pollLastEntry() : line.waiting.pollFirstEntry();
    if (next != null) {
      next.getValue().run();
      reader.getSelector().wakeup();
    }
  }

  public int count() {
    return lines.values().stream().mapToInt(line -> line.waiting.size()).sum();
  }

  private Line lineOf(SelectorRunner reader) {
    return lines.computeIfAbsent(reader, any -> new Line());
  }
}
