package dev.agwp.server.storage.sqlite;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.util.Objects;
import java.util.UUID;
import org.sqlite.SQLiteConfig;

/**
 * SQLite itself, a megabyte that the driver unpacks among the temporary files at each start. It would leave it there for good where the JVM is
 * killed. So it is given a folder of its own, which goes once the library is loaded.
 */
final class NativeLibrary {
  private static final String FOLDER_PROPERTY = "org.sqlite.tmpdir";
  /** Windows removes no library that is in use. */
  private static final boolean CAN_BE_REMOVED = FileSystems.getDefault().supportedFileAttributeViews().contains("posix");

  private static boolean tried;

  private NativeLibrary() {}

  /** Before the first connection. @throws SQLException when the driver cannot unpack or run it */
  static synchronized void load() throws SQLException {
    if (tried || !CAN_BE_REMOVED) {
      return;
    }
    tried = true;
    String temporary = System.getProperty(FOLDER_PROPERTY, System.getProperty("java.io.tmpdir"));
    File folder = new File(temporary.isEmpty() ? "." : temporary, "agwp-sqlite-" + UUID.randomUUID());
    try {
      // Not createTempDirectory, which fails at a bad java.io.tmpdir whatever folder it is given.
      Files.createDirectory(folder.toPath(), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      // Whatever the umask has left.
      folder.setExecutable(true);
    } catch (IOException | InvalidPathException unwritable) {
      // The driver may need none, as in our container. Else it says so.
      return;
    }
    System.setProperty(FOLDER_PROPERTY, folder.toString());
    try {
      new SQLiteConfig().createConnection("jdbc:sqlite::memory:").close();
    } finally {
      System.setProperty(FOLDER_PROPERTY, temporary);
      remove(folder);
    }
  }

  /** What cannot be removed, as on NFS, is no reason not to start. */
  private static void remove(File folder) {
    for (File file : Objects.requireNonNullElse(folder.listFiles(), new File[0])) {
      file.delete();
    }
    folder.delete();
  }
}
