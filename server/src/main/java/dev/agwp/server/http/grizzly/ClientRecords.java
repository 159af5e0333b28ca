package dev.agwp.server.http.grizzly;

import java.io.IOException;
import java.util.Arrays;
import java.util.function.Predicate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.glassfish.grizzly.Buffer;
import org.glassfish.grizzly.CloseListener;
import org.glassfish.grizzly.CloseType;
import org.glassfish.grizzly.Closeable;
import org.glassfish.grizzly.Connection;
import org.glassfish.grizzly.memory.Buffers;
import org.glassfish.grizzly.ssl.SSLUtils;

/** The records of TLS that one client sends: it cuts them apart, and limits those that are no part of a request, which no other limit sees. */
final class ClientRecords {
  /** With its header (RFC 5246, 6.2.3). */
  private static final int RECORD_BYTES_MAX = 5 + (1 << 14) + 2048;
  /** Enough for a handshake in the smallest records that can be agreed on. For each the JDK copies all that it has of a message. */
  private static final int WITHOUT_DATA_IN_A_ROW_MAX = 128;
  /** In TLS 1.3: header, type and tag. */
  private static final int EMPTY_RECORD_BYTES = 5 + 1 + 16;
  /** A key update takes 5, and 21 as Java pads it. The JDK keeps each as long as the connection; a client needs one after gigabytes. */
  private static final int BYTES_BESIDE_DATA_MAX = 1024;
  /** The JDK takes a message of up to 32 KiB. */
  private static final int HANDSHAKE_BYTES_MAX = 64 * 1024;
  /** A handshake that resumes nothing, and shows no certificate, takes fewer. */
  private static final int UNCOUNTED_BYTES = 4 * 1024;
  private static final byte[] NONE = {};

  private final Connection<?> connection;
  private final RecordMemory memory;
  /** What is not opened yet, as a rule the beginning of a record. As its bytes: Grizzly would keep 33 KB for each read of it, be that of one byte. */
  private byte[] begun = NONE;
  private boolean waiting = true;
  private boolean established;
  private int withoutDataInARow;
  private int bytesBesideData;
  /** The JDK keeps them until the handshake ends, and some, as the names that were asked for, after that. */
  private int bytesOfHandshake;
  private boolean counted;

  ClientRecords(Connection<?> connection, RecordMemory memory) {
    this.connection = connection;
    this.memory = memory;
    connection.addCloseListener((CloseListener<Closeable, CloseType>) (closed, how) -> memory.holds(connection, 0, false));
  }

  /** What the engine of TLS makes of a record. */
  public interface Opener {
    /** Its data; null when it has none. */
    Buffer open(Buffer record) throws IOException;
  }

  /**
   * The data of the records that are whole with what was read; there may be none. Until {@link #haveTheirTurn} they are only kept.
   *
   * @throws SSLException when that is no TLS, or too many records had no data
   */
  public Buffer data(Buffer read, Opener opener) throws IOException {
    if (waiting) {
      keep(read);
      return Buffers.EMPTY_BUFFER;
    }
    Buffer bytes = begun.length == 0 ? read : wrapped(joined(begun, read));
    // Copied together, since Grizzly gives each record 25 KB for its data.
    Buffer data = wrapped(new byte[bytes.remaining()]);
    for (int size = size(bytes); size >= 0 && size <= bytes.remaining(); size = size(bytes)) {
      take(bytes.slice(bytes.position(), bytes.position() + size), opener, data);
      bytes.position(bytes.position() + size);
    }
    begun = joined(NONE, bytes);
    count(data.position() > 0);
    // In TLS 1.2 the end of one side is that of both: what could not be answered is not done.
    return is(SSLEngine::isOutboundDone) ? data.limit(0) : data.flip();
  }

  private void keep(Buffer read) throws SSLException {
    begun = joined(begun, read);
    if (begun.length > HANDSHAKE_BYTES_MAX) {
      throw new SSLException("a handshake is too long");
    }
    count(false);
  }

  /** The handshake is no longer among the {@link WaitingHandshakes}. */
  public void haveTheirTurn() {
    waiting = false;
  }

  /** What is left of this buffer, in an array that is no larger. */
  public Buffer compact(Buffer large) {
    return wrapped(joined(NONE, large));
  }

  private Buffer wrapped(byte[] bytes) {
    return Buffers.wrap(connection.getMemoryManager(), bytes);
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

  private void take(Buffer record, Opener opener, Buffer data) throws IOException {
    // In TLS 1.3 a client that has said its last may still read. Grizzly would keep all that it sends after that.
    if (is(SSLEngine::isInboundDone)) {
      throw new SSLException("a record arrived after the final record");
    }
    int size = record.remaining();
    boolean ofHandshake = !established;
    bytesOfHandshake += ofHandshake ? size : 0;
    Buffer opened = open(record, opener);
    if (opened != null) {
      withoutDataInARow = 0;
      data.put(opened);
      return;
    }
    bytesBesideData += ofHandshake || is(SSLEngine::isInboundDone) ? 0 : Math.max(0, size - EMPTY_RECORD_BYTES);
    if (++withoutDataInARow > WITHOUT_DATA_IN_A_ROW_MAX || bytesBesideData > BYTES_BESIDE_DATA_MAX || bytesOfHandshake > HANDSHAKE_BYTES_MAX) {
      throw new SSLException("too many records without data");
    }
  }

  private static Buffer open(Buffer record, Opener opener) throws IOException {
    try {
      return opener.open(record);
    } catch (ClassCastException ofOtherSide) {
      // Java 17 at a HelloRequest, which only servers send. Grizzly would log a stack trace for each.
      throw new SSLException("received a message that only a server may send", ofOtherSide);
    }
  }

  private boolean is(Predicate<SSLEngine> state) {
    SSLEngine engine = SSLUtils.getSSLEngine(connection);
    return engine != null && state.test(engine);
  }

  /** Whether the handshake is over. */
  public boolean isEstablished() {
    return established;
  }

  /**
   * An ordinary handshake counts no more then, though it was longer for the ticket that it resumes, which holds the server's certificates.
   *
   * @param certified whether its client has proved who it is: its handshake may be long, and counts no more
   */
  public void establish(boolean certified) {
    established = true;
    withoutDataInARow = 0;
    bytesOfHandshake = certified || bytesOfHandshake <= 2 * UNCOUNTED_BYTES ? 0 : bytesOfHandshake;
  }

  private void count(boolean gotOn) {
    long bytes = Math.max(0, bytesOfHandshake + begun.length - UNCOUNTED_BYTES);
    if (bytes > 0 || counted) {
      memory.holds(connection, bytes, gotOn);
    }
    counted = bytes > 0;
  }
}
