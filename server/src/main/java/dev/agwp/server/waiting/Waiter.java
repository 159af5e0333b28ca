package dev.agwp.server.waiting;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * One call that waits.
 *
 * @param <A> its answer
 */
public class Waiter<A> {
  private final List<String> names;
  private final BooleanSupplier callerGone;
  private final CompletableFuture<A> answer = new CompletableFuture<>();

  /**
   * @param names of what it waits for
   * @param callerGone tells when nobody would read the answer, so that nothing may be taken for it any more
   */
  public Waiter(List<String> names, BooleanSupplier callerGone) {
    this.names = names;
    this.callerGone = callerGone;
  }

  public final List<String> names() {
    return names;
  }

  public final boolean callerIsGone() {
    return answer.isDone() || callerGone.getAsBoolean();
  }

  public final CompletableFuture<A> answer() {
    return answer;
  }
}
