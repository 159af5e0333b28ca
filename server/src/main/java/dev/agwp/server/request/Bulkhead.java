package dev.agwp.server.request;

import static dev.agwp.server.problem.ErrorCode.UNAVAILABLE;

import dev.agwp.server.background.RareWarning;
import dev.agwp.server.problem.ApiException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Lets only so many of the calls that take long use the database at once, in the order in which they came (ADR-0063). */
public final class Bulkhead {
  private static final ApiException FULL =
      new ApiException(UNAVAILABLE, "the database is busy with other long-running calls; nothing was done, try again");

  private final Semaphore places;
  private final long waitMsMax;
  private final RareWarning warning = new RareWarning(Bulkhead.class);

  public Bulkhead(int places, long waitMsMax) {
    this.places = new Semaphore(places, true);
    this.waitMsMax = waitMsMax;
  }

  /** @throws ApiException {@code unavailable} when no place has come free in time, or the {@link Deadline} has passed */
  public <T> T within(Deadline deadline, Supplier<T> work) {
    if (deadline.hasPassed() || !getsPlace()) {
      throw refusal(deadline);
    }
    try {
      return work.get();
    } finally {
      places.release();
    }
  }

  private ApiException refusal(Deadline deadline) {
    if (deadline.hasPassed()) {
      // It may have been written together with others before it came here.
      return Deadline.exceeded();
    }
    warning.log("calls are being rejected: lists, counts, batches or lease requests are keeping the database busy, or are waiting for it");
    return FULL;
  }

  private boolean getsPlace() {
    try {
      return places.tryAcquire(waitMsMax, TimeUnit.MILLISECONDS);
    } catch (InterruptedException timeIsOver) {
      return false;
    }
  }
}
