package dev.agwp.compat.faults.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A TCP connection's way to a server, with what may happen on it to whatever is on its way. */
public final class Link implements AutoCloseable {
  public enum Trouble {
    NONE,
    /** Each piece comes late. */
    SLOW,
    /** Now and then a connection ends in the middle of a piece. */
    CUT,
    /** Now and then one is reset. */
    RESET,
    /** Now and then one direction ends while the other goes on. */
    HALF_CLOSE,
    /** Nothing arrives, and nobody is told. */
    BLACK_HOLE
  }

  private static final int PIECE_BYTES = 16 * 1024;
  private static final int ONE_IN = 40;
  private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(15);

  private final ServerSocket listener;
  private final Random random;
  private volatile int port;
  private volatile Trouble trouble = Trouble.NONE;

  Link(int port, long seed) {
    this.port = port;
    this.random = new Random(seed);
    try {
      listener = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    daemon(this::accept);
  }

  int port() {
    return listener.getLocalPort();
  }

  /** Where new connections go from now on: the server has started anew. */
  void leadTo(int newPort) {
    port = newPort;
  }

  public void trouble(Trouble now) {
    trouble = now;
  }

  private void accept() {
    while (!listener.isClosed()) {
      try {
        Socket near = listener.accept();
        daemon(() -> connect(near));
      } catch (IOException closed) {
        return;
      }
    }
  }

  private void connect(Socket near) {
    try {
      Socket far = new Socket(InetAddress.getLoopbackAddress(), port);
      near.setTcpNoDelay(true);
      far.setTcpNoDelay(true);
      daemon(() -> carry(near, far));
      carry(far, near);
    } catch (IOException nobodyThere) {
      end(near);
    }
  }

  private void carry(Socket from, Socket to) {
    byte[] piece = new byte[PIECE_BYTES];
    try {
      InputStream input = from.getInputStream();
      for (int bytes = input.read(piece); bytes >= 0; bytes = input.read(piece)) {
        if (!pass(piece, bytes, from, to)) {
          return;
        }
      }
      to.shutdownOutput();
    } catch (IOException gone) {
      end(from);
      end(to);
    }
  }

  /** Whether the connection goes on in this direction. */
  private boolean pass(byte[] piece, int bytes, Socket from, Socket to) throws IOException {
    Trouble now = trouble;
    boolean hits = now == Trouble.BLACK_HOLE || now != Trouble.NONE && now != Trouble.SLOW && random.nextInt(ONE_IN) == 0;
    if (!hits) {
      if (now == Trouble.SLOW) {
        LockSupport.parkNanos(SLOW_NANOS);
      }
      to.getOutputStream().write(piece, 0, bytes);
      return true;
    }
    switch (now) {
      case BLACK_HOLE -> {
        // What was lost is not sent again: the connection is of no use, and nobody says so.
        return false;
      }
      case HALF_CLOSE -> {
        to.getOutputStream().write(piece, 0, bytes);
        to.shutdownOutput();
        return false;
      }
      case RESET -> {
        from.setSoLinger(true, 0);
        to.setSoLinger(true, 0);
      }
      default -> to.getOutputStream().write(piece, 0, random.nextInt(bytes));
    }
    end(from);
    end(to);
    return false;
  }

  private static void end(Socket socket) {
    try {
      socket.close();
    } catch (IOException gone) {
      // So be it.
    }
  }

  private static void daemon(Runnable task) {
    Thread thread = new Thread(task, "link");
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public void close() {
    try {
      listener.close();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
