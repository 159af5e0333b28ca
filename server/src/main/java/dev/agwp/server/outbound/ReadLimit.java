package dev.agwp.server.outbound;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;

/**
 * Limits what another server may send, below TLS. The JDK keeps each session ticket as long as its connection, and a server may send any number of
 * them, which no limit of HTTP sees (ADR-0062).
 */
final class ReadLimit {
  /** A thread that makes no call, as one that closes a connection, reads nothing. */
  private static final ThreadLocal<ReadLimit> OF_CALL = ThreadLocal.withInitial(() -> new ReadLimit(-1));

  private final int bytesMax;
  private long ofCall;
  private long ofItsConnection;

  private ReadLimit(int bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** @param bytesMax of the call that this thread makes next; and a connection that has brought more in all is not used again */
  static void begin(int bytesMax) {
    OF_CALL.set(new ReadLimit(bytesMax));
  }

  /** That of the call which this thread makes. */
  static boolean connectionHasRoom() {
    return OF_CALL.get().ofItsConnection <= OF_CALL.get().bytesMax;
  }

  /** One whose reads count for the call of the thread that reads. */
  static final class CountedSocket extends Socket {
    private long bytes;

    @Override
    public InputStream getInputStream() throws IOException {
      InputStream all = super.getInputStream();
      return new InputStream() {
        @Override
        public int read() throws IOException {
          byte[] one = new byte[1];
          return read(one) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] into, int from, int length) throws IOException {
          ReadLimit limit = OF_CALL.get();
          if (limit.ofCall > limit.bytesMax) {
            throw new IOException("the response has more than " + limit.bytesMax + " bytes");
          }
          int count = all.read(into, from, length);
          bytes += Math.max(0, count);
          limit.ofCall += Math.max(0, count);
          limit.ofItsConnection = bytes;
          return count;
        }

        @Override
        public int available() throws IOException {
          return all.available();
        }

        @Override
        public void close() throws IOException {
          all.close();
        }
      };
    }
  }
}
