package dev.agwp.server.allowance;

import static dev.agwp.server.problem.ErrorCode.UNAVAILABLE;

import dev.agwp.server.problem.ApiException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Lets only so many of the calls that take long use the database at once, in the order in which they came (ADR-0063). */
public final class Bulkhead {
  private static final ApiException FULL =
      new ApiException(UNAVAILABLE, "the database is busy with other calls that take long; nothing was done, try again");

  private final Semaphore places;
  private final long waitMsMax;

  public Bulkhead(int places, long waitMsMax) {
    this.places = new Semaphore(places, true);
    this.waitMsMax = waitMsMax;
  }

  /** @throws ApiException {@code unavailable} when no place has come free in time, or before the {@link Deadline} */
  public <T> T within(Supplier<T> work) {
    try {
      if (!places.tryAcquire(waitMsMax, TimeUnit.MILLISECONDS)) {
        throw FULL;
      }
    } catch (InterruptedException timeIsOver) {
      throw FULL;
    }
    try {
      return work.get();
    } finally {
      places.release();
    }
  }
}
