package dev.agwp.sdk;

import dev.agwp.sdk.model.Error;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.model.JobResult;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Sends reports of one kind, those that wait at the same moment in one call (ADR-0030). One that finds none under way is sent at once;
 * those that come meanwhile go together when it is answered, or after 10 to 80 ms: none waits for the lost answer to another. The report of
 * a last attempt waits only behind two calls that also carry a last attempt.
 *
 * @param <R> a report with the id of its job
 */
final class SharedCalls<R> {
  private static final int MAX_REPORTS_PER_CALL = 1_000;
  private static final int MAX_NEXT_CLAIMS_PER_CALL = 100;
  /** A call accepts no further report at this size, so that it stays well below the server's body limit. */
  private static final int FULL_CALL_BYTES = 1024 * 1024;
  private static final int PAYLOAD_TOO_LARGE = 413;
  /** Doubled for each further call under way: a server that is slow since it has much to do gets fewer and fuller ones. */
  private static final long WAIT_MS_MAX = 10;
  private static final int DOUBLED_MAX = 3;
  /** Lets the reports of quick single-attempt jobs share calls. */
  private static final int URGENT_CALLS_MAX = 2;
  private static final String UNAVAILABLE = "unavailable";

  private final Function<R, Job> one;
  private final Function<List<R>, List<JobResult>> many;
  private final CallsForMany callsForMany;
  // Threads of their own, so that a handler which is interrupted breaks no call off. Not shut down: a handler may outlive its worker.
  private final ExecutorService senders = Executors.newCachedThreadPool(Threads.named("agwp-report"));
  private final List<Waiting<R>> waiting = new ArrayList<>();
  private int sending;
  /** The calls in flight that carry an urgent report. */
  private int sendingUrgent;
  /** Whether a sender is about to collect the waiting reports. */
  private boolean starting;

  /** @param answer null for a report that is to be sent alone */
  private record Waiting<R>(R report, int bytes, boolean claimsNext, boolean urgent, CompletableFuture<JobResult> answer) {}

  /**
   * @param one sends a report alone
   * @param many sends several and answers what came of each in the same order
   */
  SharedCalls(Function<R, Job> one, Function<List<R>, List<JobResult>> many, int leaseSeconds) {
    this.one = one;
    this.many = many;
    callsForMany = new CallsForMany(leaseSeconds);
  }

  /**
   * Adds a report to the next call without waiting. The future's value is null if the report was not sent and must be sent alone.
   *
   * @param bytes the approximate size of the report's variable parts
   * @param urgent whether the call starts immediately, unless {@link #URGENT_CALLS_MAX} calls with urgent reports are in flight
   */
  CompletableFuture<JobResult> submit(R report, int bytes, boolean claimsNext, boolean urgent) {
    if (!callsForMany.areTried()) {
      return CompletableFuture.completedFuture(null);
    }
    Waiting<R> mine = new Waiting<>(report, bytes, claimsNext, urgent, new CompletableFuture<>());
    add(mine);
    return mine.answer();
  }

  private synchronized void add(Waiting<R> mine) {
    waiting.add(mine);
    if (sending == 0 || (mine.urgent() && sendingUrgent < URGENT_CALLS_MAX)) {
      begin();
    } else if (waiting.size() == 1) {
      long waitMs = WAIT_MS_MAX << Math.min(sending - 1, DOUBLED_MAX);
      CompletableFuture.delayedExecutor(waitMs, TimeUnit.MILLISECONDS, Runnable::run).execute(() -> waitsTooLong(mine));
    }
  }

  private synchronized void waitsTooLong(Waiting<R> first) {
    if (!waiting.isEmpty() && waiting.get(0) == first) {
      begin();
    }
  }

  // Called with the monitor held.
  private void begin() {
    if (starting) {
      return;
    }
    try {
      senders.execute(this::sendNext);
      starting = true;
      sending++;
    } catch (OutOfMemoryError noThread) {
      waiting.forEach(each -> each.answer().complete(null));
      waiting.clear();
    }
  }

  private void sendNext() {
    List<Waiting<R>> reports = next();
    try {
      sendTogether(reports);
    } finally {
      // Whatever happened, none waits for ever: one that was told nothing is sent alone.
      reports.forEach(each -> each.answer().complete(null));
      end(reports);
    }
  }

  private synchronized List<Waiting<R>> next() {
    starting = false;
    int maxCount = Math.min(MAX_REPORTS_PER_CALL, waiting.size());
    int count = 0;
    for (int bytes = 0, nextClaims = 0; count < maxCount && bytes < FULL_CALL_BYTES && nextClaims < MAX_NEXT_CLAIMS_PER_CALL; count++) {
      bytes += waiting.get(count).bytes();
      nextClaims += waiting.get(count).claimsNext() ? 1 : 0;
    }
    List<Waiting<R>> longest = waiting.subList(0, count);
    List<Waiting<R>> next = List.copyOf(longest);
    longest.clear();
    sendingUrgent += hasUrgent(next) ? 1 : 0;
    if (!waiting.isEmpty()) {
      begin();
    }
    return next;
  }

  private boolean hasUrgent(List<Waiting<R>> reports) {
    return reports.stream().anyMatch(Waiting::urgent);
  }

  private synchronized void end(List<Waiting<R>> sent) {
    sending--;
    sendingUrgent -= hasUrgent(sent) ? 1 : 0;
    if (!waiting.isEmpty()) {
      begin();
    }
  }

  private void sendTogether(List<Waiting<R>> reports) {
    try {
      if (reports.size() == 1) {
        reports.get(0).answer().complete(new JobResult().job(one.apply(reports.get(0).report())));
      } else if (!reports.isEmpty()) {
        List<JobResult> results = many.apply(reports.stream().map(Waiting::report).toList());
        for (int i = 0; i < reports.size(); i++) {
          tell(reports.get(i).answer(), results.get(i));
        }
      }
    } catch (AgwpException failed) {
      if (reports.size() == 1 || failed.mayPass()) {
        reports.forEach(each -> each.answer().completeExceptionally(failed));
      } else if (failed.status() == PAYLOAD_TOO_LARGE) {
        // A proxy may have a lower body limit than the server.
        int half = reports.size() / 2;
        sendTogether(reports.subList(0, half));
        sendTogether(reports.subList(half, reports.size()));
      } else {
        // One report is invalid, or the server has no batch operations. Each report is then sent alone.
        callsForMany.refused(failed);
      }
    }
  }

  private static void tell(CompletableFuture<JobResult> answer, JobResult result) {
    Error error = result.getError();
    if (error == null) {
      answer.complete(result);
    } else if (UNAVAILABLE.equals(error.getCode())) {
      // A database that could not be reached is no verdict on the report.
      answer.complete(null);
    } else {
      answer.completeExceptionally(AgwpException.of(error));
    }
  }
}
