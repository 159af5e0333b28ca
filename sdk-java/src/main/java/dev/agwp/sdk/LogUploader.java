package dev.agwp.sdk;

import dev.agwp.sdk.model.AppendJobLogRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.nullness.Nullable;
import java.io.OutputStream;
import java.util.Objects;
import java.util.Optional;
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
  /** The flush and the upload of the end together fit in the 30 seconds that a closing worker waits. */
  private static final long FLUSH_NANOS_MAX = TimeUnit.SECONDS.toNanos(20);
  private static final long STALL_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);
  private static final int END_BYTES = 32 * 1024;

  private enum State { OPEN, FLUSHING, STOPPED }

  private final AgwpClient client;
  private final Job job;
  private final String label;
  private final LongSupplier nanosUntilTimeout;
  private LogBuffer buffer = new LogBuffer();
  private State state = State.OPEN;
  private @Nullable Thread thread;
  /** The number of threads in {@link #uploadPending}, during which output is not batched. */
  private int flushes;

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

  /**
   * Uploads the remaining output, and stops. If the upload stalls or takes too long, only the end is sent, so that the log shows a gap and the final
   * error. An interrupt is kept for the caller and does not end the wait.
   */
  void finish() {
    // A blocked logger must not hold the monitor, which the heartbeats need to stop this log.
    flushAndStop().ifPresent(this::warnOfMissing);
  }

  /** Like {@link #finish}, but the log stays open. */
  void uploadPending() {
    flushAndContinue().ifPresent(this::warnOfMissing);
  }

  private void warnOfMissing(String missing) {
    LOG.warn("job {}: the log could not be uploaded in time, so up to {} are missing", job.getJobId(), missing);
  }

  private synchronized Optional<String> flushAndContinue() {
    if (state != State.OPEN || buffer.pendingBytes() == 0) {
      return Optional.empty();
    }
    flushes++;
    startThread();
    notifyAll();
    Optional<String> missing = awaitUploaded(FLUSH_NANOS_MAX) ? Optional.empty() : skipToEnd();
    flushes--;
    return missing;
  }

  /** Returns a description of the bytes that may be missing, if any. */
  private synchronized Optional<String> flushAndStop() {
    Optional<String> missing = Optional.empty();
    if (state == State.OPEN && buffer.pendingBytes() > 0) {
      state = State.FLUSHING;
      startThread();
      notifyAll();
      if (!awaitUploaded(FLUSH_NANOS_MAX)) {
        missing = skipToEnd();
      }
    }
    stop();
    return missing;
  }

  private Optional<String> skipToEnd() {
    long pendingBytes = buffer.pendingBytes();
    abortThread();
    buffer.keepLast(END_BYTES);
    startThread();
    if (!awaitUploaded(STALL_NANOS_MAX) || state == State.STOPPED) {
      return Optional.of(pendingBytes + " bytes at its end");
    }
    return pendingBytes > END_BYTES ? Optional.of((pendingBytes - END_BYTES) + " bytes before its end") : Optional.empty();
  }

  /** Discards the output that is not uploaded, and all later output. */
  synchronized void stop() {
    state = State.STOPPED;
    if (thread != null) {
      abortThread();
      buffer = new LogBuffer();
      notifyAll();
    }
  }

  /** Waits while the upload makes progress, and returns whether no output is pending. */
  private boolean awaitUploaded(long nanosMax) {
    // A slow upload must leave time to report the outcome before the attempt times out.
    long untilNanos = System.nanoTime() + Math.min(nanosMax, nanosUntilTimeout.getAsLong() / 2);
    boolean interrupted = false;
    while (thread != null && buffer.pendingBytes() > 0) {
      long before = buffer.pendingBytes();
      try {
        await(Math.min(STALL_NANOS_MAX, untilNanos - System.nanoTime()), () -> buffer.pendingBytes() < before);
        if (buffer.pendingBytes() == before) {
          break;
        }
      } catch (InterruptedException workerClosing) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    return buffer.pendingBytes() == 0;
  }

  private void abortThread() {
    if (thread != null) {
      thread.interrupt();
      thread = null;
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
      // Only abortThread() interrupts this thread.
    }
  }

  private synchronized LogBuffer.Piece nextPiece() throws InterruptedException {
    await(Long.MAX_VALUE, () -> state == State.STOPPED || buffer.pendingBytes() > 0);
    long untilLastSecondNanos = nanosUntilTimeout.getAsLong() - TimeUnit.SECONDS.toNanos(1);
    await(Math.max(LAST_SECOND_BATCH_NANOS, Math.min(BATCH_NANOS, untilLastSecondNanos)),
        () -> state != State.OPEN || flushes > 0 || buffer.pendingBytes() >= LogBuffer.PIECE_BYTES_MAX);
    if (!Thread.currentThread().equals(thread)) {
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

  /** The heartbeats detect a lost claim, so it needs no warning here. */
  private void rejected(AgwpException rejection) {
    stop();
    if (!(rejection instanceof LostClaimException)) {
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
