package dev.agwp.server.lease;

import dev.agwp.server.problem.ApiException;
import dev.agwp.server.waiting.Waiter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** One acquire that waits; its ticket is its place in the order of arrival. */
final class LeaseWaiter extends Waiter<Attempt> {
  private final Acquiring asked;
  private long ticket;
  private long endNanos;
  private Blocker blocker;
  private String lastInTheWay;

  LeaseWaiter(Acquiring asked, BooleanSupplier callerGone) {
    super(List.of(asked.repo()), callerGone);
    this.asked = asked;
  }

  Acquiring asked() {
    return asked;
  }

  long ticket() {
    return ticket;
  }

  WaitingRanges allRanges() {
    return new WaitingRanges(ticket, asked.repo(), asked.ranges());
  }

  /** The path that was last found in its way. */
  WaitingRanges lastInTheWay() {
    return new WaitingRanges(ticket, asked.repo(), List.of(PathRange.only(0, lastInTheWay)));
  }

  void hasInItsWay(String path) {
    lastInTheWay = path;
  }

  void hasTicket(long number) {
    ticket = number;
  }

  void waitsFor(int seconds) {
    endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
  }

  /** Whether its wait was to end that long ago, or before. */
  boolean isOverFor(Duration time) {
    return System.nanoTime() - endNanos >= time.toNanos();
  }

  /** Answers with the lease, or remembers what stands in its way. */
  void tried(Attempt attempt) {
    if (attempt.isGranted()) {
      answer().complete(attempt);
    } else {
      blocker = attempt.blocker();
      hasInItsWay(blocker.path());
    }
  }

  /** For what was last in its way. */
  ApiException refusal() {
    return blocker.refusal(asked);
  }

  void refuse() {
    refuse(refusal());
  }

  void refuse(ApiException refusal) {
    answer().completeExceptionally(refusal);
  }
}
