package dev.agwp.server.request;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The heap that clients may occupy together (ADR-0058). All sizes are estimates in bytes.
 *
 * <p>Each {@link Use} is limited to a share of the total. The shares overlap, and a use gets less than its share
 * while the other uses leave less. The budget only counts: the owner of a {@link Reservation} checks {@link #limit} and decides what to reject.
 */
public final class MemoryBudget {
  private static final int SHARE_PARTS = 12;
  private static final Use[] USES = Use.values();

  private final long totalBytes;
  private final Map<Use, AtomicLong> bytesByUse = new EnumMap<>(Use.class);
  private final AtomicLong unreadBytes = new AtomicLong();
  private Reservation overdraft = reserve(Use.REQUESTS);

  /** What memory is reserved for. */
  public enum Use {
    /** TLS handshakes and incomplete records. */
    TLS(2),
    /** Requests that are still arriving, or waiting for a thread. */
    INCOMING(5),
    /** Requests from the parsing of the body until the client has read the response. */
    REQUESTS(8);

    private final int twelfths;

    Use(int twelfths) {
      this.twelfths = twelfths;
    }
  }

  public MemoryBudget(long totalBytes) {
    this.totalBytes = totalBytes;
    for (Use use : USES) {
      bytesByUse.put(use, new AtomicLong());
    }
  }

  /** Returns a new, empty reservation. */
  public Reservation reserve(Use use) {
    return new Reservation(use, false);
  }

  /** Returns a new, empty reservation of {@link Use#REQUESTS} for responses that have been written but not yet read by the client. */
  public Reservation reserveUnread() {
    return new Reservation(Use.REQUESTS, true);
  }

  /** The part of {@link Use#REQUESTS} that unread responses use. */
  long unread() {
    return unreadBytes.get();
  }

  /** The sum of all reservations for this use. */
  public long used(Use use) {
    return counter(use).get();
  }

  private AtomicLong counter(Use use) {
    return Objects.requireNonNull(bytesByUse.get(use));
  }

  /** The most that this use may have now: its share, or what the other uses leave of the total. */
  public long limit(Use use) {
    long left = totalBytes;
    for (Use other : USES) {
      // One oversized request may exceed its share, but must not take the memory of the other uses with it.
      left -= other == use ? 0 : Math.min(used(other), share(other));
    }
    return Math.max(0, Math.min(share(use), left));
  }

  private long share(Use use) {
    return totalBytes * use.twelfths / SHARE_PARTS;
  }

  /** Whether the reservation may exceed the limit with this size. One reservation at a time may, up to the total. */
  synchronized boolean tryOverdraw(Reservation reservation, long bytes) {
    if (overdraft.bytes() == 0) {
      overdraft = reservation;
    }
    return overdraft == reservation && bytes <= totalBytes;
  }

  /** A resizable part of the budget. Thread-safe. */
  public final class Reservation {
    private final Use use;
    private final boolean isUnread;
    private volatile long bytes;
    private volatile boolean closed;

    private Reservation(Use use, boolean isUnread) {
      this.use = use;
      this.isUnread = isUnread;
    }

    public long bytes() {
      return bytes;
    }

    /** Sets the size, whether or not the budget has room. Has no effect after {@link #close}. */
    public synchronized void resize(long newBytes) {
      if (!closed && newBytes != bytes) {
        counter(use).addAndGet(newBytes - bytes);
        if (isUnread) {
          unreadBytes.addAndGet(newBytes - bytes);
        }
        bytes = newBytes;
      }
    }

    /** Returns the memory for good, so that a thread that is still working for a closed connection cannot leak it. */
    public synchronized void close() {
      resize(0);
      closed = true;
    }

    public boolean isClosed() {
      return closed;
    }
  }
}
