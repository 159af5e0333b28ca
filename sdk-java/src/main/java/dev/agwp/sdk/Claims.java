package dev.agwp.sdk;

import dev.agwp.sdk.Batching.Demand;
import dev.agwp.sdk.model.ClaimJobRequest;
import dev.agwp.sdk.model.ClaimJobResponse;
import dev.agwp.sdk.model.ClaimNext;
import dev.agwp.sdk.model.Job;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gets a worker its claims and hands them back. An answer that was lost strands no job: what it gave is asked for again by its request id. */
final class Claims {
  private static final Logger LOG = LoggerFactory.getLogger(Claims.class);
  private static final int UNAVAILABLE_PAUSE_MS_MAX = 5_000;
  /** A worker that does not let the server wait must not keep it busy. */
  private static final long EMPTY_CLAIMS_APART_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(100);

  private final AgwpClient client;
  private final WorkerOptions options;
  private final WorkerListener listener;
  private final Reports reports;
  private final Heartbeats heartbeats;
  private final BooleanSupplier claimsNoMore;
  private final Consumer<List<Claim>> releaseConcurrently;
  private final ThrottledWarning unreachable = ThrottledWarning.unreachable();
  private volatile boolean wasAnswered;

  Claims(AgwpClient client, WorkerOptions options, WorkerListener listener, Reports reports, Heartbeats heartbeats,
      BooleanSupplier claimsNoMore, Consumer<List<Claim>> releaseConcurrently) {
    this.client = client;
    this.options = options;
    this.listener = listener;
    this.reports = reports;
    this.heartbeats = heartbeats;
    this.claimsNoMore = claimsNoMore;
    this.releaseConcurrently = releaseConcurrently;
  }

  /**
   * Waits for jobs as long as the server was asked to. A request that only claims ahead does not wait.
   *
   * @param onAbort runs before the jobs of an aborted request are retrieved and released, which can take long
   * @throws InterruptedException when the worker claims no more; what was given until then is handed back
   */
  List<Claim> claim(Demand demand, Runnable onAbort) throws InterruptedException {
    long sentNanos = System.nanoTime();
    boolean hasFreeSlot = demand.now() > 0;
    ClaimJobRequest request = request(UUID.randomUUID().toString()).waitSeconds(hasFreeSlot ? options.waitSeconds() : 0)
        .maxJobs(hasFreeSlot ? demand.now() : null).maxJobsAhead(demand.ahead() > 0 ? demand.ahead() : null);
    List<Claim> claims = untilAnswered(request, sentNanos, onAbort);
    if (claims.isEmpty() && hasFreeSlot) {
      new CountDownLatch(1).await(sentNanos + EMPTY_CLAIMS_APART_NANOS_MIN - System.nanoTime(), TimeUnit.NANOSECONDS);
    }
    return claims;
  }

  /** What a report asks for when its slot would claim next anyway. */
  ClaimNext next() {
    return new ClaimNext().queues(options.queues()).leaseSeconds(options.leaseSeconds()).requestId(UUID.randomUUID().toString());
  }

  /**
   * The claim that a report with {@code claim_next} was given; null for none. When nobody heard the answer to the report the job is asked for
   * under the same id, which claims one if the report did not.
   *
   * @param sentNanos before the report was sent first
   */
  Claim given(ClaimNext next, Reports.Report report, long sentNanos) throws InterruptedException {
    if (report.answer() == null) {
      return untilAnswered(request(next.getRequestId()).waitSeconds(0).maxJobs(1), sentNanos, () -> {}).stream().findFirst().orElse(null);
    }
    // Every server that returns a next job also checks fencing tokens, so requireFencing needs no check here.
    Job job = report.answer().getNextJob();
    return job == null ? null : held(job, isLate(sentNanos, 0));
  }

  private ClaimJobRequest request(String requestId) {
    return new ClaimJobRequest().queues(options.queues()).worker(options.label()).leaseSeconds(options.leaseSeconds()).requestId(requestId);
  }

  /** @param sentNanos of the first try: the jobs may have been given by one whose answer was lost */
  private List<Claim> untilAnswered(ClaimJobRequest request, long sentNanos, Runnable onAbort) throws InterruptedException {
    while (!claimsNoMore.getAsBoolean()) {
      try {
        ClaimJobResponse answer = client.claimJobWith(request);
        wasAnswered = true;
        boolean late = isLate(sentNanos, request.getWaitSeconds());
        List<Claim> claims = answer.getJobs().stream().map(job -> held(job, late)).toList();
        if (options.requireFencing() && !Boolean.TRUE.equals(answer.getFencingEnforced())) {
          claims.forEach(this::release);
          throw new UnfencedServerException();
        }
        return claims;
      } catch (AgwpException problem) {
        if (claimsNoMore.getAsBoolean() || Thread.interrupted()) {
          break;
        }
        // A proxy has no route while its servers are replaced; before the first answer the URL is more likely wrong.
        if (!problem.mayPass() && !(wasAnswered && Transport.isPageOfProxy(problem))) {
          throw problem;
        }
        unreachable.log(problem.getMessage());
        listener.unavailable(problem);
        if (!pause(Transport.retryAfterMs(problem))) {
          break;
        }
      }
    }
    onAbort.run();
    takeBack(request);
    throw new InterruptedException("closing");
  }

  // A job may be given at the start of a wait as well as at its end, so no wait excuses more than half of the lease.
  private boolean isLate(long sentNanos, int waitSeconds) {
    long leaseNanos = TimeUnit.SECONDS.toNanos(options.leaseSeconds());
    return System.nanoTime() - sentNanos > Math.min(TimeUnit.SECONDS.toNanos(waitSeconds) + leaseNanos / 3, leaseNanos / 2);
  }

  // The claim that was broken off may have been given jobs. Asked again under its id the server names them.
  private void takeBack(ClaimJobRequest request) {
    Thread.interrupted();
    try {
      List<Claim> claims = client.withinOneTimeout().claimJob(request.waitSeconds(0).maxJobs(1).maxJobsAhead(null)).stream()
          .map(job -> held(job, false)).toList();
      if (claims.size() > 1) {
        releaseConcurrently.accept(claims);
      } else {
        // A slot's request for its next job can end after the pool for releases has shut down.
        claims.forEach(this::release);
      }
    } catch (AgwpException unreachable) {
      if (Thread.interrupted()) {
        // The one interrupt of close() has come only now, and this very call may have been given a job.
        takeBack(request);
        return;
      }
      LOG.debug("could not retrieve the jobs of the last claim request, so their leases will expire: {}", unreachable.getMessage());
    }
  }

  private Claim held(Job job, boolean late) {
    Claim claim = new Claim(client, job, options.label(), options.leaseSeconds(), heartbeats, unreachable);
    claim.start(late);
    return claim;
  }

  void release(Claim claim) {
    if (!claim.beginEnd()) {
      lost(claim, claim.whyLost());
      return;
    }
    claim.log().finish();
    releaseEnding(claim, Duration.ZERO);
  }

  /** Ends a lost claim whose handler has returned. */
  void lost(Claim claim, String why) {
    reports.freeConcurrencyKey(claim);
    listener.lost(claim.job(), why);
  }

  /** Releases a claim after {@link Claim#beginEnd}, and returns whether the server accepted the release. */
  boolean releaseEnding(Claim claim, Duration delay) {
    Reports.Result result = reports.release(claim, delay);
    if (result == Reports.Result.UNKNOWN && Thread.interrupted()) {
      // close() interrupts the threads of handlers once, whatever they do.
      result = reports.release(claim, delay);
    }
    switch (result) {
      case TAKEN -> listener.released(claim.job());
      case LOST -> listener.lost(claim.job(), "the server rejected the release because the claim was already lost");
      case UNKNOWN -> LOG.warn("job {}: no response to the release request; the lease will expire", claim.job().getJobId());
    }
    return result == Reports.Result.TAKEN;
  }

  private static boolean pause(long askedMs) {
    try {
      new CountDownLatch(1).await(askedMs + ThreadLocalRandom.current().nextLong(UNAVAILABLE_PAUSE_MS_MAX), TimeUnit.MILLISECONDS);
      return true;
    } catch (InterruptedException closing) {
      return false;
    }
  }
}
