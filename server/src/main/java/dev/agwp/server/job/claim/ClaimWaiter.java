package dev.agwp.server.job.claim;

import dev.agwp.server.job.store.Claiming;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.request.Deadline;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.waiting.Waiter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;

/** One claim that waits. Its tries never overlap, so it cannot take jobs twice. */
final class ClaimWaiter extends Waiter<List<JobRow>> {
  private final Deadline deadline;
  private final Claiming wanted;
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

  /** True when this claim is answered and no longer waits, so that the next one may try. */
  boolean tryNow() {
    return begin() ? tryAlone() : answer().isDone();
  }

  /**
   * Lets the first of them try, and in the same transaction those behind it that want the same: they are given jobs in their order.
   *
   * @return those that are answered and no longer wait
   */
  static List<ClaimWaiter> tryNow(List<ClaimWaiter> longestFirst) {
    ClaimWaiter first = longestFirst.get(0);
    List<ClaimWaiter> together = new ArrayList<>();
    for (ClaimWaiter each : longestFirst) {
      if (!each.wantsTheSameAs(first) || each.callerIsGone() || !each.begin()) {
        break;
      }
      together.add(each);
    }
    if (together.isEmpty()) {
      return first.tryNow() ? List.of(first) : List.of();
    }
    Iterator<Supplier<List<JobRow>>> tries = first.tryWith(together).iterator();
    List<ClaimWaiter> answered = new ArrayList<>();
    for (ClaimWaiter each : together) {
      if (each.endTry(tries.next())) {
        answered.add(each);
      }
    }
    return answered;
  }

  private boolean wantsTheSameAs(ClaimWaiter other) {
    return wanted.queues().equals(other.wanted.queues()) && wanted.maxJobs() == other.wanted.maxJobs();
  }

  private List<Supplier<List<JobRow>>> tryWith(List<ClaimWaiter> together) {
    try {
      return claims.tryTogether(deadline, together.stream().map(each -> each.wanted).toList());
    } catch (RuntimeException | Error failed) {
      return Collections.nCopies(together.size(), () -> {
        throw failed;
      });
    }
  }

  private boolean endTry(Supplier<List<JobRow>> tried) {
    return isAnsweredBy(tried) || (again() ? tryAlone() : answer().isDone());
  }

  private boolean tryAlone() {
    do {
      if (callerIsGone()) {
        // Nobody would read the answer: a job taken now would be held by nobody until its lease runs out.
        return answer().complete(List.of());
      }
      if (isAnsweredBy(tryWith(List.of(this)).get(0))) {
        return true;
      }
    } while (again());
    return answer().isDone();
  }

  private boolean isAnsweredBy(Supplier<List<JobRow>> tried) {
    try {
      List<JobRow> jobs = tried.get();
      if (!jobs.isEmpty()) {
        answer().complete(jobs);
      }
    } catch (RuntimeException | Error failed) {
      answer().completeExceptionally(failed);
    }
    return answer().isDone();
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
