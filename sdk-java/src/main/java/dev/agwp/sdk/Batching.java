package dev.agwp.sdk;

import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.nullness.Nullable;

/** Decides how many jobs a worker claims, and which results free their slots early. An unset option follows the {@link AdaptiveWindow}. */
@NullMarked
final class Batching {
  /** The worker holds up to this many windows beside its running jobs: one waiting, and the others as pending reports. */
  private static final int WINDOWS_HELD = 3;

  private final int concurrency;
  private final @Nullable Integer prefetch;
  private final @Nullable Integer maxPendingReports;
  private final AdaptiveWindow window;

  /** The size of a claim request: {@code now} jobs for free slots, and {@code ahead} jobs that will wait. */
  record Demand(int now, int ahead) {}

  Batching(int concurrency, @Nullable Integer prefetch, @Nullable Integer maxPendingReports, AdaptiveWindow window) {
    this.concurrency = concurrency;
    this.prefetch = prefetch;
    this.maxPendingReports = maxPendingReports;
    this.window = window;
  }

  /**
   * Returns what to claim, or null if no request is due.
   *
   * @param held the number of busy slots and waiting jobs
   * @param backlog whether the last response had jobs that were claimed ahead
   */
  @Nullable
  Demand demand(int held, int pendingReports, boolean backlog) {
    int free = Math.max(0, concurrency - held);
    if (free == 0 && !backlog) {
      return null;
    }
    int ahead = prefetch == null ? window.jobs() : prefetch;
    int minRoom = prefetch == null ? Math.max(1, ahead / 2) : 1;
    if (prefetch == null && maxPendingReports == null) {
      // A slow server makes the worker claim less, so that no slot waits for room in the report queue while claims wait for that slot.
      ahead = Math.min(ahead, WINDOWS_HELD * ahead - pendingReports);
    }
    int room = concurrency + ahead - held;
    int now = Math.min(free, room);
    return room < minRoom ? null : new Demand(now, Math.min(AdaptiveWindow.MAX_JOBS, room - now));
  }

  /** Whether the claim's slot may run another job before the result is acknowledged. A crash would then repeat the job, which needs an attempt. */
  boolean freesSlotEarly(Claim claim) {
    return !claim.isLastAttempt() && (maxPendingReports == null ? window.jobs() : maxPendingReports) > 0;
  }

  int reportQueueSize() {
    return maxPendingReports == null ? concurrency + WINDOWS_HELD * AdaptiveWindow.MAX_JOBS : maxPendingReports;
  }
}
