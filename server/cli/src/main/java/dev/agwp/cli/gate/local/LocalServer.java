package dev.agwp.cli.gate.local;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;

/** The server of a local gate. Only {@code agwp-server.jar} has a provider for {@link java.util.ServiceLoader}. */
public interface LocalServer extends AutoCloseable {
  String DATABASE = "agwp.db";
  String TOKEN = "token";
  String KEY = "worker.pem";

  /** Serves the database in a private directory on a free port, and returns the URL. Creates the database, token and key if they are missing. */
  URI start(Path directory) throws IOException;

  /** Stops the server, if it has started. */
  @Override
  void close();
}
