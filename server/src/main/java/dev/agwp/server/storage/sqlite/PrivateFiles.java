package dev.agwp.server.storage.sqlite;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.slf4j.LoggerFactory;

/** Creates the files of a database so that other users cannot read them. Without POSIX permissions, files inherit those of their directory. */
public final class PrivateFiles {
  private static final FileAttribute<?> OWNER_ONLY = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

  private PrivateFiles() {}

  /**
   * Creates an empty database file if there is none. SQLite copies its mode to the -wal and -shm files.
   *
   * @return whether the file was created
   */
  public static boolean createDatabase(Path file) {
    // An existing file is not opened, because closing it would release the locks that SQLite holds in this process.
    if (!isPosix(file) || !Files.notExists(file)) {
      return false;
    }
    try {
      Files.newByteChannel(file, Set.of(CREATE, WRITE), OWNER_ONLY).close();
      return true;
    } catch (IOException reportedBySqlite) {
      return false;
    }
  }

  /** Creates a missing file with the mode and owner of the database, so that a command run by root does not lock the server out. */
  public static void createBeside(Path database, Path file) throws IOException {
    if (!isPosix(file) || !Files.notExists(file)) {
      return;
    }
    PosixFileAttributes model = Files.readAttributes(database, PosixFileAttributes.class);
    try {
      Files.createFile(file, OWNER_ONLY);
      PosixFileAttributeView created = Files.getFileAttributeView(file, PosixFileAttributeView.class, NOFOLLOW_LINKS);
      copy(model, created);
    } catch (FileAlreadyExistsException createdConcurrently) {
      // Its creator sets the attributes.
    }
  }

  private static void copy(PosixFileAttributes model, PosixFileAttributeView created) throws IOException {
    PosixFileAttributes current = created.readAttributes();
    try {
      // A sandbox may forbid chown, so it is called only when needed.
      if (!current.group().equals(model.group())) {
        created.setGroup(model.group());
      }
      created.setPermissions(model.permissions());
      if (!current.owner().equals(model.owner())) {
        created.setOwner(model.owner());
      }
    } catch (FileSystemException notPermitted) {
      LoggerFactory.getLogger(PrivateFiles.class).debug("could not copy the database's owner or mode: {}", notPermitted.getMessage());
    }
  }

  private static boolean isPosix(Path file) {
    return file.getFileSystem().supportedFileAttributeViews().contains("posix");
  }
}
