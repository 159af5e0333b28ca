package dev.agwp.server.storage;

import java.nio.file.Path;

/** The database cannot be used as it is; the message says why, without the password a URL may hold. */
public final class CannotOpenDatabase extends RuntimeException {
  private static final long serialVersionUID = 1;

  public CannotOpenDatabase(String message, Throwable cause) {
    super(message, cause);
  }

  static CannotOpenDatabase onFullDisk(Path file, Throwable cause) {
    return new CannotOpenDatabase("the disk of the database is full; free a few megabytes and try again, but do not delete " + file
        + " or its -wal file", cause);
  }
}
