package dev.agwp.server.storage.postgresql;

import static dev.agwp.server.problem.ErrorCode.UNAVAILABLE;

import dev.agwp.server.background.RareWarning;
import dev.agwp.server.problem.ApiException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Has nothing written behind a commit that was given up and still hangs. Its session outlives the connection, so with each further one
 * PostgreSQL would have a session less, for its operator too (ADR-0072).
 */
public final class HangingCommits {
  /** Half of the shortest time that a call may be given. One that is given up sooner was only late for its call. */
  private static final Duration HANGS_AFTER = Duration.ofMillis(500);

  private final RareWarning warning = new RareWarning(HangingCommits.class);
  /** By {@link System#nanoTime}, when the last that was given up hung already; null once it is over. */
  private final AtomicReference<Long> hungNanos = new AtomicReference<>();

  /** Says that nobody waits any more for a commit, which may go on. */
  public void gaveUpAfter(Duration waited) {
    if (waited.compareTo(HANGS_AFTER) >= 0) {
      // Half, since the database has got the statement later than the wait began.
      hungNanos.set(System.nanoTime() - waited.toNanos() / 2);
    }
  }

  /**
   * Before a transaction writes. It asks the database only after a commit was given up.
   *
   * @throws ApiException {@code unavailable} while such a commit hangs
   */
  public void check(Supplier<CommitMapper> commits) {
    Long since = hungNanos.get();
    if (since == null) {
      return;
    }
    commits.get().awaited(Duration.ofNanos(System.nanoTime() - since).toMillis()).ifPresent(awaited -> {
      warning.log("{}: calls that write are refused. See \"When commits hang\" in recovery.md", awaited.fault());
      throw new ApiException(UNAVAILABLE, awaited.fault() + "; try again");
    });
    hungNanos.compareAndSet(since, null);
  }
}
