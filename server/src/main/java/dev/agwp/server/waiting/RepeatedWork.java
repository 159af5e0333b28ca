package dev.agwp.server.waiting;

import dev.agwp.server.background.Background;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Work on a thread of its own, every so often until it is closed, and once more then. */
public abstract class RepeatedWork implements AutoCloseable {
  private static final long STOP_WITHIN_MS = 10_000;

  private volatile long everyMs;
  private final CountDownLatch stopping = new CountDownLatch(1);
  private final Semaphore wakeups = new Semaphore(0);
  private final Thread thread;
  private boolean last;

  protected RepeatedWork(String name, long everyMs) {
    this.everyMs = everyMs;
    thread = Background.loop(name, this::run);
  }

  /** Does the work once. {@code last} is true for the final run, which {@link #close} triggers. */
  protected abstract void runOnce(boolean last);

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
      runOnce(last);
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
