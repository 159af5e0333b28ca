package dev.agwp.server.job.claim;

import dev.agwp.server.job.store.Claiming;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.write.WriteResult;
import dev.agwp.server.job.write.WriteResult.Rejected;
import dev.agwp.server.request.Deadline;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.waiting.Waiter;
import java.util.ArrayList;
import java.util.List;

/** One claim that waits. Its tries never overlap, so it cannot take jobs twice. */
final class ClaimWaiter extends Waiter<List<JobRow>> {
  private final Deadline deadline;
  private volatile Claiming wanted;
  private final Claims claims;
  private boolean trying;
  private boolean tryAgain;
  private boolean over;

  ClaimWaiter(RequestContext context, Claiming wanted, Claims claims) {
    super(wanted.queues(), context::isAbandoned);
    deadline = context.deadline();
    this.wanted = wanted;
    this.claims = claims;
  }

  Claiming wanted() {
    return wanted;
  }

  /** Attempts the claim, and returns whether it has stopped waiting. */
  boolean tryNow() {
    return !tryNow(List.of(this)).isEmpty();
  }

  /**
   * Attempts the first claim, in one transaction with the following claims for the same queues and number of jobs. Earlier claims get jobs first.
   *
   * @return the claims that have stopped waiting
   */
  static List<ClaimWaiter> tryNow(List<ClaimWaiter> oldestFirst) {
    ClaimWaiter first = oldestFirst.get(0);
    List<ClaimWaiter> batch = new ArrayList<>();
    for (ClaimWaiter waiter : oldestFirst) {
      if (!waiter.wantsTheSameAs(first) || (waiter != first && waiter.callerIsGone()) || !waiter.begin()) {
        break;
      }
      batch.add(waiter);
    }
    for (List<ClaimWaiter> next = batch; !next.isEmpty();) {
      next = attempt(next);
    }
    return (batch.isEmpty() ? List.of(first) : batch).stream().filter(waiter -> waiter.answer().isDone()).toList();
  }

  /** Makes one attempt, and returns the claims that got no job and were signalled meanwhile. */
  private static List<ClaimWaiter> attempt(List<ClaimWaiter> batch) {
    ClaimWaiter first = batch.get(0);
    if (first.callerIsGone()) {
      // Nobody would read the response, so a claimed job would be stuck until its lease expires.
      first.answer().complete(List.of());
      return batch.subList(1, batch.size());
    }
    List<WriteResult> results;
    try {
      results = first.claims.attempt(first.deadline, batch.stream().map(ClaimWaiter::wanted).toList());
    } catch (RuntimeException | Error failed) {
      batch.forEach(waiter -> waiter.answer().completeExceptionally(failed));
      return List.of();
    }
    List<ClaimWaiter> signalled = new ArrayList<>();
    for (int i = 0; i < batch.size(); i++) {
      ClaimWaiter waiter = batch.get(i);
      WriteResult result = results.get(i);
      // The queues had no backlog, so the next jobs are shared among all waiting workers.
      waiter.wanted = waiter.wanted.withJobsAhead(0);
      if (result instanceof Rejected rejected) {
        waiter.answer().completeExceptionally(rejected.error());
      } else if (!result.jobs().isEmpty()) {
        waiter.answer().complete(result.jobs());
      } else if (waiter.again()) {
        signalled.add(waiter);
      }
    }
    return signalled;
  }

  private boolean wantsTheSameAs(ClaimWaiter other) {
    return wanted.queues().equals(other.wanted.queues()) && wanted.maxJobs() == other.wanted.maxJobs();
  }

  /** The wait is over: answers with no jobs, unless a try is under way and finds some. */
  void waitIsOver() {
    synchronized (this) {
      over = true;
      if (trying) {
        return;
      }
    }
    answer().complete(List.of());
  }

  /** Whether another try was wanted while one was under way or after the last. */
  synchronized boolean wasSignalled() {
    return tryAgain;
  }

  private synchronized boolean begin() {
    if (trying || over || answer().isDone()) {
      tryAgain = true;
      return false;
    }
    trying = true;
    return true;
  }

  private boolean again() {
    synchronized (this) {
      if (!over && tryAgain) {
        tryAgain = false;
        return true;
      }
      trying = false;
      if (!over) {
        return false;
      }
    }
    answer().complete(List.of());
    return false;
  }
}
