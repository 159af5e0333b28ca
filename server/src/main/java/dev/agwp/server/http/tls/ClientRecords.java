package dev.agwp.server.http.tls;

import java.io.IOException;
import java.util.Arrays;
import java.util.function.LongPredicate;
import javax.net.ssl.SSLException;
import org.glassfish.grizzly.Buffer;
import org.glassfish.grizzly.memory.Buffers;
import org.glassfish.grizzly.memory.MemoryManager;
import org.glassfish.grizzly.ssl.SSLUtils;

/** The records of TLS that one client sends: it cuts them apart, and limits those that are no part of a request, which no other limit sees. */
public final class ClientRecords {
  /** With its header (RFC 5246, 6.2.3). */
  private static final int RECORD_BYTES_MAX = 5 + (1 << 14) + 2048;
  /** Enough for a handshake in the smallest records that can be agreed on. For each the JDK copies all that it has of a message. */
  private static final int WITHOUT_DATA_IN_A_ROW_MAX = 128;
  /** In TLS 1.3: header, type and tag. */
  private static final int EMPTY_RECORD_BYTES = 5 + 1 + 16;
  /** A key update takes 5, and 21 as Java pads it. The JDK keeps each as long as the connection; a client needs one after gigabytes. */
  private static final int BYTES_BESIDE_DATA_MAX = 1024;
  /** An ordinary handshake takes fewer. */
  private static final int UNCOUNTED_BYTES = 4 * 1024;
  private static final byte[] NONE = {};

  private final LongPredicate memory;
  /** The beginning of a record, as its bytes: Grizzly would keep 33 KB for each read of it, be that of one byte. */
  private byte[] begun = NONE;
  private boolean established;
  private int withoutDataInARow;
  private int bytesBesideData;
  /** The JDK keeps them until the handshake ends, and some, as the names that were asked for, after that. */
  private int bytesOfHandshake;
  private long counted;
  private boolean closed;

  /** @param memory takes so many bytes more, or fewer, into the count of all clients, and tells whether that is within its limit */
  public ClientRecords(LongPredicate memory) {
    this.memory = memory;
  }

  /** What the engine of TLS makes of a record. */
  public interface Opener {
    /** Its data; null when it has none. */
    Buffer open(Buffer record) throws IOException;
  }

  /**
   * The data of the records that are whole with what was read; there may be none.
   *
   * @throws SSLException when that is no TLS, when too many records had no data, or all clients together hold too much
   */
  public Buffer data(Buffer read, MemoryManager<?> buffers, Opener opener) throws IOException {
    Buffer bytes = begun.length == 0 ? read : Buffers.wrap(buffers, joined(begun, read));
    // Copied together, since Grizzly gives each record 25 KB for its data.
    Buffer data = Buffers.wrap(buffers, new byte[bytes.remaining()]);
    for (int size = size(bytes); size >= 0 && size <= bytes.remaining(); size = size(bytes)) {
      boolean ofHandshake = !established;
      Buffer opened = opener.open(bytes.slice(bytes.position(), bytes.position() + size));
      bytes.position(bytes.position() + size);
      if (opened == null) {
        hadNoData(size, ofHandshake);
      } else {
        withoutDataInARow = 0;
        data.put(opened);
      }
    }
    begun = joined(NONE, bytes);
    count();
    return data.flip();
  }

  /** What is left of this buffer, in an array that is no larger. */
  public static Buffer compact(Buffer large, MemoryManager<?> buffers) {
    return Buffers.wrap(buffers, joined(NONE, large));
  }

  private static byte[] joined(byte[] first, Buffer behind) {
    byte[] both = Arrays.copyOf(first, first.length + behind.remaining());
    behind.get(both, first.length, behind.remaining());
    behind.tryDispose();
    return both;
  }

  /** Of the next record; -1 while its header is not whole. */
  private static int size(Buffer bytes) throws SSLException {
    int size = SSLUtils.getSSLPacketSize(bytes);
    if (size > RECORD_BYTES_MAX) {
      throw new SSLException("a record is too long");
    }
    return size;
  }

  private void hadNoData(int recordBytes, boolean ofHandshake) throws SSLException {
    if (ofHandshake) {
      bytesOfHandshake += recordBytes;
    } else {
      bytesBesideData += Math.max(0, recordBytes - EMPTY_RECORD_BYTES);
    }
    if (++withoutDataInARow > WITHOUT_DATA_IN_A_ROW_MAX || bytesBesideData > BYTES_BESIDE_DATA_MAX) {
      throw new SSLException("too many records without data");
    }
  }

  /** Whether the handshake is over. */
  public boolean isEstablished() {
    return established;
  }

  public void establish() {
    established = true;
    withoutDataInARow = 0;
  }

  private synchronized void count() throws SSLException {
    long more = Math.max(0, bytesOfHandshake + begun.length - UNCOUNTED_BYTES) - counted;
    if (more != 0 && !closed) {
      counted += more;
      if (!memory.test(more) && more > 0) {
        throw new SSLException("unfinished records and handshakes take all memory that there is for them");
      }
    }
  }

  /** On any thread, and more than once. */
  public synchronized void close() {
    closed = true;
    memory.test(-counted);
    counted = 0;
  }
}
