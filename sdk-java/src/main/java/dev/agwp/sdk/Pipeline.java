package dev.agwp.sdk;

import dev.agwp.sdk.Batching.Demand;
import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.nullness.Nullable;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs a worker's claims in order, and signals when to claim more. A slot is a thread that runs claims until none is waiting. Slots start one after
 * another, and only while claims are waiting, so quick handlers need few thread switches.
 */
@NullMarked
final class Pipeline {
  /** Without a pause, the jobs that were released for lack of a thread would be claimed again immediately. */
  private static final long PAUSE_WITHOUT_THREADS_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final int concurrency;
  private final Batching batching;
  private final ReportQueue reports;
  private final Executor threads;
  private final Consumer<Claim> work;
  private final Consumer<Claim> withoutThread;
  private final Deque<Claim> waiting = new ArrayDeque<>();
  /** Slots that are running a handler or are blocked on its report. */
  private int busySlots;
  private boolean slotStarting;
  private boolean stopped;
  private boolean backlog;
  private boolean awaitsDemand;
  private long claimsResumeNanos = System.nanoTime();

  /** @param withoutThread receives each claim for which no slot could be started, and may block */
  Pipeline(int concurrency, Batching batching, ReportQueue reports, Executor threads, Consumer<Claim> work, Consumer<Claim> withoutThread) {
    this.concurrency = concurrency;
    this.batching = batching;
    this.reports = reports;
    this.threads = threads;
    this.work = work;
    this.withoutThread = withoutThread;
  }

  /** Waits until a claim request is due. Only one thread may call this method. */
  synchronized Demand awaitDemand() throws InterruptedException {
    while (true) {
      long pauseNanos = claimsResumeNanos - System.nanoTime();
      Demand demand = demand();
      if (pauseNanos > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, pauseNanos);
      } else if (demand == null) {
        awaitsDemand = true;
        wait();
      } else {
        return demand;
      }
    }
  }

  /** Wakes {@link #awaitDemand} only if a request is due, which saves a thread switch for most jobs. */
  synchronized void checkDemand() {
    if (awaitsDemand && demand() != null) {
      awaitsDemand = false;
      notifyAll();
    }
  }

  private @Nullable Demand demand() {
    return batching.demand(busySlots + waiting.size(), reports.pending(), backlog);
  }

  /**
   * Adds waiting claims. The caller must then call {@link #startSlot}.
   *
   * @param hasJobsAhead whether the response had more jobs than were requested for free slots
   */
  synchronized void add(List<Claim> claims, boolean hasJobsAhead) {
    waiting.addAll(claims);
    backlog = hasJobsAhead;
  }

  /** Whether a claim waits for a busy slot, and not just for a free one to start. */
  synchronized boolean hasWaiting() {
    return busySlots + waiting.size() > concurrency;
  }

  /** Starts no further claim. */
  synchronized void stop() {
    stopped = true;
  }

  /** Removes and returns the claims that have not started. */
  synchronized List<Claim> removeWaiting() {
    List<Claim> unstarted = List.copyOf(waiting);
    waiting.clear();
    return unstarted;
  }

  /** Removes the claims that have waited this long, and passes each to an action that must not block. Does nothing after {@link #stop}. */
  synchronized void removeOlderThan(long nanos, Consumer<Claim> action) {
    while (!stopped && !waiting.isEmpty() && waiting.element().ageNanos() >= nanos) {
      action.accept(waiting.remove());
    }
    checkDemand();
  }

  /** Like {@link #removeOlderThan}, for the claims that have no free slot. */
  synchronized void removeAhead(Consumer<Claim> action) {
    while (!stopped && hasWaiting()) {
      action.accept(waiting.removeLast());
    }
    checkDemand();
  }

  void startSlot() {
    synchronized (this) {
      if (slotStarting || stopped || waiting.isEmpty() || busySlots == concurrency) {
        return;
      }
      slotStarting = true;
    }
    try {
      threads.execute(this::runSlot);
    } catch (RejectedExecutionException | OutOfMemoryError closedOrNoThread) {
      abortStart().forEach(withoutThread);
    }
  }

  /** Returns every waiting claim, because those for the free slots must not wait for the busy ones. */
  private synchronized List<Claim> abortStart() {
    slotStarting = false;
    claimsResumeNanos = System.nanoTime() + PAUSE_WITHOUT_THREADS_NANOS;
    notifyAll();
    return stopped ? List.of() : removeWaiting();
  }

  private void runSlot() {
    Claim claim = first();
    try {
      for (; claim != null; claim = next()) {
        startSlot();
        work.accept(claim);
      }
    } finally {
      if (claim != null) {
        freeSlot();
        startSlot();
      }
    }
  }

  private synchronized @Nullable Claim first() {
    slotStarting = false;
    return take();
  }

  private synchronized @Nullable Claim next() {
    freeSlot();
    return take();
  }

  private synchronized void freeSlot() {
    busySlots--;
    checkDemand();
  }

  // Called with the monitor held.
  private @Nullable Claim take() {
    Claim claim = stopped || busySlots == concurrency ? null : waiting.poll();
    if (claim != null) {
      busySlots++;
    }
    return claim;
  }
}
