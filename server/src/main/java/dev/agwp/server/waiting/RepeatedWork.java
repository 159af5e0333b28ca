package dev.agwp.server.waiting;

import dev.agwp.server.background.Background;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Work on a thread of its own, every so often until it is closed, and once more then. */
public final class RepeatedWork implements AutoCloseable {
  private static final long STOP_WITHIN_MS = 10_000;

  private volatile long everyMs;
  private final Work work;
  private final CountDownLatch stopping = new CountDownLatch(1);
  private final Semaphore wakeups = new Semaphore(0);
  private final Thread thread;
  private boolean last;

  /** What is done each time. */
  public interface Work {
    /** @param last whether it is closed and this was the last time */
    void run(boolean last);
  }

  public RepeatedWork(String name, long everyMs, Work work) {
    this.everyMs = everyMs;
    this.work = work;
    thread = Background.loop(name, this::run);
  }

  public void start() {
    thread.start();
  }

  /** Runs the work now, and then at this interval. */
  public void repeatEvery(long intervalMs) {
    everyMs = intervalMs;
    wake();
  }

  /** Runs the work now, or once more if it is running. */
  public void wake() {
    if (wakeups.availablePermits() == 0) {
      wakeups.release();
    }
  }

  private void run() {
    while (!last) {
      last = stops();
      work.run(last);
    }
  }

  /** For work that goes on as long as there is more. */
  public boolean isStopping() {
    return stopping.getCount() == 0;
  }

  private boolean stops() {
    try {
      if (wakeups.tryAcquire(everyMs, TimeUnit.MILLISECONDS)) {
        wakeups.drainPermits();
      }
      return isStopping();
    } catch (InterruptedException interrupted) {
      return true;
    }
  }

  @Override
  public void close() {
    stopping.countDown();
    wake();
    try {
      thread.join(STOP_WITHIN_MS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
