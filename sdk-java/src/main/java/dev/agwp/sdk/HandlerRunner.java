package dev.agwp.sdk;

import dev.agwp.sdk.internal.HandlerThread;
import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.nullness.Nullable;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs handlers, and warns of or abandons those that keep running after their claim is lost. */
@NullMarked
final class HandlerRunner {
  private static final Logger LOG = LoggerFactory.getLogger(Worker.class);
  private static final String STILL_RUNNING = "job {}: the handler is still running after its cancellation ({})";
  private static final long CHECK_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final Function<Claim, Outcome> handler;
  private final Semaphore abandonable;
  /** Null if no handler is ever abandoned, so that each can run on the thread of its slot. */
  private final @Nullable Executor threads;
  private final Executor checks = Threads.orCaller("agwp-watchdog");
  private final ThrottledWarning occupiesSlot =
      new ThrottledWarning(STILL_RUNNING + " and occupies a slot; set or raise maxAbandonedHandlers to free it");
  /** The claims whose handlers are running and have not been abandoned. */
  private final Set<Claim> running = ConcurrentHashMap.newKeySet();
  private volatile boolean hasAbandoned;

  /** How a handler ended. */
  record Returned(Outcome outcome, boolean observedCancellation) {}

  HandlerRunner(Function<Claim, Outcome> handler, int maxAbandonedHandlers) {
    this.handler = handler;
    abandonable = new Semaphore(maxAbandonedHandlers);
    threads = maxAbandonedHandlers == 0 ? null : Threads.forHandlers();
  }

  /** Returns nothing if the handler was abandoned. An interrupt of the calling thread reaches the handler. */
  Optional<Returned> run(Claim claim) {
    CompletableFuture<Optional<Returned>> ended = new CompletableFuture<>();
    claim.onLost(() -> checkLater(claim, ended));
    running.add(claim);
    if (!startsOnOwnThread(() -> runHere(claim, ended))) {
      runHere(claim, ended);
    } else {
      try {
        ended.get();
      } catch (InterruptedException | ExecutionException draining) {
        claim.stopHandler();
      }
    }
    try {
      return ended.join();
    } finally {
      running.remove(claim);
    }
  }

  /** Returns the jobs whose handlers are running. */
  List<String> runningJobIds() {
    return running.stream().map(claim -> claim.job().getJobId()).toList();
  }

  /** Gives up on the handlers that are still running at the end of a shutdown. */
  void abandonAll() {
    for (Claim claim : List.copyOf(running)) {
      if (running.remove(claim)) {
        hasAbandoned = true;
        LOG.error("job {}: the handler is still running after the shutdown, so it was abandoned and its lease will expire", claim.job().getJobId());
      }
    }
  }

  boolean hasAbandoned() {
    return hasAbandoned;
  }

  private boolean startsOnOwnThread(Runnable task) {
    try {
      if (threads != null) {
        threads.execute(task);
      }
      return threads != null;
    } catch (OutOfMemoryError noThread) {
      return false;
    }
  }

  private void runHere(Claim claim, CompletableFuture<Optional<Returned>> ended) {
    HandlerThread thread = HandlerThread.current();
    thread.resetObservation();
    claim.runsOn(thread);
    try {
      Outcome outcome = handler.apply(claim);
      claim.runsOn(null);
      if (!ended.complete(Optional.of(new Returned(outcome, thread.hasObservedInterrupt())))) {
        abandonable.release();
      }
    } catch (Error fatal) {
      ended.completeExceptionally(fatal);
    }
    // What interrupted the handler is not meant for the report.
    Thread.interrupted();
  }

  private void checkLater(Claim claim, CompletableFuture<Optional<Returned>> ended) {
    // The logger may block, which the clock of the heartbeats must not.
    var unused = claim.runIn(CHECK_INTERVAL_NANOS, () -> checks.execute(() -> check(claim, ended)));
  }

  private void check(Claim claim, CompletableFuture<Optional<Returned>> ended) {
    if (ended.isDone()) {
      return;
    }
    if (!abandonable.tryAcquire()) {
      checkLater(claim, ended);
      occupiesSlot.log(claim.job().getJobId(), claim.whyLost());
    } else if (ended.complete(Optional.empty())) {
      hasAbandoned = true;
      LOG.error(STILL_RUNNING + ", so it was abandoned and its slot is free", claim.job().getJobId(), claim.whyLost());
    } else {
      abandonable.release();
    }
  }
}
