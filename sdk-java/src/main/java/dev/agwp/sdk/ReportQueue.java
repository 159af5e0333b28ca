package dev.agwp.sdk;

import dev.agwp.sdk.nullness.NullMarked;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Limits how many reports run in the background, and lets a closing worker wait for them. */
@NullMarked
final class ReportQueue {
  private final int limit;
  private final Semaphore permits;
  private final Runnable onEnded;

  /** @param onEnded runs after each report has left the queue */
  ReportQueue(int limit, Runnable onEnded) {
    this.limit = limit;
    this.permits = new Semaphore(limit);
    this.onEnded = onEnded;
  }

  int pending() {
    return limit - permits.availablePermits();
  }

  /** Starts a report when there is room. An interrupt does not end the wait, because the report must still be sent. */
  @SuppressWarnings("FutureReturnValueIgnored") // A report notifies the listener of its own result.
  void start(Supplier<CompletableFuture<Void>> report) {
    permits.acquireUninterruptibly();
    CompletableFuture.completedFuture(report).thenCompose(Supplier::get).whenComplete((result, failure) -> {
      permits.release();
      onEnded.run();
    });
  }

  /** Waits until no report is pending, or until the deadline of {@link System#nanoTime}. */
  void awaitEmpty(long deadlineNanos) throws InterruptedException {
    if (permits.tryAcquire(limit, deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS)) {
      permits.release(limit);
    }
  }
}
