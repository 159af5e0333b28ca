package dev.agwp.server.webhook;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;

/**
 * Limits what a receiver may send, below TLS. The JDK keeps each session ticket as long as its connection, and a receiver may send any number of
 * them, which no limit of HTTP sees (ADR-0062).
 */
final class ReadLimit {
  /** Of one call, with its handshake; and a connection that has brought more in all is not used again. */
  static final int BYTES_MAX = 64 * 1024;
  private static final ThreadLocal<ReadLimit> OF_CALL = ThreadLocal.withInitial(ReadLimit::new);

  private long ofCall;
  private long ofItsConnection;

  private ReadLimit() {}

  /** For the call that this thread makes next. */
  static void begin() {
    OF_CALL.remove();
  }

  /** That of the call which this thread makes. */
  static boolean connectionHasRoom() {
    return OF_CALL.get().ofItsConnection <= BYTES_MAX;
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
          if (limit.ofCall > BYTES_MAX) {
            throw new IOException("the receiver sends more than " + BYTES_MAX + " bytes");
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
