package dev.agwp.server.allowance;

import static dev.agwp.server.problem.ErrorCode.UNAVAILABLE;

import dev.agwp.server.problem.ApiException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Until when the call that a thread works on is to be answered (ADR-0037). Once that is over the thread is interrupted, and the connection to the
 * database on which it waits is ended; the database undoes what was not committed. A thread that does not come back even so, as from
 * a disk that hangs, has its call refused for it.
 */
public final class Deadline {
  private static final Logger LOG = LoggerFactory.getLogger(Deadline.class);
  private static final ThreadLocal<Deadline> OF_THREAD = new ThreadLocal<>();
  /** Longer than the pool takes to check a connection, which no interrupt ends either. */
  private static final long STUCK_AFTER_NANOS = TimeUnit.MILLISECONDS.toNanos(700);

  private final Thread thread = Thread.currentThread();
  private final Deadlines all;
  private final Executor aborts;
  private final BiConsumer<ApiException, StackTraceElement> answerInstead;
  private volatile long endNanos;
  private Connection waitsFor;
  private Connection aborted;
  private boolean passed;
  private long interruptedNanos;
  private boolean ended;
  private volatile boolean stuck;

  private Deadline(long endNanos, Deadlines all, Executor aborts, BiConsumer<ApiException, StackTraceElement> answerInstead) {
    this.endNanos = endNanos;
    this.all = all;
    this.aborts = aborts;
    this.answerInstead = answerInstead;
  }

  static Deadline ofThread(long endNanos, Deadlines all, Executor aborts, BiConsumer<ApiException, StackTraceElement> answerInstead) {
    Deadline deadline = new Deadline(endNanos, all, aborts, answerInstead);
    OF_THREAD.set(deadline);
    return deadline;
  }

  synchronized void end() {
    ended = true;
    OF_THREAD.remove();
    if (passed) {
      Thread.interrupted();
    }
  }

  /** It is now, whatever time was left. */
  void cutShort() {
    endNanos = System.nanoTime();
  }

  /** Now and then, by another thread. */
  void watch() {
    if (turnsOutStuck(System.nanoTime())) {
      // A task of its own: one that failed here would end the watch over all.
      all.execute(() -> answerInstead.accept(tooLate(), Stream.of(thread.getStackTrace()).findFirst().orElse(null)));
    }
  }

  /** True once. Counted from the interrupt: a process that stood still as a whole has had no time to answer. */
  private synchronized boolean turnsOutStuck(long nowNanos) {
    look(nowNanos);
    if (stuck || ended || !passed) {
      return false;
    }
    stuck = nowNanos - interruptedNanos >= STUCK_AFTER_NANOS;
    return stuck;
  }

  private synchronized void look(long nowNanos) {
    if (passed || ended || nowNanos - endNanos < 0) {
      return;
    }
    passed = true;
    interruptedNanos = nowNanos;
    thread.interrupt();
    aborted = waitsFor;
    abort(aborted, aborts);
  }

  private static void abort(Connection connection, Executor by) {
    try {
      if (connection != null) {
        connection.abort(by);
      }
    } catch (SQLException closed) {
      LOG.debug("a connection that is waited for too long cannot be ended: {}", closed.getMessage());
    }
  }

  /** Whether this thread works on a call that should have been answered by now. */
  public static boolean hasPassed() {
    Deadline deadline = OF_THREAD.get();
    return deadline != null && deadline.isPassed();
  }

  /** Whether the call of this thread was refused for it, so that nobody hears what it answers. */
  public static boolean wasAnsweredInstead() {
    Deadline deadline = OF_THREAD.get();
    return deadline != null && deadline.stuck;
  }

  private synchronized boolean isPassed() {
    look(System.nanoTime());
    return passed;
  }

  /** So many milliseconds, or fewer where the call of this thread has fewer left; at least 1. For waits that no interrupt ends. */
  public static long leftMs(long atMostMs) {
    Deadline deadline = OF_THREAD.get();
    if (deadline == null) {
      return atMostMs;
    }
    // Rounded up, so that the deadline has passed when such a wait was in vain.
    return Math.max(1, Math.min(atMostMs, TimeUnit.NANOSECONDS.toMillis(deadline.endNanos - System.nanoTime()) + 2));
  }

  /** The call of this thread asks to wait so many seconds, and other threads will answer it. Where they are too late it is refused. */
  public static <A> CompletableFuture<A> afterWaiting(int seconds, CompletableFuture<A> answer) {
    Deadline deadline = OF_THREAD.get();
    if (deadline != null) {
      deadline.all.refuseAt(deadline.endNanos + TimeUnit.SECONDS.toNanos(seconds), answer);
    }
    return answer;
  }

  /** Says so to the caller. */
  public static ApiException refusal() {
    // It has done what it was for; whoever writes the answer is not to stumble over it.
    Thread.interrupted();
    return tooLate();
  }

  static ApiException tooLate() {
    return new ApiException(UNAVAILABLE, "the call timed out and may have been applied; retry only if it is idempotent");
  }

  /** This thread waits for that connection from now on, or for none. */
  public static void waitFor(Connection connection) {
    Deadline deadline = OF_THREAD.get();
    if (deadline != null) {
      // Ended by this thread too: the other may come to it only when the pool has given it to the next call.
      abort(deadline.waits(connection), Runnable::run);
    }
  }

  /** @return the one it waited for until now, if that is being ended */
  private synchronized Connection waits(Connection connection) {
    Connection doomed = waitsFor == aborted ? aborted : null;
    waitsFor = connection;
    return doomed;
  }
}
