package dev.agwp.server.storage.sqlite;

import dev.agwp.server.request.Deadline;
import java.io.File;
import java.nio.file.Path;
import java.util.function.ToLongFunction;

/**
 * What is left free of the disk on which an SQLite file is: no new job takes it, so that the others can end and be removed. To remove something takes
 * room too, and on a disk that is full to the last byte nothing would ever get free again.
 */
public final class DiskReserve {
  public static final long BYTES = 16 * 1024 * 1024;
  /** For the index of SQLite's log, a new schema, and the library that the driver unpacks. */
  private static final long TO_OPEN_BYTES = 2 * 1024 * 1024;

  private final Path file;
  private final long bytes;
  private final ToLongFunction<Deadline> freeInFile;

  /** @param freeInFile how many bytes of the file are free to be written anew; asked only where the disk has little */
  public DiskReserve(Path file, long bytes, ToLongFunction<Deadline> freeInFile) {
    this.file = file;
    this.bytes = bytes;
    this.freeInFile = freeInFile;
  }

  public boolean isUsedUp(Deadline deadline) {
    return hasLessThan(file.toFile(), bytes) && freeInFile.applyAsLong(deadline) < bytes;
  }

  /** Whether a full disk explains that the file could not be opened: SQLite tells of an I/O error then, and its driver of a missing library. */
  public static boolean lacksRoomToOpen(Path file) {
    File folder = file.toFile().getAbsoluteFile().getParentFile();
    return folder != null && folder.canWrite() && hasLessThan(folder, TO_OPEN_BYTES);
  }

  private static boolean hasLessThan(File onDisk, long bytes) {
    // Not by Files.getFileStore, which reads the table of all mounts. A disk that does not tell has no space at all.
    return onDisk.getUsableSpace() < bytes && onDisk.getTotalSpace() > 0;
  }
}
