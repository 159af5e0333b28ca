package dev.agwp.server.allowance;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** What was last read from a connection at once. It is kept whole until every request in it is answered, and may hold thousands. */
public final class LastRead {
  /** No more than the head of one request may have. It is not counted, so that most requests touch nothing that is shared. */
  private static final int SMALL_BYTES = 16 * 1024;

  private final AtomicLong allBytes;
  private final AtomicInteger bytes = new AtomicInteger();
  private volatile boolean wasIdle;

  /** @param allBytes of the requests of all clients, among which it counts */
  public LastRead(AtomicLong allBytes) {
    this.allBytes = allBytes;
  }

  /** In place of the one before. */
  public void was(int readBytes) {
    wasIdle = false;
    int counted = readBytes > SMALL_BYTES ? readBytes : 0;
    if (counted != bytes.get()) {
      allBytes.addAndGet(counted - bytes.getAndSet(counted));
    }
  }

  /** More of a body, whose head keeps the read in which it came. */
  public void wentOn(int readBytes) {
    was(Math.max(readBytes, bytes.get()));
  }

  /** Now and then. Idle once is not enough to let go: so is a connection between a read and its first request, and between two of those. */
  public void isLookedAt(boolean isIdle) {
    if (isIdle && wasIdle) {
      isLetGo();
    }
    wasIdle = isIdle;
  }

  public void isLetGo() {
    was(0);
  }

  public boolean isLarge() {
    return bytes.get() > 0;
  }
}
