package dev.agwp.sdk;

import dev.agwp.sdk.nullness.NullMarked;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/** Keeps an attempt from releasing or ending its claim while a step is running, because that step could not be saved and would run again. */
@NullMarked
final class RunningSteps {
  // Unlike a monitor, a Condition can wait without the handler appearing to have observed an interrupt; see HandlerThread.
  private final Lock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  /** The thread that began each running step. */
  private final Map<String, Thread> running = new HashMap<>();
  /** The running steps whose functions are inside a children call, once for each call. Waiting for them would deadlock. */
  private final List<String> enclosing = new ArrayList<>();
  private int releasesInFlight;
  private boolean claimLost;

  /** Marks a step as running, once no release is in flight. */
  void begin(String name) {
    update(() -> {
      while (releasesInFlight > 0 && !claimLost) {
        awaitChange();
      }
      running.put(name, Thread.currentThread());
    });
  }

  void end(String name) {
    update(() -> running.remove(name));
  }

  /** Returns the running steps that the calling thread began. */
  List<String> onThisThread() {
    lock.lock();
    try {
      return running.keySet().stream().filter(name -> Thread.currentThread().equals(running.get(name))).toList();
    } finally {
      lock.unlock();
    }
  }

  /** Waits for the running steps other than the given ones, and then runs a call that may release the claim. No step begins during the call. */
  <T> T release(Collection<String> enclosingSteps, Supplier<T> call) {
    update(() -> enclosing.addAll(enclosingSteps));
    try {
      update(() -> {
        while (!enclosing.containsAll(running.keySet()) && !claimLost) {
          awaitChange();
        }
        releasesInFlight++;
      });
      try {
        return call.get();
      } finally {
        update(() -> releasesInFlight--);
      }
    } finally {
      update(() -> enclosingSteps.forEach(enclosing::remove));
    }
  }

  /** Waits until no step is running, or the claim is lost. A shutdown does not end this wait. */
  void awaitAll() {
    update(() -> {
      while (!running.isEmpty() && !claimLost) {
        changed.awaitUninterruptibly();
      }
    });
  }

  /** Ends all waits. */
  void claimLost() {
    update(() -> claimLost = true);
  }

  private void update(Runnable change) {
    lock.lock();
    try {
      change.run();
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  @SuppressWarnings("WaitNotInLoop") // The callers loop.
  private void awaitChange() {
    try {
      changed.await();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      // After a loss, the caller's next request reports the loss.
      if (!claimLost) {
        throw new NoAnswerException(AgwpException.Refusal.unavailable("interrupted while waiting for another step"), interrupted);
      }
    }
  }
}
