package dev.agwp.sdk;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;

/** A call on a thread, broken off when its future is ended from outside: {@code supplyAsync} would let a long poll go on and claim a job. */
final class RunningCall<T> extends FutureTask<T> {
  static final Executor THREADS = Executors.newCachedThreadPool(Threads.named("agwp-call"));

  private final CompletableFuture<T> future = new CompletableFuture<>();

  private RunningCall(Callable<T> call) {
    super(call);
  }

  static <T> CompletableFuture<T> start(Executor threads, Callable<T> call) {
    RunningCall<T> running = new RunningCall<>(call);
    running.future.whenComplete((answer, failure) -> running.cancel(true));
    threads.execute(running);
    return running.future;
  }

  @Override
  protected void set(T answer) {
    super.set(answer);
    future.complete(answer);
  }

  @Override
  protected void setException(Throwable failure) {
    super.setException(failure);
    future.completeExceptionally(failure);
  }
}
