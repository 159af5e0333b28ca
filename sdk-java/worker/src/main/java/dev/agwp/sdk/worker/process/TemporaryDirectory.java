package dev.agwp.sdk.worker.process;

import dev.agwp.sdk.nullness.NullMarked;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.function.Consumer;

/** A private directory that {@link #close} deletes with all its contents, including read-only ones. Symbolic links are not followed. */
@NullMarked
public final class TemporaryDirectory implements AutoCloseable {
  private final Path path;
  private final Consumer<String> onDeleteFailure;

  /** Creates the directory in {@code TMPDIR}, or else in Java's default. A failure to delete it is passed to the consumer instead of thrown. */
  public TemporaryDirectory(String prefix, Consumer<String> onDeleteFailure) throws IOException {
    this.path = Files.createTempDirectory(parent(), prefix);
    this.onDeleteFailure = onDeleteFailure;
  }

  /** Returns the directory that contains all temporary directories. */
  public static Path parent() {
    String parent = System.getenv().getOrDefault("TMPDIR", "");
    return Path.of(parent.isEmpty() ? System.getProperty("java.io.tmpdir") : parent).toAbsolutePath();
  }

  public Path path() {
    return path;
  }

  @Override
  public void close() {
    try {
      delete(path);
    } catch (IOException | DirectoryIteratorException failure) {
      onDeleteFailure.accept("cannot delete " + path + ": " + failure);
    }
  }

  private static void delete(Path path) throws IOException {
    boolean isPosix = path.getFileSystem().supportedFileAttributeViews().contains("posix");
    if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
      if (isPosix && !(Files.isReadable(path) && Files.isWritable(path) && Files.isExecutable(path))) {
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwx------"));
      }
      try (DirectoryStream<Path> entries = Files.newDirectoryStream(path)) {
        for (Path entry : entries) {
          delete(entry);
        }
      }
    } else if (!isPosix) {
      // Windows does not delete read-only files, such as git's objects.
      Files.setAttribute(path, "dos:readonly", false, LinkOption.NOFOLLOW_LINKS);
    }
    Files.deleteIfExists(path);
  }
}
