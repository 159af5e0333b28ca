package dev.agwp.server.http.grizzly;

import dev.agwp.server.request.MemoryBudget;
import dev.agwp.server.request.MemoryBudget.Reservation;
import dev.agwp.server.request.MemoryBudget.Use;

/** What was last read from a connection at once. It is kept whole until every request in it is answered, and may hold thousands. */
final class LastRead {
  /** No more than the head of one request may have. It is not counted, so that most requests touch nothing that is shared. */
  private static final int SMALL_BYTES = 16 * 1024;

  private final Reservation memory;
  private volatile boolean wasIdle;

  LastRead(MemoryBudget budget) {
    memory = budget.reserve(Use.INCOMING);
  }

  /** In place of the one before. */
  void was(int readBytes) {
    wasIdle = false;
    memory.resize(readBytes > SMALL_BYTES ? readBytes : 0);
  }

  /** More of a body, whose head keeps the read in which it came. */
  void wentOn(int readBytes) {
    was(Math.max(readBytes, (int) memory.bytes()));
  }

  /** Now and then. Idle once is not enough to let go: so is a connection between a read and its first request, and between two of those. */
  void isLookedAt(boolean isIdle) {
    if (isIdle && wasIdle) {
      isLetGo();
    }
    wasIdle = isIdle;
  }

  void isLetGo() {
    was(0);
  }

  boolean isLarge() {
    return memory.bytes() > 0;
  }

  void close() {
    memory.close();
  }
}
