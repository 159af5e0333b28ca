package dev.agwp.server.allowance;

import dev.agwp.server.background.Background;
import dev.agwp.server.problem.ApiException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/** Sees to it that no call is worked on for longer than its caller can be expected to wait, whatever the database does. */
public final class Deadlines implements AutoCloseable {
  private static final long LOOKS_EVERY_MS = 100;

  private final long nanos;
  private final Executor aborts;
  private final Set<Deadline> inWork = ConcurrentHashMap.newKeySet();
  private final Set<CompletableFuture<?>> waiting = ConcurrentHashMap.newKeySet();
  private final ScheduledThreadPoolExecutor clock =
      new ScheduledThreadPoolExecutor(1, Background.threads("agwp-calls"), new ThreadPoolExecutor.DiscardPolicy());

  /** @param time a call may take from when it came */
  public Deadlines(Duration time) {
    this(time, ForkJoinPool.commonPool());
  }

  /** @param aborts ends connections, which may take long */
  Deadlines(Duration time, Executor aborts) {
    this.aborts = aborts;
    nanos = time.toNanos();
    clock.setRemoveOnCancelPolicy(true);
    Background.every(LOOKS_EVERY_MS, clock, () -> inWork.forEach(Deadline::watch));
  }

  /**
   * What this thread does from now on is for a call that came then, until {@link #end}.
   *
   * @param answerInstead refuses the call from another thread, where this one cannot be made to; it is told where this one stands
   */
  public Deadline begin(long cameNanos, BiConsumer<ApiException, StackTraceElement> answerInstead) {
    Deadline deadline = Deadline.ofThread(cameNanos + nanos, this, aborts, answerInstead);
    inWork.add(deadline);
    return deadline;
  }

  /** The thread has answered, and may go on to the next call. */
  public void end(Deadline deadline) {
    inWork.remove(deadline);
    deadline.end();
  }

  /** The server stops: no call has more than so many milliseconds left, nor has one that begins later. */
  public void cutShortIn(long ms) {
    clock.scheduleWithFixedDelay(() -> {
      inWork.forEach(Deadline::cutShort);
      waiting.forEach(Deadlines::refuse);
    }, ms, LOOKS_EVERY_MS, TimeUnit.MILLISECONDS);
  }

  /** For a call that waits without a thread, unless it is answered by then. */
  void refuseAt(long endNanos, CompletableFuture<?> answer) {
    Future<?> later = clock.schedule(() -> refuse(answer), endNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
    waiting.add(answer);
    answer.whenComplete((answered, failure) -> {
      waiting.remove(answer);
      later.cancel(false);
    });
  }

  private static void refuse(CompletableFuture<?> answer) {
    answer.completeExceptionally(Deadline.tooLate());
  }

  void execute(Runnable task) {
    clock.execute(task);
  }

  @Override
  public void close() {
    clock.shutdownNow();
  }
}
