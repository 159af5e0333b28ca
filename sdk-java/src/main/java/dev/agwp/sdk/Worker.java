package dev.agwp.sdk;

import dev.agwp.sdk.Batching.Demand;
import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.nullness.Nullable;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Claims jobs and runs a handler for each, heartbeats meanwhile and reports how it ended.
 *
 * <p>When the server says that a claim is lost, or its lease has run out while the server could not be reached, or the job exceeds its
 * {@code timeout_seconds}, the handler is interrupted and nothing is reported. A worker that is closed claims no more, gives its handlers a grace
 * time, then interrupts them and hands their claims back. It waits for a handler that never observes that interrupt, renews its lease
 * and reports its result.
 */
@NullMarked
public final class Worker implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Worker.class);
  private static final long RELEASE_WITHIN_SECONDS = 30;
  private static final Duration NO_LIMIT = ChronoUnit.FOREVER.getDuration();
  private static final long CLEANUP_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
  /** With an adaptive prefetch, a job that has waited this long for a slot is released. */
  private static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);
  /** Each release is a request, and 1,000 jobs may be waiting. */
  private static final int CONCURRENT_RELEASES = 64;

  private final WorkerOptions options;
  private final Heartbeats heartbeats;
  private final Claims claims;
  private final Attempts attempts;
  private final AdaptiveWindow window;
  private final ExecutorService handlers;
  private final Pipeline pipeline;
  private final ReportQueue reportQueue;
  private final ExecutorService releasers = Threads.upTo(CONCURRENT_RELEASES, "agwp-release");
  private final CountDownLatch ended = new CountDownLatch(1);
  private final CountDownLatch hasClosed = new CountDownLatch(1);
  private final AtomicBoolean hasLoggedWait = new AtomicBoolean();
  private Thread claimer;
  private volatile boolean closing;
  private volatile boolean paused;
  /** Set by a signal that ends the wait for interrupted handlers. */
  private volatile boolean stopsWaiting;

  Worker(AgwpClient client, WorkerOptions options, JobHandler handler, WorkerListener listener) {
    this.options = options;
    WorkerListener guarded = new GuardedListener(listener);
    Reports reports = new Reports(client, options.leaseSeconds());
    heartbeats = new Heartbeats(client, options.leaseSeconds());
    claims = new Claims(client, options, guarded, reports, heartbeats, this::claimsNoMore, this::releaseAndWait);
    window = new AdaptiveWindow(options.concurrency(), System::nanoTime);
    Batching batching = new Batching(options.concurrency(), options.prefetch(), options.maxPendingReports(), window);
    reportQueue = new ReportQueue(batching.reportQueueSize(), this::reportEnded);
    attempts = new Attempts(timed(handler, window), options, guarded, claims, reports, this::claimsNoMore, this::wantsNextJob);
    handlers = Threads.forHandlers();
    pipeline = new Pipeline(options.concurrency(), batching, reportQueue, handlers, claim -> {
      attempts.workOn(claim, batching, reportQueue);
      releaseAheadIfPaused();
    }, this::handBack);
  }

  private static JobHandler timed(JobHandler handler, AdaptiveWindow window) {
    return job -> {
      long startNanos = System.nanoTime();
      try {
        return handler.run(job);
      } finally {
        window.handlerRan(System.nanoTime() - startNanos);
      }
    };
  }

  private void reportEnded() {
    pipeline.checkDemand();
  }

  private boolean wantsNextJob() {
    return !claimsNoMore() && !paused && !pipeline.hasWaiting();
  }

  /**
   * @param label names this worker beside others of the same principal, 1 to 128 characters of {@code A-Z a-z 0-9 . _ : / @ -}; two
   *     that run at once need different ones
   * @param queues 1 to 32 queue names
   */
  public static Builder builder(AgwpClient client, String label, List<String> queues) {
    return new Builder(client, label, queues);
  }

  /** What a worker is made with. */
  public static final class Builder {
    private static final int LEASE_SECONDS_DEFAULT = 60;
    private static final int WAIT_SECONDS_DEFAULT = 20;

    private final AgwpClient client;
    private final String label;
    private final List<String> queues;
    private int leaseSeconds = LEASE_SECONDS_DEFAULT;
    private int waitSeconds = WAIT_SECONDS_DEFAULT;
    private int concurrency = 1;
    private @Nullable Integer prefetch;
    private @Nullable Integer maxPendingReports;
    private int maxAbandonedHandlers;
    private boolean logStackTraces = true;
    private Duration grace = Duration.ofSeconds(10);
    private Duration cleanupTimeout = NO_LIMIT;
    private boolean requireFencing;
    private WorkerListener listener = new WorkerListener() {};

    private Builder(AgwpClient client, String label, List<String> queues) {
      this.client = client;
      this.label = label;
      this.queues = queues;
    }

    /** Seconds a claim is held without a heartbeat; one is sent at each third of it. 1..86400. Defaults to 60. */
    public Builder leaseSeconds(int seconds) {
      leaseSeconds = seconds;
      return this;
    }

    /** Seconds the server holds a claim open while there is no job. 0..60. Defaults to 20. */
    public Builder waitSeconds(int seconds) {
      waitSeconds = seconds;
      return this;
    }

    /** How many jobs run at once, each on a thread of its own. 1..1000. Defaults to 1. */
    public Builder concurrency(int jobs) {
      concurrency = jobs;
      return this;
    }

    /**
     * Unsets {@link #prefetch} and {@link #maxPendingReports}, so that both follow the measured duration of the handlers. This is the default. While
     * the handlers take less than 0.1 s, the worker claims about that much work ahead, at most 1,000 jobs, and reports results in the background. A
     * job that has waited for a second is released without using an attempt.
     *
     * <p>If the process is killed, each job that it held uses an attempt, so no job is claimed ahead on its last attempt. {@link Worker#runOne()}
     * claims nothing ahead.
     */
    public Builder adaptiveBatching() {
      prefetch = null;
      maxPendingReports = null;
      return this;
    }

    /**
     * How many claimed jobs may wait for a free handler. 0..1000. {@linkplain #adaptiveBatching Adaptive} by default. Their leases are renewed while
     * they wait, and {@link Worker#close()} releases them. {@link Worker#runOne()} ignores this option.
     */
    public Builder prefetch(int jobs) {
      prefetch = jobs;
      return this;
    }

    /**
     * How many outcomes may await the server's acknowledgement while their handlers' slots run other jobs. 0..1000.
     * {@linkplain #adaptiveBatching Adaptive} by default. With 0, and on a job's last attempt, a slot waits for its acknowledgement. The listener
     * receives the other outcomes on the threads that send them. {@link Worker#close()} waits for the outcomes for the grace period plus the cleanup
     * timeout, or plus 30 seconds if there is none. {@link Worker#runOne()} ignores this option.
     */
    public Builder maxPendingReports(int reports) {
      maxPendingReports = reports;
      return this;
    }

    /**
     * How many handlers may keep running without a slot. 0..1000. Defaults to 0. A handler is abandoned if it is still running 5 seconds after its
     * job timed out or its claim was lost. It keeps its thread, {@link Worker#close()} does not wait for it, and {@link Worker#run()} ends
     * with an {@link AbandonedHandlerException}.
     */
    public Builder maxAbandonedHandlers(int handlers) {
      maxAbandonedHandlers = handlers;
      return this;
    }

    /** Whether a handler's exception is written to the job's log, with its stack trace and causes. Defaults to true. */
    public Builder logStackTraces(boolean enabled) {
      logStackTraces = enabled;
      return this;
    }

    /** How long {@link Worker#close()} lets handlers run before it interrupts them. 0 or more. Defaults to 10 seconds. */
    public Builder grace(Duration time) {
      grace = time;
      return this;
    }

    /**
     * How long {@link Worker#close()} waits for interrupted handlers to return and release their claims. After that time, the remaining handlers
     * are abandoned and their leases expire. 0 or more; a slow log upload can use 25 seconds. By default there is no limit.
     */
    public Builder cleanupTimeout(Duration time) {
      cleanupTimeout = time;
      return this;
    }

    /**
     * Requires a server that reports that it checks fencing tokens. On any other, the worker releases its jobs and stops with
     * {@link UnfencedServerException}. Off by default; the worker always sends the token.
     */
    public Builder requireFencing() {
      requireFencing = true;
      return this;
    }

    /** Who hears what the worker does. Defaults to nobody. */
    public Builder listener(WorkerListener hears) {
      listener = hears;
      return this;
    }

    /** @throws IllegalArgumentException when an option is out of its range; the message says which */
    public Worker handler(JobHandler handler) {
      return new Worker(client.lenient(),
          new WorkerOptions(label, queues, leaseSeconds, waitSeconds, concurrency, grace, cleanupTimeout, requireFencing, prefetch,
              maxPendingReports, logStackTraces, maxAbandonedHandlers),
          handler, listener);
    }
  }

  /**
   * Claims and works until {@link #close()}. An error that stops the worker is also logged. If an option allows the worker to abandon handlers, this
   * method also waits for the end of the shutdown.
   *
   * @throws AbandonedHandlerException if the worker has ever left a handler running
   * @throws AgwpException when the server refuses the claims themselves, for example for a queue name that is none, and as
   *     {@link AccessRefusedException} when it refuses the token
   * @throws UnfencedServerException when fencing is required and the server does not check it; handlers that run go on until close()
   */
  public void run() {
    claimUntilStopped();
    if (closing && (!options.cleanupTimeout().equals(NO_LIMIT) || options.maxAbandonedHandlers() > 0)) {
      awaitClosed();
    }
    requireNoAbandonedHandlers();
  }

  /** Whether the worker has ever left a handler running, because of a signal, the cleanup timeout or {@link Builder#maxAbandonedHandlers}. */
  public boolean hasAbandonedHandlers() {
    return attempts.runner().hasAbandoned();
  }

  private void requireNoAbandonedHandlers() {
    if (hasAbandonedHandlers()) {
      throw new AbandonedHandlerException(options.label());
    }
  }

  private void logStopped(Throwable error) {
    String code = error instanceof AgwpException rejected ? " (" + rejected.code() + ", HTTP " + rejected.status() + ")" : "";
    LOG.error("worker {} stopped: {}{}", options.label(), error, code);
  }

  private void claimUntilStopped() {
    begin();
    try {
      while (!closing) {
        claimForPipeline();
      }
    } catch (InterruptedException closed) {
      LOG.debug("interrupted; no more jobs will be claimed");
    } catch (RuntimeException | Error fatal) {
      logStopped(fatal);
      throw fatal;
    } finally {
      stopPipeline();
      releasers.shutdown();
      end();
    }
  }

  private void stopPipeline() {
    pipeline.stop();
    pipeline.removeWaiting().forEach(this::releaseLater);
  }

  private void releaseAndWait(List<Claim> unstarted) {
    CompletableFuture.allOf(unstarted.stream().map(claim -> CompletableFuture.runAsync(() -> attempts.release(claim), releasers))
        .toArray(CompletableFuture<?>[]::new)).join();
  }

  private void releaseLater(Claim unstarted) {
    releasers.execute(() -> attempts.release(unstarted));
  }

  private void claimForPipeline() throws InterruptedException {
    Demand demand;
    do {
      awaitResumed();
      demand = pipeline.awaitDemand();
    } while (paused && !closing);
    List<Claim> claimed = claims.claim(demand, this::stopPipeline);
    boolean hasJobsAhead = claimed.size() > demand.now();
    pipeline.add(claimed, hasJobsAhead);
    releaseAheadIfPaused();
    pipeline.startSlot();
    if (hasJobsAhead && options.prefetch() == null) {
      // A timer that finds no waiting claim does nothing, so it need not be cancelled.
      var unused = claimed.get(0).runIn(MAX_WAIT_NANOS, () -> pipeline.removeOlderThan(MAX_WAIT_NANOS, this::releaseAndCloseWindow));
    }
  }

  /** Runs before a slot becomes free and after each claim response, so that {@link #pause} itself needs no lock. */
  private void releaseAheadIfPaused() {
    if (paused && options.prefetch() == null) {
      pipeline.removeAhead(this::releaseAndCloseWindow);
    }
  }

  private void releaseAndCloseWindow(Claim unstarted) {
    window.close();
    releaseLater(unstarted);
  }

  /**
   * Processes jobs until SIGTERM, SIGINT or {@link #close()}, and returns when the worker has shut down. A signal during the grace period ends it,
   * and one after it abandons the remaining handlers. While this method runs, the two signals do not end the JVM.
   *
   * <p>If the JVM shuts down, a shutdown hook drains the worker. That also covers signals where the JVM lacks the module {@code jdk.unsupported}.
   *
   * @throws AgwpException as {@link #run()} does, after the worker has shut down
   * @throws UnfencedServerException likewise
   * @throws AbandonedHandlerException likewise
   */
  public void runUntilSignal() {
    AtomicBoolean signalled = new AtomicBoolean();
    Runnable onSignal = () -> {
      if (attempts.isDraining()) {
        stopsWaiting = true;
      } else if (signalled.getAndSet(true)) {
        closeLater(Duration.ZERO);
      } else {
        stopClaiming();
      }
    };
    Thread hook = new Thread(this::close, "agwp-close");
    Runtime.getRuntime().addShutdownHook(hook);
    Signals.add(onSignal);
    try {
      claimUntilStopped();
    } finally {
      if (signalled.get()) {
        close(options.grace());
      } else {
        close();
      }
      Signals.remove(onSignal);
      try {
        Runtime.getRuntime().removeShutdownHook(hook);
      } catch (IllegalStateException shuttingDown) {
        LOG.debug("the JVM is shutting down");
      }
    }
    requireNoAbandonedHandlers();
  }

  /**
   * Waits for one job, works on it and returns how it ended; null when its claim was lost or handed back, or the worker closed before one came.
   * Throws as {@link #run()} does.
   */
  public @Nullable Outcome runOne() {
    begin();
    try {
      while (!closing) {
        awaitResumed();
        List<Claim> claimed = claims.claim(new Demand(1, 0), () -> {});
        if (!claimed.isEmpty()) {
          return one(claimed.get(0));
        }
      }
    } catch (InterruptedException closed) {
      LOG.debug("worker closed; no more jobs will be claimed");
    } catch (ExecutionException failed) {
      logStopped(failed);
      throw new IllegalStateException(failed.getCause());
    } catch (RuntimeException | Error fatal) {
      logStopped(fatal);
      throw fatal;
    } finally {
      end();
    }
    return null;
  }

  private Outcome one(Claim claim) throws InterruptedException, ExecutionException {
    try {
      return handlers.submit(() -> attempts.workOnOne(claim)).get();
    } catch (RejectedExecutionException | OutOfMemoryError closedOrNoThread) {
      handBack(claim);
      return null;
    }
  }

  /**
   * Begins no more claims until {@link #resume()}, as while something that all jobs need is away. Returns at once: the jobs that run go on,
   * and so does a claim that has begun, until the server has answered it. From any thread, also before {@link #run()}.
   *
   * <p>A claimed job still starts if a slot is free for it. The other jobs that were claimed ahead are released within a second, without using an
   * attempt. With a fixed {@link Builder#prefetch}, they are run instead.
   */
  public void pause() {
    paused = true;
  }

  /** Claims again, however often {@link #pause()} was called. A worker that is closed stays so. */
  public synchronized void resume() {
    paused = false;
    notifyAll();
  }

  private synchronized void awaitResumed() throws InterruptedException {
    while (paused && !closing) {
      wait();
    }
  }

  private synchronized void begin() {
    if (claimer != null) {
      throw new IllegalStateException("a worker can run only once; build a new one");
    }
    claimer = Thread.currentThread();
    heartbeats.start();
  }

  private synchronized void end() {
    ended.countDown();
    if (closing) {
      // close() has interrupted this thread to end the claim, not what its caller does next.
      Thread.interrupted();
    }
  }

  private void handBack(Claim withoutThread) {
    claims.release(withoutThread);
    if (!closing) {
      LOG.error("cannot create a thread for a handler, so its job is released; raise the process limit or lower the concurrency");
    }
  }

  // Handlers may outlive run(), which also ends when the claims are refused.
  private boolean claimsNoMore() {
    return closing || ended.getCount() == 0;
  }

  /**
   * Claims no more; waits for running handlers for the grace time, then interrupts them and hands their claims back. Whoever calls it meanwhile
   * waits too, but a handler or a listener of this worker does not: that would be for itself.
   */
  @Override
  public void close() {
    if (!closing) {
      close(options.grace());
    } else if (!isOwnThread()) {
      awaitClosed();
    }
  }

  private void awaitClosed() {
    try {
      hasClosed.await();
    } catch (InterruptedException impatient) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * As {@link #close()} with another grace time, 0 or more. While the worker is closed already it cuts a longer one short, as a second
   * Ctrl-C should.
   */
  public void close(Duration grace) {
    stopClaiming();
    if (isOwnThread()) {
      closeLater(grace);
      return;
    }
    long startNanos = System.nanoTime();
    handlers.shutdown();
    try {
      long waitedNanos = 0;
      if (!handlers.awaitTermination(TimeUnit.MILLISECONDS.convert(grace), TimeUnit.MILLISECONDS)) {
        drain();
        waitedNanos = awaitInterruptedHandlers();
      }
      ended.await(RELEASE_WITHIN_SECONDS, TimeUnit.SECONDS);
      if (hasClosed.getCount() > 0) {
        Duration cleanup = options.cleanupTimeout().equals(NO_LIMIT) ? Duration.ofSeconds(RELEASE_WITHIN_SECONDS).plusNanos(waitedNanos)
            : options.cleanupTimeout();
        long limitNanos = Math.min(TimeUnit.NANOSECONDS.convert(grace), Long.MAX_VALUE / 2)
            + Math.min(TimeUnit.NANOSECONDS.convert(cleanup), Long.MAX_VALUE / 2);
        awaitBackgroundCalls(startNanos + limitNanos);
      }
    } catch (InterruptedException impatient) {
      drain();
      closeLater(Duration.ZERO);
      Thread.currentThread().interrupt();
      return;
    }
    heartbeats.close();
    // Before the listener is told, which may close too.
    hasClosed.countDown();
    attempts.giveUpReports();
  }

  /** Waits for the handlers after the grace period, abandons those that outlast the wait, and returns its length in nanoseconds. */
  private long awaitInterruptedHandlers() throws InterruptedException {
    long startNanos = System.nanoTime();
    long limitNanos = TimeUnit.NANOSECONDS.convert(options.cleanupTimeout());
    long waitedNanos = 0;
    while (!handlers.awaitTermination(Math.min(limitNanos - waitedNanos, CLEANUP_POLL_NANOS), TimeUnit.NANOSECONDS)) {
      waitedNanos = System.nanoTime() - startNanos;
      if (stopsWaiting || waitedNanos >= limitNanos) {
        attempts.runner().abandonAll();
        break;
      }
      List<String> jobIds = attempts.runner().runningJobIds();
      if (!jobIds.isEmpty() && !hasLoggedWait.getAndSet(true)) {
        LOG.warn("worker {} is waiting for handlers that have not stopped, and renews the leases of their jobs: {}", options.label(), jobIds);
      }
    }
    return waitedNanos;
  }

  /** Waits for the queued reports, and for the release of prefetched jobs. */
  private void awaitBackgroundCalls(long deadlineNanos) throws InterruptedException {
    reportQueue.awaitEmpty(deadlineNanos);
    if (releasers.isShutdown() && !releasers.awaitTermination(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS)) {
      // The remaining leases are left to expire.
      releasers.shutdownNow();
    }
  }

  /** On a thread that keeps the program until outcomes are reported and claims handed back. */
  private void closeLater(Duration grace) {
    Thread closer = new Thread(() -> close(grace), "agwp-close");
    closer.setDaemon(false);
    closer.start();
  }

  private synchronized boolean isOwnThread() {
    return attempts.isOnTheThreadOfAHandler() || Thread.currentThread() == claimer && ended.getCount() > 0;
  }

  private synchronized void stopClaiming() {
    if (closing) {
      return;
    }
    closing = true;
    pipeline.stop();
    if (claimer == null) {
      ended.countDown();
    } else if (ended.getCount() > 0) {
      claimer.interrupt();
    }
  }

  // Once: a second interrupt would break off the release that follows the first.
  private void drain() {
    if (attempts.beginDraining()) {
      handlers.shutdownNow();
    }
  }
}
