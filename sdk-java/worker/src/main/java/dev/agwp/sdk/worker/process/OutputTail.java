package dev.agwp.sdk.worker.process;

import dev.agwp.sdk.Outcome;
import dev.agwp.sdk.nullness.NullMarked;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** The last of what a command prints, however much that is. Bytes that are not UTF-8 become U+FFFD, U+0000 too. */
@NullMarked
public final class OutputTail extends OutputStream {
  private static final int CHARS_MAX = Outcome.TEXT_CHARS_MAX;
  /** A character needs up to three bytes, and trailing whitespace does not count. */
  private static final int KEPT_BYTES = 8 * CHARS_MAX;

  private final byte[] tail = new byte[2 * KEPT_BYTES];
  private int size;

  @Override
  public void write(int octet) {
    write(new byte[] {(byte) octet}, 0, 1);
  }

  @Override
  public synchronized void write(byte[] bytes, int from, int length) {
    int count = Math.min(length, KEPT_BYTES);
    if (size + count > tail.length) {
      System.arraycopy(tail, size - KEPT_BYTES, tail, 0, KEPT_BYTES);
      size = KEPT_BYTES;
    }
    if (count < length) {
      size = 0;
    }
    System.arraycopy(bytes, from + length - count, tail, size, count);
    size += count;
  }

  /** The last characters, as many as the contract accepts in a summary. */
  public synchronized String text() {
    String clean = new String(tail, 0, size, StandardCharsets.UTF_8).stripTrailing().replace('\0', '\ufffd');
    int from = Math.max(0, clean.length() - CHARS_MAX);
    // Half a surrogate pair is no character.
    if (from > 0 && Character.isLowSurrogate(clean.charAt(from))) {
      from++;
    }
    return clean.substring(from);
  }
}
