package dev.agwp.compat.faults.figures;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Callers that each do the same again and again, on a thread of their own, until they are told to stop. */
final class Crowd implements AutoCloseable {
  private final List<CompletableFuture<Void>> callers;
  private volatile boolean over;

  Crowd(Stream<? extends Runnable> steps) {
    callers = steps.map(step -> CompletableFuture.runAsync(() -> repeat(step), task -> new Thread(task, "crowd").start())).toList();
  }

  private void repeat(Runnable step) {
    while (!over) {
      step.run();
    }
  }

  /** Waits until each has ended its step, and throws what one of them has. */
  @Override
  public void close() {
    over = true;
    CompletableFuture.allOf(callers.toArray(CompletableFuture[]::new)).join();
  }
}
