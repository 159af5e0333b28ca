package dev.agwp.server.background;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a server does by itself outlives a failure that nobody foresaw, such as a row that cannot be read or a moment without memory. Else it would
 * end for good, in a server that looks healthy.
 */
public final class Background {
  private static final Logger LOG = LoggerFactory.getLogger(Background.class);
  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long TOLD_EVERY_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final Runnable work;
  private long nextToldNanos = System.nanoTime();

  private Background(Runnable work) {
    this.work = work;
  }

  /** Threads of this name that keep no process from ending. */
  public static ThreadFactory threads(String name) {
    return task -> {
      Thread thread = new Thread(task, name);
      thread.setDaemon(true);
      return thread;
    };
  }

  /** So many threads, all started now: when one is first needed, the system may have none to give. */
  public static ScheduledThreadPoolExecutor started(int count, String name) {
    ScheduledThreadPoolExecutor threads = new ScheduledThreadPoolExecutor(count, threads(name));
    threads.prestartAllCoreThreads();
    return threads;
  }

  /** A thread, not yet started, that begins its loop anew a second after each failure, until the loop returns. */
  public static Thread loop(String name, Runnable loop) {
    Background background = new Background(loop);
    return threads(name).newThread(() -> {
      while (!background.succeeds()) {
        LockSupport.parkNanos(PAUSE_NANOS);
      }
    });
  }

  /** Runs a task with pauses of so many milliseconds, the first before it, until the clock is shut down. */
  public static void every(long ms, ScheduledExecutorService clock, Runnable task) {
    clock.scheduleWithFixedDelay(new Background(task)::succeeds, ms, ms, TimeUnit.MILLISECONDS);
  }

  private boolean succeeds() {
    try {
      work.run();
      return true;
    } catch (RuntimeException | Error unforeseen) {
      if (System.nanoTime() - nextToldNanos >= 0) {
        nextToldNanos = System.nanoTime() + TOLD_EVERY_NANOS;
        LOG.error("{} failed and will retry; this is logged at most once a minute", Thread.currentThread().getName(), unforeseen);
      }
      return false;
    }
  }
}
