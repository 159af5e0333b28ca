package dev.agwp.sdk;

import dev.agwp.sdk.nullness.NullMarked;
import java.util.List;
import java.util.function.Consumer;

/** Applies an {@link AdaptiveWindow} to a pipeline, and releases the claims that wait too long. */
@NullMarked
final class AdaptivePrefetch implements Pipeline.Prefetch {
  private final AdaptiveWindow window;
  private final ReportQueue reports;

  AdaptivePrefetch(AdaptiveWindow window, ReportQueue reports) {
    this.window = window;
    this.reports = reports;
  }

  /** A slow server makes the worker claim less, so that no slot waits for room in the report queue while claims wait for that slot. */
  @Override
  public int jobs() {
    int jobs = window.jobs();
    return Math.min(jobs, AdaptiveWindow.WINDOWS_HELD * jobs - reports.pending());
  }

  @Override
  public int minClaim() {
    return Math.max(1, window.jobs() / 2);
  }

  /** Releases those of the new claims that wait too long. {@code release} must not block. */
  @SuppressWarnings("FutureReturnValueIgnored") // A timer that finds no waiting claim does nothing, so it need not be cancelled.
  void watch(List<Claim> claims, Pipeline pipeline, Consumer<Claim> release) {
    claims.forEach(claim -> window.claimed(claim.job()));
    claims.stream().map(claim -> AdaptiveWindow.maxWaitNanos(claim.job())).distinct().forEach(nanos -> claims.get(0).runIn(nanos,
        () -> pipeline.removeWaiting(claim -> claim.ageNanos() >= AdaptiveWindow.maxWaitNanos(claim.job()), claim -> {
          window.close();
          release.accept(claim);
        })));
  }
}
