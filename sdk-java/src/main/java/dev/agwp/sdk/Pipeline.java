package dev.agwp.sdk;

import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.nullness.Nullable;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Runs the claims of a worker with prefetch or asynchronous completion, in order. A slot is a thread that runs claims until none is waiting. Slots
 * start one after another, and only while claims are waiting, so quick handlers need few thread switches.
 */
@NullMarked
final class Pipeline {
  private final int concurrency;
  private final Prefetch prefetch;
  private final Executor threads;
  private final Consumer<Claim> work;
  private final Queue<Claim> waiting = new ArrayDeque<>();
  /** Slots that are running a handler or are blocked on its report. */
  private int busySlots;
  private boolean slotStarting;
  private boolean stopped;

  /** How far a worker claims ahead. Called with the pipeline's monitor held. */
  interface Prefetch {
    /** Returns how many claims may be running or waiting beyond the concurrency. It is negative while too many reports are pending. */
    int jobs();

    /** Returns the room, at least 1, that is worth a request. */
    default int minClaim() {
      return 1;
    }
  }

  Pipeline(int concurrency, Prefetch prefetch, Executor threads, Consumer<Claim> work) {
    this.concurrency = concurrency;
    this.prefetch = prefetch;
    this.threads = threads;
    this.work = work;
  }

  /** Waits until the worker may hold more claims, and returns how many. */
  synchronized int awaitRoom() throws InterruptedException {
    int room = room();
    for (; room < prefetch.minClaim(); room = room()) {
      wait();
    }
    return room;
  }

  private int room() {
    return concurrency + prefetch.jobs() - busySlots - waiting.size();
  }

  /** Notifies the pipeline that {@link Prefetch#jobs} may have grown. */
  synchronized void prefetchChanged() {
    notifyAll();
  }

  /** Queues claims. Returns those that nothing would run, because the pipeline has no slot and can start none. */
  synchronized List<Claim> add(List<Claim> claims) {
    waiting.addAll(claims);
    startSlot();
    return busySlots == 0 && !slotStarting && !stopped ? removeWaiting() : List.of();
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

  /** Removes the waiting claims that match, and passes each to an action that must not block. Does nothing after {@link #stop}. */
  synchronized void removeWaiting(Predicate<Claim> matches, Consumer<Claim> action) {
    Map<Boolean, List<Claim>> byMatch = waiting.stream().collect(Collectors.partitioningBy(claim -> !stopped && matches.test(claim)));
    waiting.clear();
    waiting.addAll(byMatch.getOrDefault(false, List.of()));
    byMatch.getOrDefault(true, List.of()).forEach(action);
    notifyAll();
  }

  // Called with the monitor held.
  private void startSlot() {
    if (slotStarting || stopped || waiting.isEmpty() || busySlots == concurrency) {
      return;
    }
    try {
      threads.execute(this::runSlot);
      slotStarting = true;
    } catch (RejectedExecutionException | OutOfMemoryError closedOrNoThread) {
      // The busy slots run the waiting claims; add() returns them if there is none.
    }
  }

  private void runSlot() {
    Claim claim = first();
    try {
      for (; claim != null; claim = next()) {
        work.accept(claim);
      }
    } finally {
      if (claim != null) {
        replaceFailedSlot();
      }
    }
  }

  private synchronized @Nullable Claim first() {
    slotStarting = false;
    return take();
  }

  private synchronized @Nullable Claim next() {
    busySlots--;
    notifyAll();
    return take();
  }

  private synchronized void replaceFailedSlot() {
    busySlots--;
    notifyAll();
    startSlot();
  }

  // Called with the monitor held.
  private @Nullable Claim take() {
    Claim claim = stopped || busySlots == concurrency ? null : waiting.poll();
    if (claim != null) {
      busySlots++;
      startSlot();
    }
    return claim;
  }
}
