package dev.agwp.app;

import dev.agwp.cli.client.OwnServer;
import dev.agwp.server.AgwpServer;
import dev.agwp.server.ServerOptions;
import dev.agwp.server.storage.CannotOpenDatabase;
import dev.agwp.server.storage.Database;
import java.io.IOException;

/** What commands work on; they are handed it, since what it is made of knows more than they do. */
public interface Wiring {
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
  AgwpServer start(ServerOptions options) throws IOException;

  /**
   * Starts a server for one command.
   *
   * @throws CannotOpenDatabase when there is none at the URL, or its schema is not that of this release
   * @throws IOException when no port of 127.0.0.1 can be bound
   */
  OwnServer startOwn(String url) throws IOException;
}
