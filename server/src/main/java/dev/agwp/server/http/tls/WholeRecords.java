package dev.agwp.server.http.tls;

import javax.net.ssl.SSLException;
import org.glassfish.grizzly.Buffer;
import org.glassfish.grizzly.Connection;
import org.glassfish.grizzly.Grizzly;
import org.glassfish.grizzly.attributes.Attribute;
import org.glassfish.grizzly.memory.Buffers;
import org.glassfish.grizzly.ssl.SSLUtils;

/** Keeps the beginning of a TLS record aside until its end has come. Grizzly would keep 33 KB for each read of it, be that of one byte. */
public final class WholeRecords {
  /** With its header (RFC 5246, 6.2.3). */
  private static final int RECORD_BYTES_MAX = 5 + (1 << 14) + 2048;
  private static final Attribute<byte[]> BEGUN = Grizzly.DEFAULT_ATTRIBUTE_BUILDER.createAttribute("agwp.record");

  private WholeRecords() {}

  /**
   * The records that are whole with what was read; there may be none.
   *
   * @throws SSLException when that is no TLS
   */
  public static Buffer with(Connection<?> connection, Buffer read) throws SSLException {
    byte[] begun = BEGUN.remove(connection);
    Buffer bytes = begun == null ? read : joined(connection, begun, read);
    int start = bytes.position();
    for (int size = size(bytes); size >= 0 && size <= bytes.remaining(); size = size(bytes)) {
      bytes.position(bytes.position() + size);
    }
    int end = bytes.position();
    if (bytes.hasRemaining()) {
      byte[] rest = new byte[bytes.remaining()];
      bytes.get(rest);
      BEGUN.set(connection, rest);
    }
    return bytes.position(start).limit(end);
  }

  private static Buffer joined(Connection<?> connection, byte[] begun, Buffer read) {
    byte[] both = new byte[begun.length + read.remaining()];
    System.arraycopy(begun, 0, both, 0, begun.length);
    read.get(both, begun.length, read.remaining());
    read.tryDispose();
    return Buffers.wrap(connection.getMemoryManager(), both);
  }

  /** Of the next record; -1 while its header is not whole. */
  private static int size(Buffer bytes) throws SSLException {
    int size = SSLUtils.getSSLPacketSize(bytes);
    if (size > RECORD_BYTES_MAX) {
      throw new SSLException("a record is too long");
    }
    return size;
  }
}
