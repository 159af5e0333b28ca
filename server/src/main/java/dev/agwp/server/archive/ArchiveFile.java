package dev.agwp.server.archive;

import dev.agwp.server.background.FileWatchdog;
import dev.agwp.server.http.message.Json;
import dev.agwp.spec.StreamDigests;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.File;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.DigestOutputStream;
import java.util.HexFormat;
import java.util.zip.GZIPOutputStream;

/** A file of an archive while it is written. It counts once its digest stands in SHA256SUMS, and the disk has both. */
public final class ArchiveFile implements Closeable {
  private static final String SUMS = "SHA256SUMS";

  private final Path day;
  private final FileWatchdog watchdog;
  private final Path draft;
  private final FileChannel file;
  private final DigestOutputStream digested;
  private final GZIPOutputStream lines;
  private int count;

  ArchiveFile(Path day, FileWatchdog watchdog) throws IOException {
    this.day = day;
    this.watchdog = watchdog;
    draft = Files.createTempFile(day, "draft", ".tmp");
    file = FileChannel.open(draft, StandardOpenOption.WRITE);
    OutputStream bytes = new BufferedOutputStream(new FilterOutputStream(Channels.newOutputStream(file)) {
      @Override
      public void write(byte[] buffered, int offset, int length) throws IOException {
        watchdog.run(() -> out.write(buffered, offset, length));
      }
    });
    digested = new DigestOutputStream(bytes, StreamDigests.newSha256());
    lines = new GZIPOutputStream(digested);
  }

  /** One more line. @param message as the contract writes it */
  public void add(Object message) throws IOException {
    lines.write(Json.MAPPER.writeValueAsBytes(message));
    lines.write('\n');
    count++;
  }

  public int lines() {
    return count;
  }

  /** Closes it under a name. What is in it may be removed elsewhere when this returns, and not before. */
  public void keepAs(String name) throws IOException {
    lines.finish();
    digested.flush();
    watchdog.run(() -> publish(name));
  }

  private void publish(String name) throws IOException {
    file.force(true);
    Path kept = day.resolve(name + Archive.SUFFIX);
    boolean forcesNames = forceNames(day.getParent());
    // First: where the digest may not be written, each try would leave one more copy.
    try (FileChannel sums = openSums()) {
      Files.move(draft, kept, StandardCopyOption.ATOMIC_MOVE);
      addSum(sums, HexFormat.of().formatHex(digested.getMessageDigest().digest()) + "  " + kept.getFileName() + "\n");
    }
    if (!forceNames(day) && forcesNames) {
      throw new IOException("the directory " + day + " could not be synced to disk");
    }
  }

  /**
   * False where that cannot be asked for: Windows writes them by itself and opens no folder, and shares of a network may know no such call.
   * Java does not tell that refusal from a fault.
   */
  static boolean forceNames(Path folder) throws IOException {
    if (File.separatorChar != '/') {
      return false;
    }
    FileChannel names = FileChannel.open(folder);
    try (names) {
      names.force(true);
      return true;
    } catch (IOException refused) {
      return false;
    }
  }

  /** The exception of the JDK names the file alone. */
  private FileChannel openSums() throws IOException {
    try {
      return FileChannel.open(day.resolve(SUMS), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (AccessDeniedException denied) {
      throw new IOException(day.resolve(SUMS) + " cannot be written; check the permissions", denied);
    }
  }

  /** Whole or not at all: a disk that gets full takes a part without complaint, and the next line would go on from there. */
  private void addSum(FileChannel sums, String line) throws IOException {
    ByteBuffer sum = ByteBuffer.wrap(line.getBytes(StandardCharsets.UTF_8));
    int written = sums.write(sum);
    if (sum.hasRemaining()) {
      sums.truncate(sums.size() - written);
      throw new IOException("no space is left for the digest in " + day.resolve(SUMS));
    }
    sums.force(true);
  }

  /** Without {@link #keepAs} nothing is left of it. */
  @Override
  public void close() throws IOException {
    watchdog.run(() -> {
      file.close();
      Files.deleteIfExists(draft);
    });
  }
}
