package dev.agwp.server.http.grizzly;

import dev.agwp.server.request.MemoryBudget;
import dev.agwp.server.request.MemoryBudget.Reservation;
import dev.agwp.server.request.MemoryBudget.Use;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.glassfish.grizzly.Connection;

/**
 * The memory for handshakes and unfinished records, of all clients together. Where it is used up, those are closed that have not got on for the
 * longest: the record of an honest client is whole in a moment.
 */
final class RecordMemory {
  private final MemoryBudget budget;
  private final Reservation reservation;
  /** In the order in which they last got on. */
  private final Map<Connection<?>, Long> held = new LinkedHashMap<>();
  private long bytes;

  RecordMemory(MemoryBudget budget) {
    this.budget = budget;
    reservation = budget.reserve(Use.TLS);
  }

  /** @param gotOn whether data of it has come since it was last told */
  void holds(Connection<?> connection, long heldBytes, boolean gotOn) {
    tooMany(connection, heldBytes, gotOn).forEach(Connection::terminateSilently);
  }

  private synchronized List<Connection<?>> tooMany(Connection<?> connection, long heldBytes, boolean gotOn) {
    bytes -= held.getOrDefault(connection, 0L);
    boolean counts = heldBytes > 0 && connection.isOpen();
    if (gotOn || !counts) {
      held.remove(connection);
    }
    if (counts) {
      held.put(connection, heldBytes);
      bytes += heldBytes;
    }
    List<Connection<?>> toClose = new ArrayList<>();
    for (Iterator<Map.Entry<Connection<?>, Long>> all = held.entrySet().iterator(); bytes > budget.limit(Use.TLS); all.remove()) {
      Map.Entry<Connection<?>, Long> first = all.next();
      bytes -= first.getValue();
      toClose.add(first.getKey());
    }
    reservation.resize(bytes);
    return toClose;
  }
}
