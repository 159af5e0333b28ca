package dev.agwp.server.http.grizzly;

import org.glassfish.grizzly.Buffer;
import org.glassfish.grizzly.http.HttpBrokenContentException;
import org.glassfish.grizzly.memory.Buffers;

/**
 * Takes the data out of a body in chunks (RFC 9112, 7.1), in whatever pieces its bytes come. Extensions and trailers are read over. Every line
 * ends with CR and LF, and so does the data of each chunk: what else could stand there a proxy may read as the next chunk.
 */
final class ChunkReader {
  /** More than any body has, and no overflow. */
  private static final int SIZE_DIGITS_MAX = 15;
  private static final int BITS_PER_DIGIT = 4;
  private static final int HEX = 16;

  private enum In { SIZE, EXTENSION, SIZE_END, DATA, DATA_END, AFTER_DATA, TRAILER, TRAILER_END, END }

  private In in = In.SIZE;
  private long size;
  private int digits;
  private boolean sized;
  private boolean quoted;
  private boolean escaped;
  /** Bytes of extensions and trailers until now. */
  private int aside;
  private final StringBuilder trailer = new StringBuilder();

  /**
   * The data that these bytes hold; what is behind the body stays in them.
   *
   * @throws HttpBrokenContentException when they are no chunks
   */
  Buffer read(Buffer bytes) {
    byte[] data = new byte[bytes.remaining()];
    int length = 0;
    while (bytes.hasRemaining() && in != In.END) {
      if (in == In.DATA) {
        int part = (int) Math.min(size, bytes.remaining());
        bytes.get(data, length, part);
        length += part;
        size -= part;
        in = size == 0 ? In.AFTER_DATA : In.DATA;
      } else {
        in = next(bytes.get());
      }
    }
    return Buffers.wrap(null, data, 0, length);
  }

  boolean isAtEnd() {
    return in == In.END;
  }

  private In next(byte b) {
    return switch (in) {
      case SIZE -> afterSize(b);
      case EXTENSION -> afterExtension(b);
      case SIZE_END -> {
        expect(b == '\n');
        digits = 0;
        sized = false;
        yield size == 0 ? In.TRAILER : In.DATA;
      }
      case AFTER_DATA -> {
        expect(b == '\r');
        yield In.DATA_END;
      }
      case DATA_END -> {
        expect(b == '\n');
        yield In.SIZE;
      }
      case TRAILER -> {
        if (b == '\r') {
          yield In.TRAILER_END;
        }
        trailer.append((char) (b & 0xff));
        yield readOver(b, In.TRAILER);
      }
      default -> {
        expect(b == '\n');
        yield afterTrailer();
      }
    };
  }

  private In afterSize(byte b) {
    if (b == '\r' || b == ';') {
      expect(digits > 0);
      return b == ';' ? In.EXTENSION : In.SIZE_END;
    }
    if (b == ' ' || b == '\t') {
      // Before a semicolon as the grammar has it; elsewhere since some clients fill up to a width.
      sized = digits > 0;
      return readOver(b, In.SIZE);
    }
    int digit = b < 0 ? -1 : Character.digit(b, HEX);
    expect(digit >= 0 && !sized && digits < SIZE_DIGITS_MAX);
    size = size << BITS_PER_DIGIT | digit;
    digits++;
    return In.SIZE;
  }

  /** A line that ends within quotes goes on for whoever reads them. */
  private In afterExtension(byte b) {
    if (b == '\r') {
      expect(!quoted);
      return In.SIZE_END;
    }
    quoted = b == '"' && !escaped ? !quoted : quoted;
    escaped = quoted && b == '\\' && !escaped;
    return readOver(b, In.EXTENSION);
  }

  private In readOver(byte b, In stays) {
    aside++;
    expect(aside <= Limits.CHUNKS_ASIDE_BYTES_MAX && !RequestHead.isControl(b));
    return stays;
  }

  private In afterTrailer() {
    if (trailer.isEmpty()) {
      return In.END;
    }
    expect(RequestHead.isHeader(trailer.toString()));
    trailer.setLength(0);
    return In.TRAILER;
  }

  private static void expect(boolean holds) {
    if (!holds) {
      throw new HttpBrokenContentException("the chunked encoding violates RFC 9112");
    }
  }
}
