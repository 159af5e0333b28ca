package dev.agwp.sdk;

import dev.agwp.sdk.model.AppendJobLogRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.nullness.Nullable;
import java.io.OutputStream;
import java.util.Objects;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The log of one attempt. Writes only fill a bounded buffer, which a thread uploads. The first write starts that thread. */
final class LogUploader extends OutputStream {
  private static final Logger LOG = LoggerFactory.getLogger(LogUploader.class);
  private static final ThreadFactory THREADS = Threads.named("agwp-log");
  private static final long BATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
  /** The server rejects output after the attempt's timeout, so batches are short during the last second. */
  private static final long LAST_SECOND_BATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
  private static final long FIRST_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
  private static final long RETRY_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);
  private static final long FLUSH_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);

  private enum State { OPEN, FLUSHING, STOPPED }

  private final AgwpClient client;
  private final Job job;
  private final String label;
  private final LongSupplier nanosUntilTimeout;
  private LogBuffer buffer = new LogBuffer();
  private State state = State.OPEN;
  private @Nullable Thread thread;

  LogUploader(AgwpClient client, Job job, String label, LongSupplier nanosUntilTimeout) {
    this.client = client;
    this.job = job;
    this.label = label;
    this.nanosUntilTimeout = nanosUntilTimeout;
  }

  @Override
  public void write(int octet) {
    write(new byte[] {(byte) octet}, 0, 1);
  }

  @Override
  public synchronized void write(byte[] bytes, int from, int length) {
    Objects.checkFromIndexSize(from, length, bytes.length);
    if (state != State.OPEN || length == 0) {
      return;
    }
    boolean wasEmpty = buffer.pendingBytes() == 0;
    buffer.append(bytes, from, length);
    startThread();
    if (wasEmpty || buffer.pendingBytes() >= LogBuffer.PIECE_BYTES_MAX) {
      notifyAll();
    }
  }

  /** Waits a bounded time for the remaining output to be uploaded, and stops. An interrupt is kept for the caller and does not end the wait. */
  synchronized void finish() {
    if (state == State.OPEN && buffer.pendingBytes() > 0) {
      state = State.FLUSHING;
      startThread();
      notifyAll();
      // A slow upload must leave time to report the outcome before the attempt times out.
      awaitUploaded(Math.min(FLUSH_NANOS_MAX, nanosUntilTimeout.getAsLong() / 2));
    }
    stop();
  }

  /** Discards the output that is not uploaded, and all later output. */
  synchronized void stop() {
    state = State.STOPPED;
    if (thread != null) {
      thread.interrupt();
      thread = null;
      buffer = new LogBuffer();
      notifyAll();
    }
  }

  private void awaitUploaded(long nanos) {
    long untilNanos = System.nanoTime() + nanos;
    boolean interrupted = false;
    while (thread != null && buffer.pendingBytes() > 0 && untilNanos - System.nanoTime() > 0) {
      try {
        await(untilNanos - System.nanoTime(), () -> buffer.pendingBytes() == 0);
      } catch (InterruptedException workerClosing) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void startThread() {
    if (thread == null) {
      try {
        Thread uploader = THREADS.newThread(this::uploadAll);
        uploader.start();
        thread = uploader;
      } catch (OutOfMemoryError noThread) {
        // The output stays in the buffer, and the next write tries again.
      }
    }
  }

  private void uploadAll() {
    AgwpClient once = client.withTriesMax(1);
    long retryNanos = FIRST_RETRY_NANOS;
    try {
      while (true) {
        LogBuffer.Piece piece = nextPiece();
        try {
          once.appendJobLog(job.getJobId(),
              new AppendJobLogRequest().worker(label).fencingToken(job.getAttempts()).offset(piece.offset()).data(piece.data()));
          uploaded(piece);
          retryNanos = FIRST_RETRY_NANOS;
        } catch (AgwpException failed) {
          if (!failed.mayPass()) {
            rejected(failed);
            return;
          }
          TimeUnit.NANOSECONDS.sleep(Math.max(retryNanos, TimeUnit.MILLISECONDS.toNanos(Transport.retryAfterMs(failed))));
          retryNanos = Math.min(2 * retryNanos, RETRY_NANOS_MAX);
        }
      }
    } catch (InterruptedException stopped) {
      // Only stop() interrupts this thread.
    }
  }

  private synchronized LogBuffer.Piece nextPiece() throws InterruptedException {
    await(Long.MAX_VALUE, () -> state == State.STOPPED || buffer.pendingBytes() > 0);
    long untilLastSecondNanos = nanosUntilTimeout.getAsLong() - TimeUnit.SECONDS.toNanos(1);
    await(Math.max(LAST_SECOND_BATCH_NANOS, Math.min(BATCH_NANOS, untilLastSecondNanos)),
        () -> state != State.OPEN || buffer.pendingBytes() >= LogBuffer.PIECE_BYTES_MAX);
    if (state == State.STOPPED) {
      throw new InterruptedException();
    }
    return buffer.peek();
  }

  private synchronized void uploaded(LogBuffer.Piece piece) {
    if (state != State.STOPPED) {
      buffer.remove(piece);
      notifyAll();
    }
  }

  /** An older server has no logs, and the heartbeats detect a lost claim, so neither deserves a warning. */
  private void rejected(AgwpException rejection) {
    stop();
    if (!rejection.isOfNoOperation() && !(rejection instanceof LostClaimException)) {
      LOG.warn("job {}: the server rejected the log, so further output is discarded: {}", job.getJobId(), rejection.getMessage());
    }
  }

  /** Waits until the condition holds or the time has passed. The caller holds the monitor. */
  private void await(long nanos, BooleanSupplier condition) throws InterruptedException {
    long startNanos = System.nanoTime();
    for (long leftNanos = nanos; leftNanos > 0 && !condition.getAsBoolean(); leftNanos = nanos - (System.nanoTime() - startNanos)) {
      TimeUnit.NANOSECONDS.timedWait(this, leftNanos);
    }
  }
}
