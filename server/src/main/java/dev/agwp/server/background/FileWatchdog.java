package dev.agwp.server.background;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells when work on files hangs, as on a lost mount. Nothing can end it, and it never fails, so nobody would learn of it. */
public final class FileWatchdog {
  private static final Logger LOG = LoggerFactory.getLogger(FileWatchdog.class);
  private static final int HANGS_AFTER_SECONDS = 10;

  private final String what;
  private final AtomicInteger hanging = new AtomicInteger();

  /** Takes a moment on a healthy disk. */
  public interface Work<T> {
    T get() throws IOException;
  }

  /** Work without a result. */
  public interface Step {
    void run() throws IOException;
  }

  /** @param what goes before "hangs", as "reading cert.pem" */
  public FileWatchdog(String what) {
    this.what = what;
  }

  /** On the caller's thread, for however long it takes. */
  public <T> T get(Work<T> work) throws IOException {
    CompletableFuture<Void> ended = new CompletableFuture<>();
    CompletableFuture<Void> inTime = new CompletableFuture<>();
    inTime.orTimeout(HANGS_AFTER_SECONDS, TimeUnit.SECONDS).exceptionallyCompose(late -> hangsUntil(ended));
    try {
      return work.get();
    } finally {
      inTime.complete(null);
      ended.complete(null);
    }
  }

  /** As {@link #get}. */
  public void run(Step step) throws IOException {
    get(() -> {
      step.run();
      return null;
    });
  }

  private CompletableFuture<Void> hangsUntil(CompletableFuture<Void> ended) {
    hanging.incrementAndGet();
    LOG.warn("{} hangs: no response in {} s. Check its disk or mount; the operation continues when that is available again", what,
        HANGS_AFTER_SECONDS);
    return ended.thenRun(() -> {
      hanging.decrementAndGet();
      LOG.info("{} no longer hangs", what);
    });
  }

  /** Any thread may ask. */
  public boolean hangs() {
    return hanging.get() > 0;
  }
}
