package dev.agwp.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Folders for the databases of tests, which nobody reads again: in memory where the machine keeps a place for that with room, else on the disk. */
public final class Scratch {
  private static final Path MEMORY = Path.of("/dev/shm");
  /** More than all databases of a test run take that stand at the same time. */
  private static final long ROOM = 4L * 1024 * 1024 * 1024;

  private Scratch() {}

  /** A new empty folder, which whoever asks for it deletes. */
  public static Path folder(String prefix) {
    try {
      boolean isRoom = Files.isWritable(MEMORY) && Files.getFileStore(MEMORY).getUsableSpace() >= ROOM;
      return isRoom ? Files.createTempDirectory(MEMORY, prefix) : Files.createTempDirectory(prefix);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Deletes a folder with all in it, if it is still there. */
  public static void delete(Path folder) {
    if (!Files.exists(folder)) {
      return;
    }
    try (Stream<Path> files = Files.walk(folder)) {
      List<Path> deepestFirst = files.sorted(Comparator.reverseOrder()).toList();
      for (Path file : deepestFirst) {
        Files.deleteIfExists(file);
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
