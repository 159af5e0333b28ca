package dev.agwp.server.storage;

import java.nio.file.Path;

/** The database cannot be used as it is; the message says why, without the password a URL may hold. */
public final class CannotOpenDatabase extends RuntimeException {
  private static final long serialVersionUID = 1;

  public CannotOpenDatabase(String message, Throwable cause) {
    super(message, cause);
  }

  static CannotOpenDatabase restored(String evidence) {
    return new CannotOpenDatabase(evidence + ". A restored database would issue fencing tokens twice and accept revoked credentials. "
        + "Stop all servers, run `agwp-server restored`, and see \"After a restore\" in backup-and-restore.md", null);
  }

  static CannotOpenDatabase onFullDisk(Path file, Throwable cause) {
    return new CannotOpenDatabase("the disk of the database is full; free a few megabytes and try again, but do not delete " + file
        + " or its -wal file", cause);
  }

  /** Returns the first line of the database's error message. */
  public static String why(RuntimeException failed) {
    Throwable cause = failed;
    while (cause.getCause() != null && !(failed instanceof CannotOpenDatabase)) {
      cause = cause.getCause();
    }
    return String.valueOf(cause.getMessage()).lines().findFirst().orElse("");
  }
}
