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
  /** The last that was given up; null once it is over. */
  private final AtomicReference<Hang> last = new AtomicReference<>();

  /**
   * @param nanos by {@link System#nanoTime}, when it hung already
   * @param untimed as {@link CommitMapper#untimed} at the first look, before which it is null
   */
  private record Hang(long nanos, String[] untimed) {}

  /** Says that nobody waits any more for a commit, which may go on. */
  public void gaveUpAfter(Duration waited) {
    if (waited.compareTo(HANGS_AFTER) >= 0) {
      // Half, since the database has got the statement later than the wait began.
      last.set(new Hang(System.nanoTime() - waited.toNanos() / 2, null));
    }
  }

  /**
   * Before a transaction writes. It asks the database only after a commit was given up.
   *
   * @throws ApiException {@code unavailable} while such a commit hangs
   */
  public void check(Supplier<CommitMapper> commits) {
    Hang known = last.get();
    if (known == null) {
      return;
    }
    Hang hang = known.untimed() == null ? new Hang(known.nanos(), commits.get().untimed()) : known;
    last.compareAndSet(known, hang);
    commits.get().awaited(Duration.ofNanos(System.nanoTime() - hang.nanos()).toMillis(), hang.untimed()).ifPresent(awaited -> {
      warning.log("{}: write calls are rejected. See \"Hanging commits\" in troubleshooting.md", awaited.fault());
      throw new ApiException(UNAVAILABLE, awaited.fault() + "; try again");
    });
    last.compareAndSet(hang, null);
  }
}
