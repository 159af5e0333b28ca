package dev.agwp.sdk;

import dev.agwp.sdk.model.ClaimNext;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a worker's thread does with a claim: it runs the handler, reports how that ended, and tells the listener. */
final class Attempts {
  private static final Logger LOG = LoggerFactory.getLogger(Worker.class);

  private final HandlerRunner runner;
  private final WorkerListener listener;
  private final Claims claims;
  private final Reports reports;
  private final BooleanSupplier claimsNoMore;
  private final BooleanSupplier wantsNextJob;
  private final ThreadLocal<Boolean> isOfAHandler = ThreadLocal.withInitial(() -> false);
  /** Outcomes of which the listener has not heard yet what became of them. */
  private final Map<Claim, Outcome> underWay = new ConcurrentHashMap<>();
  private final AtomicBoolean draining = new AtomicBoolean();

  Attempts(JobHandler handler, WorkerOptions options, WorkerListener listener, Claims claims, Reports reports, BooleanSupplier claimsNoMore,
      BooleanSupplier wantsNextJob) {
    // While the worker drains, an exception is most likely its own interrupt, and the job is released.
    GuardedHandler guarded = new GuardedHandler(handler, () -> options.logStackTraces() && !draining.get());
    runner = new HandlerRunner(claim -> {
      isOfAHandler.set(true);
      listener.claimed(claim.job());
      return ServerLimits.withStorableResult(guarded.outcome(new ClaimedJob(claim.job(), claim)));
    }, options.maxAbandonedHandlers());
    this.listener = listener;
    this.claims = claims;
    this.reports = reports;
    this.claimsNoMore = claimsNoMore;
    this.wantsNextJob = wantsNextJob;
  }

  /** The outcome that the server has taken; null when it has taken none. */
  Outcome workOnOne(Claim claim) {
    Outcome outcome = work(claim);
    if (outcome == null) {
      return null;
    }
    if (outcome.postponement() != null) {
      return claims.releaseEnding(claim, outcome.postponement()) ? outcome : null;
    }
    Reports.Report report = report(claim, outcome, null);
    return report.result() == Reports.Result.TAKEN ? report.outcome() : null;
  }

  /** Runs a claim that may have waited for its slot, and each next job that a report claims for the slot. */
  void workOn(Claim first, Batching batching, ReportQueue queue) {
    if (!first.mayStart()) {
      release(first);
      return;
    }
    Claim claim = first;
    while (claim != null) {
      Outcome outcome = work(claim);
      if (outcome == null) {
        return;
      }
      if (outcome.postponement() != null) {
        claims.releaseEnding(claim, outcome.postponement());
        return;
      }
      if (batching.freesSlotEarly(claim)) {
        reportInBackground(claim, outcome, queue);
        return;
      }
      claim = reportAndClaim(claim, outcome);
    }
  }

  private void reportInBackground(Claim claim, Outcome outcome, ReportQueue queue) {
    underWay.put(claim, outcome);
    queue.start(() -> reports.reportAsync(claim, outcome).thenAccept(report -> {
      // A listener that closes the worker must not wait for this report.
      isOfAHandler.set(true);
      notifyListener(claim, report);
    }));
  }

  /** Releases a claim whose handler has not started, or notifies the listener that the claim is lost. */
  void release(Claim claim) {
    isOfAHandler.set(true);
    claims.release(claim);
  }

  HandlerRunner runner() {
    return runner;
  }

  boolean isOnTheThreadOfAHandler() {
    return isOfAHandler.get();
  }

  /** From now on a claim is handed back unless its handler finishes undisturbed. Answers whether that is new. */
  boolean beginDraining() {
    return draining.compareAndSet(false, true);
  }

  boolean isDraining() {
    return draining.get();
  }

  /** Tells the listener of the reports that have no answer yet, since the program may end before they have. */
  void giveUpReports() {
    underWay.forEach((claim, outcome) -> {
      if (underWay.remove(claim, outcome)) {
        listener.unknown(claim.job(), outcome);
      }
    });
  }

  /** Reports and takes the next job in one call; null when there is none, or the worker wants none. */
  private Claim reportAndClaim(Claim claim, Outcome outcome) {
    if (!wantsNextJob.getAsBoolean()) {
      report(claim, outcome, null);
      return null;
    }
    ClaimNext next = claims.next();
    long sentNanos = System.nanoTime();
    Reports.Report report = report(claim, outcome, next);
    try {
      Claim given = claims.given(next, report, sentNanos);
      if (given != null && claimsNoMore.getAsBoolean()) {
        claims.release(given);
        return null;
      }
      return given;
    } catch (InterruptedException closed) {
      LOG.debug("worker closed; no more jobs will be claimed");
    } catch (AgwpException | UnfencedServerException refused) {
      LOG.debug("the claim request was rejected; run() will get the same error on its next request: {}", refused.getMessage());
    }
    return null;
  }

  /** How the handler ended; null when there is nothing to report, since the claim was lost or handed back. */
  private Outcome work(Claim claim) {
    isOfAHandler.set(true);
    HandlerRunner.Returned returned = runner.run(claim).orElse(null);
    if (returned == null) {
      // The handler is still running, so the job's concurrency key is not freed.
      listener.lost(claim.job(), claim.whyLost());
      return null;
    }
    if (claim.isWaiting()) {
      listener.released(claim.job());
      return null;
    }
    Outcome outcome = returned.outcome();
    if (draining.get() && (outcome.isRetry() || returned.observedCancellation())) {
      if (!outcome.isRetry() && !claim.isLost()) {
        LOG.warn("job {}: the outcome was discarded, because the handler may have stopped early for the shutdown; the job will run again",
            claim.job().getJobId());
      }
      claims.release(claim);
      return null;
    }
    if (!claim.beginEnd()) {
      claims.lost(claim, claim.whyLost());
      return null;
    }
    claim.log().finish();
    return outcome;
  }

  private Reports.Report report(Claim claim, Outcome outcome, ClaimNext next) {
    underWay.put(claim, outcome);
    Reports.Report report = reports.report(claim, outcome, next);
    notifyListener(claim, report);
    return report;
  }

  private void notifyListener(Claim claim, Reports.Report report) {
    if (underWay.remove(claim) == null && report.result() == Reports.Result.UNKNOWN) {
      // giveUpReports() has said so.
      return;
    }
    switch (report.result()) {
      case TAKEN -> listener.reported(claim.job(), report.outcome());
      case LOST -> claims.lost(claim, "the server rejected the outcome because the claim was already lost");
      case UNKNOWN -> listener.unknown(claim.job(), report.outcome());
    }
  }
}
