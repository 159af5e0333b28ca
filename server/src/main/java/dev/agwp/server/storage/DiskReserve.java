package dev.agwp.server.storage;

import java.nio.file.Path;
import java.util.function.LongSupplier;

/**
 * What is left free of the disk on which an SQLite file is: no new job takes it, so that the others can end and be removed. To remove something takes
 * room too, and on a disk that is full to the last byte nothing would ever get free again.
 */
final class DiskReserve {
  static final long BYTES = 16 * 1024 * 1024;

  private final Path file;
  private final long bytes;
  private final LongSupplier freeInFile;

  /** @param freeInFile how many bytes of the file are free to be written anew; asked only where the disk has little */
  DiskReserve(Path file, long bytes, LongSupplier freeInFile) {
    this.file = file;
    this.bytes = bytes;
    this.freeInFile = freeInFile;
  }

  boolean isUsedUp() {
    // Not by Files.getFileStore, which reads the table of all mounts. A disk that does not tell has no space at all.
    return file.toFile().getUsableSpace() < bytes && file.toFile().getTotalSpace() > 0 && freeInFile.getAsLong() < bytes;
  }
}
