package dev.agwp.server.allowance;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntSupplier;

/** What was written to one client and is not taken, and the memory that this holds. */
public final class Unread {
  /** With TLS: its records, each in a larger buffer, and a copy of them. */
  static final long MEMORY_PER_BYTE_MAX = 3;

  private final IntSupplier bytes;
  private final BooleanSupplier isEncrypted;
  /** Since there last was nothing to take. */
  private volatile long writtenBytes;
  private volatile long writtenSinceNanos;
  private volatile boolean isSeen;
  private volatile long seenSinceNanos;

  /** @param bytes that wait to be sent */
  public Unread(IntSupplier bytes, BooleanSupplier isEncrypted) {
    this.bytes = bytes;
    this.isEncrypted = isEncrypted;
  }

  public int bytes() {
    return bytes.getAsInt();
  }

  /** Before so many more are written, by one thread at a time. */
  public void grows(long moreBytes) {
    if (bytes() == 0) {
      writtenSinceNanos = System.nanoTime();
      writtenBytes = moreBytes;
    } else {
      writtenBytes += moreBytes;
    }
  }

  /** An answer holds all of its memory until its last byte is taken. */
  public long heldBytes() {
    int left = bytes();
    return left == 0 ? 0 : Math.max(left, writtenBytes) * (isEncrypted.getAsBoolean() ? MEMORY_PER_BYTE_MAX : 1);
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

  private record Seen<C>(C client, long bytes, long heldBytes, long ageNanos) {}

  /**
   * The clients that are to go, so that all others hold no more than this: those who have left their answers lying for the longest. The largest
   * answer counts only as it is sent, since {@link AnswerMemory} lets one have more than is left.
   */
  public static <C> List<C> beyond(long heldBytesMax, Collection<C> clients, Function<C, Unread> unreadOf) {
    long nowNanos = System.nanoTime();
    List<Seen<C>> left = new ArrayList<>();
    for (C client : clients) {
      Unread unread = unreadOf.apply(client);
      long heldBytes = unread.heldBytes();
      if (heldBytes > 0) {
        left.add(new Seen<>(client, unread.bytes(), heldBytes, nowNanos - unread.writtenSinceNanos));
      }
    }
    Seen<C> largest = left.stream().max(Comparator.comparingLong(Seen::heldBytes)).orElse(null);
    left.sort(Comparator.comparingLong(Seen::ageNanos));
    long allBytes = 0;
    List<C> toGo = new ArrayList<>();
    for (Seen<C> each : left) {
      long counted = each == largest ? each.bytes() : each.heldBytes();
      if (allBytes + counted > heldBytesMax) {
        toGo.add(each.client());
      } else {
        allBytes += counted;
      }
    }
    return toGo;
  }
}
