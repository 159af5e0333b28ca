package dev.agwp.sdk;

import dev.agwp.sdk.model.Error;
import dev.agwp.sdk.model.JobHeartbeat;
import dev.agwp.sdk.model.JobResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the heartbeats of a worker's claims. One that is due takes along those that are due soon, in one heartbeatJobs call, and none
 * ever waits for another: a call for many that gets no answer, or is refused as a whole, is followed at once by one for each, unless
 * the server has asked for time. After a transient failure, claims beyond {@link #FALLBACKS_MAX} are retried in a later batch.
 */
final class Heartbeats implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Heartbeats.class);
  private static final int PER_CALL_MAX = 100;
  /** Limits the concurrent single heartbeats after transient failures, because a worker may hold thousands of claims. */
  private static final int FALLBACKS_MAX = 100;

  private final AgwpClient client;
  private final long aheadNanos;
  private final Set<Claim> kept = ConcurrentHashMap.newKeySet();
  private final Set<Claim> waiting = ConcurrentHashMap.newKeySet();
  // One thread, which does not send, so that claims which are due at the same moment find each other.
  private final ScheduledThreadPoolExecutor clock = new ScheduledThreadPoolExecutor(1, Threads.named("agwp-heartbeat-clock"));
  private final ExecutorService senders = Threads.orCaller("agwp-heartbeat");
  private final Semaphore fallbacks = new Semaphore(FALLBACKS_MAX);
  private final CallsForMany callsForMany;

  Heartbeats(AgwpClient client, int leaseSeconds) {
    this.client = client;
    callsForMany = new CallsForMany(leaseSeconds);
    // Half of the time between two heartbeats: once taken along, a claim stays in step with the others.
    aheadNanos = TimeUnit.SECONDS.toNanos(leaseSeconds) / 6;
    clock.setRemoveOnCancelPolicy(true);
  }

  /** Before the first claim: with that the system may have no thread to give. */
  void start() {
    clock.prestartCoreThread();
  }

  /** Sends the heartbeat of a claim after the time given, or earlier with another's. @throws RejectedExecutionException once closed */
  Future<?> sendIn(long nanos, Claim claim) {
    kept.add(claim);
    waiting.add(claim);
    return clock.schedule(() -> due(claim), Math.max(0, nanos), TimeUnit.NANOSECONDS);
  }

  /** Runs a task that does not block after the given time. @throws RejectedExecutionException once closed */
  Future<?> runIn(long nanos, Runnable task) {
    return clock.schedule(task, nanos, TimeUnit.NANOSECONDS);
  }

  void forget(Claim claim) {
    kept.remove(claim);
    waiting.remove(claim);
  }

  private void due(Claim claim) {
    if (!waiting.remove(claim)) {
      return;
    }
    List<Claim> together = new ArrayList<>(List.of(claim));
    if (callsForMany.areTried()) {
      for (Claim other : waiting) {
        if (together.size() < PER_CALL_MAX && other.isDueWithin(aheadNanos) && waiting.remove(other)) {
          together.add(other);
        }
      }
    }
    senders.execute(() -> send(together));
  }

  private void send(List<Claim> due) {
    List<Claim> claims = new ArrayList<>();
    List<JobHeartbeat> heartbeats = new ArrayList<>();
    // Half of what one alone may take, so that time is left to send each alone.
    long timeoutNanos = due.stream().mapToLong(Claim::timeoutNanos).min().orElseThrow() / 2;
    for (Claim claim : due) {
      claim.heartbeat().ifPresent(heartbeat -> {
        claims.add(claim);
        heartbeats.add(new JobHeartbeat().jobId(claim.job().getJobId()).heartbeat(heartbeat));
      });
    }
    if (claims.size() < 2) {
      claims.forEach(Claim::beat);
      return;
    }
    long sentNanos = System.nanoTime();
    try {
      List<JobResult> results = client.once(Duration.ofNanos(timeoutNanos)).heartbeatJobs(heartbeats);
      if (results.size() != claims.size()) {
        claims.forEach(this::sendAlone);
        return;
      }
      for (int i = 0; i < claims.size(); i++) {
        tell(claims.get(i), results.get(i), sentNanos);
      }
    } catch (AgwpException refused) {
      if (Transport.retryAfterMs(refused) > 0) {
        claims.forEach(claim -> claim.unanswered(refused));
        return;
      }
      LOG.debug("sending {} heartbeats individually: {}", claims.size(), refused.getMessage());
      callsForMany.refused(refused);
      claims.forEach(claim -> fallBack(claim, refused));
    }
  }

  private void fallBack(Claim claim, AgwpException batchError) {
    if (!batchError.mayPass()) {
      sendAlone(claim);
    } else if (fallbacks.tryAcquire()) {
      sendAlone(claim, fallbacks::release);
    } else {
      claim.unanswered(batchError);
    }
  }

  private static void tell(Claim claim, JobResult result, long sentNanos) {
    Error error = result.getError();
    if (error == null) {
      claim.kept(sentNanos);
    } else if (LostClaimException.isToldBy(error)) {
      claim.loseByRejection(error.getReason(), error.getDetail());
    } else {
      claim.unanswered(AgwpException.of(error));
    }
  }

  private void sendAlone(Claim claim) {
    sendAlone(claim, () -> {});
  }

  private void sendAlone(Claim claim, Runnable afterwards) {
    try {
      senders.execute(() -> {
        try {
          claim.beat();
        } finally {
          afterwards.run();
        }
      });
    } catch (RejectedExecutionException workerClosed) {
      LOG.debug("job {}: heartbeats stopped because the worker is closed", claim.job().getJobId());
    }
  }

  /** A handler that still runs is told that its claim is lost: nothing would tell it later. */
  @Override
  public void close() {
    kept.forEach(claim -> claim.lose("its handler did not stop when the worker closed"));
    clock.shutdownNow();
    senders.shutdownNow();
  }
}
