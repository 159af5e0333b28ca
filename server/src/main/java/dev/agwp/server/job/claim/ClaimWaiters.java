package dev.agwp.server.job.claim;

import static dev.agwp.server.problem.ErrorCode.RESOURCE_EXHAUSTED;

import dev.agwp.server.job.store.ClaimMapper;
import dev.agwp.server.job.store.Claiming;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.queue.QueueMapper;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.ReplicaSignals.Channel;
import dev.agwp.server.waiting.Waiters;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.ibatis.exceptions.PersistenceException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Claims that wait for a job. A signal for a queue lets the longest-waiting claim of that queue try; when it gets a job the next two try, then
 * four, so a crowd of waiting claims does not fall upon one job, and takes few transactions for many.
 */
public final class ClaimWaiters implements AutoCloseable {
  /** On which replicas tell each other of claims that shall wait no longer. */
  public static final String CHANNEL = "agwp_withdrawn";

  private static final Logger LOG = LoggerFactory.getLogger(ClaimWaiters.class);
  private static final int WAITERS_MAX = 10_000;
  private static final int TOGETHER_MAX = 64;
  /** So that a look costs little however many wait. */
  private static final int REQUESTS_A_LOOK = 500;
  private static final int THREADS = 4;
  /** One may look, and wait for a database that is away; the other ends the waits in time all the same. */
  private static final int TIMER_THREADS = 2;

  private final Database database;
  private final Consumer<String> replicas;
  /** Those that have an id, each in the order in which they came; first the request that was longest not looked for. Guarded by itself. */
  private final Map<String, Deque<ClaimWaiter>> ofRequest = new LinkedHashMap<>();
  private final Waiters<ClaimWaiter> waiters =
      Waiters.onThreads(THREADS, TIMER_THREADS, "agwp-claim-waiters", this::letTry, this::look);

  /** @param replicas tells them on {@link #CHANNEL} */
  public ClaimWaiters(Database database, Consumer<String> replicas) {
    this.database = database;
    this.replicas = replicas;
  }

  /** The channel on which replicas hear of it. */
  public Channel channel() {
    return new Channel(CHANNEL, session -> session.getMapper(ClaimMapper.class).listen(), this::withdraw);
  }

  /** Tries the claim now, and again when one of its queues is signalled, until it gets jobs or the wait is over. */
  public CompletionStage<List<JobRow>> claimOrWait(RequestContext context, Claiming wanted, int waitSeconds, Claims claims) {
    // Refused before it is registered: from then on another thread may take a job for it.
    if (waiters.waiting() >= WAITERS_MAX) {
      throw new ApiException(RESOURCE_EXHAUSTED, WAITERS_MAX + " claims are already waiting; retry, or set wait_seconds to 0");
    }
    ClaimWaiter waiter = new ClaimWaiter(context, wanted, claims);
    // Registered before the first try, so that a job which comes in between is not missed.
    waiters.add(waiter);
    if (wanted.requestId() != null) {
      shareWithRepeat(request(wanted), waiter);
    }
    if (waiter.tryNow() && waiter.wasSignalled()) {
      // It was for whoever waits longest, and that was this one.
      wanted.queues().forEach(this::wake);
    }
    if (!waiter.answer().isDone()) {
      waiters.endAfter(context.deadline(), waitSeconds, waiter, ClaimWaiter::waitIsOver);
    }
    if (waiters.isClosing()) {
      waiter.waitIsOver();
    }
    return waiter.answer();
  }

  /** A client repeats a claim whose connection it has lost, which this server may not know: the jobs of the first are those of the repeat. */
  private void shareWithRepeat(String request, ClaimWaiter waiter) {
    synchronized (ofRequest) {
      ofRequest.computeIfAbsent(request, first -> new ArrayDeque<>(1)).add(waiter);
    }
    waiter.answer().whenComplete((jobs, failure) -> {
      ClaimWaiter latest = forget(request, waiter);
      if (latest != waiter && jobs != null && !jobs.isEmpty()) {
        latest.tryNow();
      }
    });
  }

  /** @return the one of its request that came last, which may be this one */
  private ClaimWaiter forget(String request, ClaimWaiter waiter) {
    synchronized (ofRequest) {
      ClaimWaiter latest = ofRequest.get(request).getLast();
      ofRequest.compute(request, (same, all) -> all.remove(waiter) && all.isEmpty() ? null : all);
      return latest;
    }
  }

  /** Ends the wait of this server's claims with the same holder and request ID. */
  void withdrawHere(Claiming claim) {
    withdraw(request(claim));
  }

  /** Like {@link #withdrawHere}, on the other replicas. */
  void withdrawOnReplicas(Claiming claim) {
    replicas.accept(request(claim));
  }

  private void withdraw(String request) {
    List<ClaimWaiter> all;
    synchronized (ofRequest) {
      all = ofRequest.containsKey(request) ? List.copyOf(ofRequest.get(request)) : List.of();
    }
    all.forEach(ClaimWaiter::waitIsOver);
  }

  /** An id has no space. */
  private static String request(Claiming wanted) {
    return wanted.requestId() + " " + wanted.holder().name();
  }

  /** How many claims wait now. */
  public int waiting() {
    return waiters.waiting();
  }

  /** Lets claims that wait for this queue try. */
  public void wake(String queue) {
    waiters.wake(queue);
  }

  void wakeAfter(String queue, long delayMs) {
    waiters.wakeAfter(queue, delayMs);
  }

  /** Lets claims of every queue try: signals may have been missed. */
  public void wakeAll() {
    waiters.wakeAll();
  }

  private void letTry(String queue) {
    List<ClaimWaiter> next = waiters.first(queue, 1);
    while (!next.isEmpty()) {
      List<ClaimWaiter> answered = ClaimWaiter.tryNow(next);
      if (answered.isEmpty()) {
        return;
      }
      // Their other queues may hold more for others.
      wakeEachOnce(answered.get(0).names().stream().filter(other -> !other.equals(queue)).toList());
      next = waiters.first(queue, Math.min(2 * answered.size(), TOGETHER_MAX));
    }
  }

  /** A claim tries all its queues at once, so one signal does for those for which the same has waited longest. */
  private void wakeEachOnce(List<String> queues) {
    Set<ClaimWaiter> woken = new HashSet<>();
    queues.stream().filter(queue -> woken.add(waiters.first(queue))).forEach(this::wake);
  }

  /** One query for all that wait, not one for each. */
  private void look() {
    Collection<String> waited = waiters.names();
    if (waited.isEmpty()) {
      return;
    }
    try {
      wakeEachOnce(database.read(tx -> QueueMapper.of(tx).claimableAmong(waited.toArray(String[]::new))));
      if (database.hasReplicas()) {
        lookForRepeats();
      }
    } catch (ApiException | PersistenceException databaseFailed) {
      LOG.debug("could not poll for claimable jobs, trying again: {}", databaseFailed.getMessage());
    }
  }

  /** The first of a repeated claim may wait at another replica, and be given jobs there that nobody hears of. */
  private void lookForRepeats() {
    List<ClaimWaiter> next = nextOfRequests();
    if (!next.isEmpty()) {
      Set<String> given = database.read(tx -> ClaimMapper.of(tx).givenJobs(next.stream().map(ClaimWaiter::wanted).toList()));
      next.stream().filter(waiter -> given.contains(request(waiter.wanted()))).forEach(ClaimWaiter::tryNow);
    }
  }

  private List<ClaimWaiter> nextOfRequests() {
    List<ClaimWaiter> next = new ArrayList<>();
    synchronized (ofRequest) {
      for (String request : ofRequest.keySet().stream().limit(REQUESTS_A_LOOK).toList()) {
        Deque<ClaimWaiter> all = ofRequest.remove(request);
        ofRequest.put(request, all);
        next.add(all.getLast());
      }
    }
    return next;
  }

  /** Answers every waiting claim with no jobs; later ones do not wait. */
  @Override
  public void close() {
    waiters.close(ClaimWaiter::waitIsOver);
  }
}
