package dev.agwp.server.request;

import dev.agwp.server.background.Background;
import dev.agwp.server.problem.ApiException;
import jakarta.annotation.Nullable;
import java.sql.Connection;
import java.sql.SQLException;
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
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Enforces the deadlines of requests, whatever the database does. When a deadline passes, its thread is interrupted and its database connection is
 * aborted, which rolls back the transaction. If the thread still does not return, as from a hanging disk, another thread sends the error.
 */
public final class Deadlines implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Deadlines.class);
  private static final long CHECK_INTERVAL_MS = 100;
  /** Longer than the pool takes to validate a connection, which an interrupt does not end either. */
  private static final long STUCK_AFTER_NANOS = TimeUnit.MILLISECONDS.toNanos(700);

  private final long timeoutNanos;
  private final Executor aborts;
  private final Set<Running> running = ConcurrentHashMap.newKeySet();
  private final Set<CompletableFuture<?>> longPolls = ConcurrentHashMap.newKeySet();
  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(1, Background.threads("agwp-calls"), new ThreadPoolExecutor.DiscardPolicy());

  /** @param timeout how long a request may take from its arrival */
  public Deadlines(Duration timeout) {
    this(timeout, ForkJoinPool.commonPool());
  }

  /** @param aborts aborts connections, which can take long */
  Deadlines(Duration timeout, Executor aborts) {
    this.aborts = aborts;
    timeoutNanos = timeout.toNanos();
    timer.setRemoveOnCancelPolicy(true);
    Background.every(CHECK_INTERVAL_MS, timer, () -> running.forEach(Running::check));
  }

  /**
   * Starts the deadline of a request on the current thread, which must also close it.
   *
   * @param onStuck sends the error from another thread; receives the place where this thread is stuck
   */
  public Running start(long arrivedNanos, BiConsumer<ApiException, String> onStuck) {
    Running deadline = new Running(arrivedNanos + timeoutNanos, onStuck);
    running.add(deadline);
    return deadline;
  }

  /** For shutdown: after this delay, all present and future deadlines pass immediately. */
  public void expireAllIn(long ms) {
    Future<?> unused = timer.scheduleWithFixedDelay(() -> {
      running.forEach(deadline -> deadline.endNanos = System.nanoTime());
      longPolls.forEach(Deadlines::fail);
    }, ms, CHECK_INTERVAL_MS, TimeUnit.MILLISECONDS);
  }

  private static void fail(CompletableFuture<?> response) {
    response.completeExceptionally(Deadline.exceeded());
  }

  private static void abort(@Nullable Connection connection, Executor executor) {
    try {
      if (connection != null) {
        connection.abort(executor);
      }
    } catch (SQLException closed) {
      LOG.debug("could not abort the connection of a request that timed out: {}", closed.getMessage());
    }
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }

  /** The deadline of a request that a thread is working on. */
  public final class Running implements Deadline, AutoCloseable {
    private final Thread thread = Thread.currentThread();
    private final BiConsumer<ApiException, String> onStuck;
    private volatile long endNanos;
    @Nullable
    private Connection inUse;
    @Nullable
    private Connection aborted;
    private boolean passed;
    private long interruptedNanos;
    private boolean closed;
    private volatile boolean stuck;

    private Running(long endNanos, BiConsumer<ApiException, String> onStuck) {
      this.endNanos = endNanos;
      this.onStuck = onStuck;
    }

    private boolean bindsThisThread() {
      return Thread.currentThread().equals(thread) && !closed;
    }

    @Override
    public boolean hasPassed() {
      return bindsThisThread() && interruptIfPassed(System.nanoTime());
    }

    private synchronized boolean interruptIfPassed(long nowNanos) {
      if (!passed && !closed && nowNanos - endNanos >= 0) {
        passed = true;
        interruptedNanos = nowNanos;
        thread.interrupt();
        aborted = inUse;
        abort(aborted, aborts);
      }
      return passed;
    }

    private void check() {
      if (becomesStuck(System.nanoTime())) {
        // A separate task, because an exception here would end the checks of all deadlines.
        timer.execute(() -> onStuck.accept(Deadline.exceeded(), Stream.of(thread.getStackTrace()).findFirst().map(String::valueOf).orElse("")));
      }
    }

    /** Returns true once. Counts from the interrupt, because a process that was paused as a whole has had no time to respond. */
    private synchronized boolean becomesStuck(long nowNanos) {
      if (!interruptIfPassed(nowNanos) || stuck || closed) {
        return false;
      }
      stuck = nowNanos - interruptedNanos >= STUCK_AFTER_NANOS;
      return stuck;
    }

    @Override
    public boolean wasStuck() {
      return bindsThisThread() && stuck;
    }

    @Override
    public long remainingMs(long maxMs) {
      // Rounded up, so that the deadline has passed when such a wait times out.
      return bindsThisThread() ? Math.max(1, Math.min(maxMs, TimeUnit.NANOSECONDS.toMillis(endNanos - System.nanoTime()) + 2)) : maxMs;
    }

    @Override
    public void abortOnTimeout(@Nullable Connection connection) {
      if (bindsThisThread()) {
        // This thread repeats a pending abort, which could otherwise hit the connection after the pool has given it to the next request.
        abort(replaceConnection(connection), Runnable::run);
      }
    }

    /** Returns the previous connection if it is being aborted. */
    @Nullable
    private synchronized Connection replaceConnection(@Nullable Connection connection) {
      Connection doomed = inUse == aborted ? aborted : null;
      inUse = connection;
      return doomed;
    }

    @Override
    @SuppressWarnings("CollectionUndefinedEquality") // Futures are compared by identity.
    public <T> CompletableFuture<T> limitLongPoll(int waitSeconds, CompletableFuture<T> response) {
      if (bindsThisThread()) {
        long delayNanos = endNanos + TimeUnit.SECONDS.toNanos(waitSeconds) - System.nanoTime();
        Future<?> timeout = timer.schedule(() -> fail(response), delayNanos, TimeUnit.NANOSECONDS);
        longPolls.add(response);
        Future<?> unused = response.whenComplete((result, failure) -> {
          longPolls.remove(response);
          timeout.cancel(false);
        });
      }
      return response;
    }

    @Override
    public synchronized void close() {
      running.remove(this);
      closed = true;
      if (passed) {
        Thread.interrupted();
      }
    }
  }
}
