package dev.agwp.server.cli;

import dev.agwp.server.storage.CannotOpenDatabase;
import dev.agwp.server.storage.Database;
import java.io.IOException;
import java.net.URI;

/** What commands work on; they are handed it, since what it is made of knows more than they do. */
public interface Wiring {
  /** A server that answers until it is closed. */
  interface RunningServer extends AutoCloseable {
    /** Where it is reached. */
    URI uri();

    /**
     * Answers probes on a port of their own too, and tells where.
     *
     * @throws IOException when that cannot be bound; the server is closed then
     */
    URI serveProbes(int port) throws IOException;

    /** Says to who asks that it is soon no longer ready; calls are answered as before. */
    void drain();

    @Override
    void close();
  }

  /**
   * Opens the database and brings its schema up to date.
   *
   * @throws CannotOpenDatabase when there is none at the URL
   */
  Database open(String url);

  /**
   * Opens the database to read it, and leaves it as it is.
   *
   * @throws CannotOpenDatabase as {@link #open}
   */
  Database openToRead(String url);

  /**
   * Starts a server.
   *
   * @throws CannotOpenDatabase as {@link #open}
   * @throws dev.agwp.server.access.BadAccessOptions when everybody or nobody would be let in
   * @throws IOException when the address cannot be bound, or a file of TLS cannot be used
   */
  RunningServer start(ServerOptions options) throws IOException;

  /**
   * Starts a server for one command.
   *
   * @throws CannotOpenDatabase when there is none at the URL, or its schema is not that of this release
   * @throws IOException when no port of 127.0.0.1 can be bound
   */
  OwnServer startOwn(String url) throws IOException;
}
