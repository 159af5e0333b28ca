package dev.agwp.server.http.grizzly;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntSupplier;

/** What was written to one client and is not taken, and the memory that this holds. */
final class Unread {
  /** With TLS: its records, each in a larger buffer, and a copy of them. */
  static final long MEMORY_PER_BYTE_MAX = 3;
  /** Without: twice what it takes, or they would leave too little of the heap to bodies. */
  private static final long MEMORY_PER_PLAIN_BYTE = 2;
  /** A write of a few bytes keeps whole buffers. This is over twice as much, since such answers need no credential. */
  static final long MEMORY_PER_WRITE_MIN = 32 * 1024;
  /** The kernel takes more only once a good part of its own buffer is sent. */
  static final Duration STALLED_AFTER = Duration.ofSeconds(5);

  private final IntSupplier bytes;
  private final BooleanSupplier isEncrypted;
  /** Those that may not be taken whole, the oldest first; and their bytes and memory together. */
  private final Deque<Write> writes = new ArrayDeque<>();
  private long writtenBytes;
  private volatile long memory;
  /** By these it is told for how long the client has taken nothing. */
  private volatile int bytesLastSeen;
  private volatile long stillSinceNanos = System.nanoTime();
  /** And by these for how long it has not taken all. */
  private volatile boolean isSeen;
  private volatile long seenSinceNanos;

  private record Write(long bytes, long memory) {}

  /** @param bytes that wait to be sent */
  Unread(IntSupplier bytes, BooleanSupplier isEncrypted) {
    this.bytes = bytes;
    this.isEncrypted = isEncrypted;
  }

  public int bytes() {
    return bytes.getAsInt();
  }

  /**
   * Before so many more are written.
   *
   * @return the memory that they hold
   */
  public synchronized long grows(long moreBytes) {
    int left = bytes();
    if (left == 0) {
      stillSinceNanos = System.nanoTime();
      bytesLastSeen = 0;
    }
    // More is sent than is counted here, by headers and records: so none is forgotten too soon.
    while (!writes.isEmpty() && writtenBytes - writes.getFirst().bytes() >= left) {
      Write taken = writes.removeFirst();
      writtenBytes -= taken.bytes();
      memory -= taken.memory();
    }
    long perByte = isEncrypted.getAsBoolean() ? MEMORY_PER_BYTE_MAX : MEMORY_PER_PLAIN_BYTE;
    Write more = new Write(moreBytes, Math.max(MEMORY_PER_WRITE_MIN, moreBytes * perByte));
    writes.addLast(more);
    writtenBytes += more.bytes();
    memory += more.memory();
    return more.memory();
  }

  /** An answer holds all of its memory until its last byte is taken. */
  public long heldBytes() {
    int left = bytes();
    return left == 0 ? 0 : Math.max(left, memory);
  }

  /** The client has taken all of its answers. */
  public void isTaken() {
    isSeen = false;
  }

  /** Whether answers wait to be taken for longer than that; looked at now and then. */
  public boolean isOlderThan(Duration limit, long nowNanos) {
    if (bytes() == 0) {
      isSeen = false;
      return false;
    }
    if (!isSeen) {
      seenSinceNanos = nowNanos;
      isSeen = true;
    }
    return nowNanos - seenSinceNanos >= limit.toNanos();
  }

  /** For how long the client was not seen to take anything. */
  private long stillNanos(long nowNanos) {
    int left = bytes();
    if (left < bytesLastSeen) {
      stillSinceNanos = nowNanos;
    }
    bytesLastSeen = left;
    return nowNanos - stillSinceNanos;
  }

  private record Seen<C>(C client, long heldBytes, long stillNanos) {}

  /**
   * The clients that are to go, first those who have taken nothing for the longest. All together may hold twice as much as those who are stalled: so
   * some who read nothing leave room for those who do.
   */
  public static <C> List<C> beyond(long stalledBytesMax, Collection<C> clients, Function<C, Unread> unreadOf, long nowNanos) {
    List<Seen<C>> behind = new ArrayList<>();
    for (C client : clients) {
      Unread unread = unreadOf.apply(client);
      long heldBytes = unread.heldBytes();
      if (heldBytes > 0) {
        behind.add(new Seen<>(client, heldBytes, unread.stillNanos(nowNanos)));
      }
    }
    behind.sort(Comparator.comparingLong(Seen::stillNanos));
    long allBytes = 0;
    long stalledBytes = 0;
    List<C> toGo = new ArrayList<>();
    for (Seen<C> each : behind) {
      long ifStalled = each.stillNanos() < STALLED_AFTER.toNanos() ? 0 : each.heldBytes();
      if (allBytes + each.heldBytes() > 2 * stalledBytesMax || stalledBytes + ifStalled > stalledBytesMax) {
        toGo.add(each.client());
      } else {
        allBytes += each.heldBytes();
        stalledBytes += ifStalled;
      }
    }
    return toGo;
  }
}
