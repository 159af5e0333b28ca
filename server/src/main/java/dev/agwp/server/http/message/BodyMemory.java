package dev.agwp.server.http.message;

import dev.agwp.server.problem.ApiException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory for what request bodies hold while they are worked on, of all clients together. A body of many small values takes many times
 * its bytes once it is read, so a handful could use up the heap and take the whole server down.
 */
public final class BodyMemory {
  /** Of the bytes themselves: as they came, as text, and as the strings in it. */
  private static final long BYTES_PER_BYTE = 5;
  /** What a value of JSON takes at most while it is read. */
  private static final long BYTES_PER_VALUE = 160;
  /** Of Protobuf: an empty message as its parser makes it, and again in a tree. */
  private static final long BYTES_PER_FIELD = 320;
  /** What each worker may need beside: a hundred heartbeats in one call are never refused for the large bodies of others. */
  private static final long NOT_COUNTED_BYTES = 512 * 1024;

  private final long bytesMax;
  private final AtomicLong taken = new AtomicLong();
  private final ThreadLocal<Long> ofThread = new ThreadLocal<>();

  public BodyMemory(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /**
   * Takes what this body may need, until {@link #release} on the same thread. The largest is let in when no other is there.
   *
   * @param fields how many it has as Protobuf; 0 for JSON
   * @throws ApiException {@code unavailable} while others hold too much
   */
  void take(byte[] body, int fields) {
    long all = needed(body) + fields * BYTES_PER_FIELD;
    if (all <= NOT_COUNTED_BYTES) {
      return;
    }
    long needed = Math.min(all, bytesMax);
    if (taken.addAndGet(needed) > bytesMax) {
      taken.addAndGet(-needed);
      throw BodyLimit.tooMuchAtOnce();
    }
    ofThread.set(needed);
  }

  /** The request of this thread has been worked on. */
  public void release() {
    Long needed = ofThread.get();
    if (needed != null) {
      ofThread.remove();
      taken.addAndGet(-needed);
    }
  }

  private static long needed(byte[] body) {
    long values = 0;
    for (byte one : body) {
      if (one == ',' || one == ':' || one == '{' || one == '[') {
        values++;
      }
    }
    return body.length * BYTES_PER_BYTE + values * BYTES_PER_VALUE;
  }
}
