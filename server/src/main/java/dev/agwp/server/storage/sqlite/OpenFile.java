package dev.agwp.server.storage.sqlite;

import static dev.agwp.server.problem.ErrorCode.UNAVAILABLE;

import dev.agwp.server.background.RareWarning;
import dev.agwp.server.problem.ApiException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/** The file that the connections have open. SQLite goes on writing to one that was deleted or replaced, and nobody would find that again. */
public final class OpenFile {
  private static final Object NONE = new Object();

  private final RareWarning warning = new RareWarning(OpenFile.class);
  private final Path path;
  private final Object opened;

  /** @param path of a file that has just been opened */
  public OpenFile(Path path) {
    this.path = path;
    opened = key();
  }

  /** @throws ApiException {@code unavailable} while its name leads to another file, or to none */
  public void check() {
    Object now = opened == null || opened == NONE ? null : key();
    if (now != null && !now.equals(opened)) {
      warning.log("{} was deleted or replaced, so all calls are rejected. Put it back, or stop this server and follow backup-and-restore.md: "
          + "its -wal file would damage another database", path);
      throw new ApiException(UNAVAILABLE, "the database file was deleted or replaced");
    }
  }

  /** Null where it is not told. */
  private Object key() {
    try {
      return Files.readAttributes(path, BasicFileAttributes.class).fileKey();
    } catch (NoSuchFileException gone) {
      return NONE;
    } catch (IOException unknown) {
      return null;
    }
  }
}
