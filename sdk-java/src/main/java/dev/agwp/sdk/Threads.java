package dev.agwp.sdk;

import dev.agwp.sdk.internal.HandlerThread;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;

/** Threads that keep no program from ending. */
final class Threads {
  private Threads() {}

  /**
   * As many as are needed. While the system gives no more, as when a job has used up the processes of its container, the caller does the task
   * itself: a heartbeat that is dropped would be the last, and an error on the thread of an HTTP client its end.
   */
  static ExecutorService orCaller(String name) {
    return pool(0, Integer.MAX_VALUE, new SynchronousQueue<>(), name);
  }

  /** Like {@link #orCaller}, but tasks wait while this many threads are busy. */
  static ExecutorService upTo(int threads, String name) {
    ThreadPoolExecutor pool = pool(threads, threads, new LinkedBlockingQueue<>(), name);
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  private static ThreadPoolExecutor pool(int coreThreads, int maxThreads, BlockingQueue<Runnable> queue, String name) {
    return new ThreadPoolExecutor(coreThreads, maxThreads, 1, TimeUnit.MINUTES, queue, named(name)) {
      @Override
      public void execute(Runnable task) {
        try {
          super.execute(task);
        } catch (OutOfMemoryError noThread) {
          task.run();
        }
      }
    };
  }

  static ThreadFactory named(String name) {
    return named(name, Thread::new);
  }

  static ExecutorService forHandlers() {
    return Executors.newCachedThreadPool(named("agwp-handler", HandlerThread::new));
  }

  private static ThreadFactory named(String name, BiFunction<Runnable, String, Thread> constructor) {
    AtomicInteger number = new AtomicInteger();
    return task -> {
      Thread thread = constructor.apply(task, name + "-" + number.incrementAndGet());
      thread.setDaemon(true);
      return thread;
    };
  }
}
