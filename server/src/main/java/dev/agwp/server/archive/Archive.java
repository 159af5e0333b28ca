package dev.agwp.server.archive;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A folder for what a database no longer holds (ADR-0035): in it one for each day, with compressed files of JSON lines and their digests. */
public final class Archive {
  static final String SUFFIX = ".jsonl.gz";
  private static final int DEPTH = 2;

  private final Path folder;

  private Archive(Path folder) {
    this.folder = folder;
  }

  /** @throws IOException when there is no such folder and it cannot be made */
  public static Archive in(Path folder) throws IOException {
    if (Files.exists(folder) && !Files.isDirectory(folder)) {
      throw new IOException("the archive must be a folder, and " + folder + " is a file");
    }
    return new Archive(made(folder));
  }

  /** The exception of the JDK names the folder alone. */
  private static Path made(Path folder) throws IOException {
    try {
      return Files.createDirectories(folder);
    } catch (FileSystemException unwritable) {
      throw new IOException("the folder " + folder + " of the archive cannot be made; see who may write there", unwritable);
    }
  }

  /** One that is there. @throws IOException when it is not, or cannot be read */
  public static Archive toRead(Path folder) throws IOException {
    Files.list(folder).close();
    return new Archive(folder);
  }

  /** Begins a file of a day, which is nothing until it is {@link ArchiveFile#keepAs kept}. */
  public ArchiveFile begin(Instant at) throws IOException {
    return new ArchiveFile(made(folder.resolve(LocalDate.ofInstant(at, ZoneOffset.UTC).toString())));
  }

  /** The files whose names begin so, of all days, in the order of their names. */
  public List<Path> files(String prefix) throws IOException {
    // A walk follows no link, not even where it begins.
    try (Stream<Path> files = Files.walk(Files.isSymbolicLink(folder) ? folder.toRealPath() : folder, DEPTH)) {
      return files.filter(file -> file.getFileName().toString().startsWith(prefix) && file.getFileName().toString().endsWith(SUFFIX))
          .sorted(Comparator.comparing(Path::getFileName)).toList();
    }
  }

  /** Whether a file is one of an archive, by its name. */
  public static boolean isFile(Path file) {
    return file.toString().endsWith(SUFFIX);
  }
}
