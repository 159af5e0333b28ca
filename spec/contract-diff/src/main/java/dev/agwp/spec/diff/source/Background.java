package dev.agwp.spec.diff.source;

import java.util.function.Supplier;

/**
 * Work on another core: most of a run is parsing, and the documents do not depend on each other. It is no future, which needs memory to say that
 * there is none, and then never ends.
 */
public final class Background<T> {
  /** A comparison recurses along references, so its depth grows with the number of linked schemas. Unused stack needs no memory. */
  private static final long STACK_BYTES = 256L << 20;

  private final Thread thread;
  private T result;
  private Throwable failure;

  private Background(Supplier<T> work) {
    thread = new Thread(null, () -> result = work.get(), "contract-diff", STACK_BYTES);
    thread.setDaemon(true);
    thread.setUncaughtExceptionHandler((ended, thrown) -> failure = thrown);
  }

  /** Starts the work now. The result waits for it, and throws what it threw. */
  public static <T> Supplier<T> start(Supplier<T> work) {
    Background<T> background = new Background<>(work);
    Supplier<T> result = background::result;
    background.thread.start();
    return result;
  }

  private T result() {
    try {
      thread.join();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the comparison was interrupted", interrupted);
    }
    if (failure == null) {
      return result;
    }
    if (failure instanceof Error error) {
      throw error;
    }
    throw failure instanceof RuntimeException cause ? cause : new IllegalStateException(failure);
  }
}
