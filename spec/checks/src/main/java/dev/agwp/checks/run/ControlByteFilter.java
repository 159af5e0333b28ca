package dev.agwp.checks.run;

import java.io.IOException;
import java.io.InputStream;

/** Replaces the control characters that XML forbids. Node and Jest copy them from the output of tests into their reports. */
final class ControlByteFilter extends InputStream {
  /** DEL, which XML allows. */
  static final char PLACEHOLDER = 0x7f;

  private final InputStream content;
  private int firstByte = -1;

  ControlByteFilter(InputStream content) {
    this.content = content;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
  }

  @Override
  public int read(byte[] buffer, int offset, int length) throws IOException {
    int count = content.read(buffer, offset, length);
    if (firstByte < 0 && count > 0) {
      firstByte = Byte.toUnsignedInt(buffer[offset]);
    }
    // After a byte order mark of UTF-16, such bytes are halves of ordinary characters.
    for (int i = offset; firstByte < 0xfe && i < offset + count; i++) {
      if (buffer[i] >= 0 && buffer[i] < ' ' && "\t\n\r".indexOf(buffer[i]) < 0) {
        buffer[i] = (byte) PLACEHOLDER;
      }
    }
    return count;
  }
}
