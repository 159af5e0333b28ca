package dev.agwp.server.archive;

import dev.agwp.server.background.FileWatchdog;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** A folder for what a database no longer holds (ADR-0035): in it one for each day, with compressed files of JSON lines and their digests. */
public final class Archive {
  static final String SUFFIX = ".jsonl.gz";
  /** What a file system keeps at its root, and often for root alone. */
  private static final Set<String> NO_DAYS = Set.of("lost+found", ".snapshot", ".snapshots", ".zfs");

  /** It is written to the first. */
  private final List<Path> folders;
  private final FileWatchdog watchdog;

  private Archive(Path... folders) {
    this.folders = List.of(folders);
    watchdog = new FileWatchdog("the archive directory " + folders[0]);
  }

  /** @throws IOException when there is no such folder and it cannot be made */
  public static Archive in(Path folder) throws IOException {
    Archive archive = new Archive(folder);
    archive.watchdog.run(() -> {
      if (Files.exists(folder) && !Files.isDirectory(folder)) {
        throw new IOException("the archive must be a directory, but " + folder + " is a file");
      }
      made(folder);
    });
    return archive;
  }

  /** The exception of the JDK names the folder alone. */
  private static Path made(Path folder) throws IOException {
    try {
      return Files.createDirectories(folder);
    } catch (FileSystemException unwritable) {
      throw new IOException("the archive directory " + folder + " cannot be created; check the permissions", unwritable);
    }
  }

  /**
   * One that is there, or those of several servers as one.
   *
   * @throws IOException when a folder is not there, or cannot be read
   */
  public static Archive toRead(Path... folders) throws IOException {
    for (Path folder : folders) {
      Files.list(folder).close();
    }
    return new Archive(folders);
  }

  /** Begins a file of a day, which is nothing until it is {@link ArchiveFile#keepAs kept}. */
  public ArchiveFile begin(Instant at) throws IOException {
    Path day = folders.get(0).resolve(LocalDate.ofInstant(at, ZoneOffset.UTC).toString());
    return watchdog.get(() -> new ArchiveFile(made(day), watchdog));
  }

  /** Whether a write waits for a disk that does not answer. */
  public boolean hangs() {
    return watchdog.hangs();
  }

  /** The files whose names begin so, of all days, in the order of their names. */
  public List<Path> files(String prefix) throws IOException {
    List<Path> files = new ArrayList<>();
    for (Path folder : folders) {
      for (Path entry : entries(folder)) {
        files.addAll(Files.isDirectory(entry) && !NO_DAYS.contains(entry.getFileName().toString()) ? entries(entry) : List.of(entry));
      }
    }
    return files.stream().filter(file -> file.getFileName().toString().startsWith(prefix) && isFile(file))
        .sorted(Comparator.comparing(Path::getFileName)).toList();
  }

  private static List<Path> entries(Path folder) throws IOException {
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.toList();
    }
  }

  /** Whether a file is one of an archive, by its name. */
  public static boolean isFile(Path file) {
    return file.toString().endsWith(SUFFIX);
  }
}
