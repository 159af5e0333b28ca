package dev.agwp.server.telemetry;

import dev.agwp.server.background.Background;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the lines of the log without ever waiting, and has a thread of its own write them: a pipe that nobody reads, or a disk that hangs, would
 * else stop each thread that has something to say. What does not fit, or is refused, is dropped and counted.
 * Each write to this is one line.
 *
 * <p>Not Logback's AsyncAppender, which counts lines whatever their size, and does not tell what it drops.
 */
public final class LogBuffer extends OutputStream {
  private static final Logger LOG = LoggerFactory.getLogger(LogBuffer.class);
  private static final int BYTES_MAX = 4 << 20;
  /** A pipe takes so many in one piece (PIPE_BUF), so no other process gets into the middle of a line. */
  private static final int BYTES_AT_ONCE = 4_096;
  /** Of the process, as its log is. */
  private static final AtomicLong DROPPED = new AtomicLong();

  private final BlockingQueue<byte[]> lines = new LinkedBlockingQueue<>();
  private final Semaphore room = new Semaphore(BYTES_MAX);
  private final OutputStream log;
  private long droppedAndTold;

  private LogBuffer(OutputStream log) {
    this.log = log;
  }

  /** One that writes to this log for as long as the process lives. */
  public static LogBuffer before(OutputStream log) {
    LogBuffer buffer = new LogBuffer(log);
    Background.loop("agwp-log", buffer::writeAll).start();
    return buffer;
  }

  /** How many lines this process has dropped. */
  public static long dropped() {
    return DROPPED.get();
  }

  @Override
  public void write(byte[] line, int from, int length) {
    if (room.tryAcquire(length)) {
      lines.add(Arrays.copyOfRange(line, from, from + length));
    } else {
      DROPPED.incrementAndGet();
    }
  }

  @Override
  public void write(int one) {
    write(new byte[] {(byte) one}, 0, 1);
  }

  /** Waits until all has been written, or for so long. */
  public void awaitWritten(Duration atMost) {
    try {
      if (room.tryAcquire(BYTES_MAX, atMost.toNanos(), TimeUnit.NANOSECONDS)) {
        room.release(BYTES_MAX);
      }
    } catch (InterruptedException sooner) {
      Thread.currentThread().interrupt();
    }
  }

  private void writeAll() {
    try {
      while (true) {
        writeFrom(lines.take());
      }
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
  }

  /** With those behind it that fit into one write. */
  private void writeFrom(byte[] first) {
    int count = 1;
    int bytes = first.length;
    try {
      ByteArrayOutputStream together = new ByteArrayOutputStream();
      together.writeBytes(first);
      for (byte[] next = lines.peek(); next != null && bytes + next.length <= BYTES_AT_ONCE; next = lines.peek()) {
        count++;
        bytes += next.length;
        together.writeBytes(lines.remove());
      }
      together.writeTo(log);
      if (lines.isEmpty()) {
        tellOfDropped();
      }
    } catch (IOException fullOrClosed) {
      DROPPED.addAndGet(count);
    } finally {
      room.release(bytes);
    }
  }

  private void tellOfDropped() {
    long untold = dropped() - droppedAndTold;
    if (untold > 0) {
      droppedAndTold += untold;
      LOG.warn("{} log lines were dropped because standard error was blocked", untold);
    }
  }
}
