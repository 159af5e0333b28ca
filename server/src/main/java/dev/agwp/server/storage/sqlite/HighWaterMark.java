package dev.agwp.server.storage.sqlite;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.agwp.server.background.RareWarning;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file beside the database that repeats its count of commits, so that a restored backup is behind it (ADR-0032). The mark is written after the
 * commit is durable and is never synced: a crash can leave it old or empty, but never ahead of the database. Only the writer may advance it.
 */
public final class HighWaterMark {
  /** The count is stored twice, so that a partly written mark does not match. */
  private static final Pattern CONTENT = Pattern.compile("(?<commits>\\d{1,18}) (?<logId>\\S*) \\k<commits>\n");

  private final RareWarning warning = new RareWarning(HighWaterMark.class);
  private final Path database;
  private final Path file;
  private final String logId;
  private volatile long commits;
  private volatile boolean ahead;

  /**
   * Reads the mark, and ignores that of another database.
   *
   * @param position called after the mark was read, because another process may commit in between
   */
  public HighWaterMark(Path database, Supplier<FileMapper.Position> position) throws IOException {
    this.database = database;
    file = Path.of(database.toRealPath() + ".mark");
    Matcher mark = CONTENT.matcher(read(file));
    FileMapper.Position current = position.get();
    logId = current.logId();
    commits = mark.lookingAt() && mark.group("logId").equals(logId) ? Long.parseLong(mark.group("commits")) : 0;
    ahead = commits > current.commits();
  }

  private static String read(Path file) throws IOException {
    try {
      return Files.readString(file, ISO_8859_1);
    } catch (NoSuchFileException none) {
      return "";
    }
  }

  public Path file() {
    return file;
  }

  public long commits() {
    return commits;
  }

  /** Whether the database lacks commits that it once had. */
  public boolean isAhead() {
    return ahead;
  }

  /** Records a committed count. A failure is only logged, because the transaction has succeeded. */
  public void advanceTo(long committed) {
    if (committed <= commits) {
      return;
    }
    commits = committed;
    ahead = false;
    try {
      PrivateFiles.createBeside(database, file);
      // Overwrites in place: some file systems flush a file that was truncated or renamed.
      Files.writeString(file, committed + " " + logId + " " + committed + "\n", ISO_8859_1, CREATE, WRITE);
    } catch (IOException failed) {
      warning.log("could not write {}, so a restore may go undetected: {}", file, failed.toString());
    }
  }
}
