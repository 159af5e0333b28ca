package dev.agwp.server.attestation;

import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * The memory for statements while they are read, an eighth of the heap. In a request they are base64, which does not tell how many values they
 * hold, so they have not been counted with its body. Reading waits for nothing but a processor, so to take turns costs little.
 */
final class ReadingRoom {
  /** Of JSON that is nothing but lists in lists. */
  private static final int BYTES_PER_BYTE = 64;
  private static final int NOT_COUNTED_BYTES = 8 * 1024;
  private static final int BYTES_MAX = (int) Math.min(Integer.MAX_VALUE, Runtime.getRuntime().maxMemory() / 8 / BYTES_PER_BYTE);
  private static final Semaphore FREE = new Semaphore(BYTES_MAX, true);

  private ReadingRoom() {}

  /** Waits until there is room for so many bytes of JSON. The largest is read when no other is. */
  static <T> T read(int bytes, Supplier<T> reading) {
    if (bytes <= NOT_COUNTED_BYTES) {
      return reading.get();
    }
    int taken = Math.min(bytes, BYTES_MAX);
    FREE.acquireUninterruptibly(taken);
    try {
      return reading.get();
    } finally {
      FREE.release(taken);
    }
  }
}
