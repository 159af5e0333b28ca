package dev.agwp.server.lease;

import static dev.agwp.server.problem.ErrorCode.RESOURCE_EXHAUSTED;
import static dev.agwp.server.problem.ErrorCode.UNAVAILABLE;

import dev.agwp.server.problem.ApiException;
import dev.agwp.server.request.Deadline;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.ReplicaSignals.Channel;
import dev.agwp.server.waiting.Waiters;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.ibatis.exceptions.PersistenceException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Acquires that wait for a lease. One thread tries for all of them, those alone in whose way nothing stands. Their order is that of their
 * tickets in the database, whichever replica they wait at (ADR-0021).
 */
public final class LeaseWaiters implements AutoCloseable {
  /** On which replicas tell each other in which repos paths have become free. */
  public static final String CHANNEL = "agwp_leases";

  private static final Logger LOG = LoggerFactory.getLogger(LeaseWaiters.class);
  /** What all waiting acquires may ask for together; it also goes into one statement each time something comes free. */
  private static final int BYTES_MAX = 16 * 1024 * 1024;
  private static final long KEEP_AFTER_NANOS = TimeUnit.SECONDS.toNanos(2);
  private static final Duration LATE = Duration.ofSeconds(1);

  private final Database database;
  private final HeldRepos held;
  private final Waiters<LeaseWaiter> waiters = Waiters.onOneThread("agwp-lease-waiters", this::letTry, this::look);
  private final AtomicInteger bytes = new AtomicInteger();
  /** The tickets of those who were refused. Where they had gone or the database failed these are still there, and in the way of others. */
  private final Set<Long> leftBehind = ConcurrentHashMap.newKeySet();
  private long keptNanos = System.nanoTime();

  public LeaseWaiters(Database database) {
    this.database = database;
    this.held = new HeldRepos(database);
  }

  /** The channel on which replicas hear of it. */
  public static Channel channel(Consumer<String> received) {
    return new Channel(CHANNEL, session -> session.getMapper(LeaseMapper.class).listen(), received);
  }

  /** Tries now, and again whenever something may have come free, until it gets the lease or the wait is over. */
  CompletionStage<Attempt> acquireOrWait(RequestContext context, Acquiring asked, int waitSeconds) {
    reserve(asked);
    LeaseWaiter waiter = new LeaseWaiter(asked, context::isAbandoned);
    waiter.answer().whenComplete((attempt, failure) -> bytes.addAndGet(-asked.bytes()));
    tryFirst(context.deadline(), waiter);
    if (!waiter.answer().isDone()) {
      waiter.waitsFor(waitSeconds);
      waiters.add(waiter);
      waiter.answer().exceptionally(refusal -> {
        leftBehind.add(waiter.ticket());
        return null;
      });
      waiters.endAfter(context.deadline(), waitSeconds, waiter, this::waitIsOver);
      // What came free between its first try and now nobody has told it.
      wake(asked.repo());
    }
    if (waiters.isClosing()) {
      // Not during a try, which the thread of all may have begun.
      synchronized (waiter) {
        stop(context.deadline(), List.of(waiter));
      }
    }
    return waiter.answer();
  }

  /** How many acquires wait now. */
  public int waiting() {
    return waiters.waiting();
  }

  /** Lets acquires that wait in this repo try, if they can. */
  public void wake(String repo) {
    waiters.wake(repo);
  }

  /** Signals may have been missed. */
  public void wakeAll() {
    waiters.wakeAll();
  }

  private void reserve(Acquiring asked) {
    int more = asked.bytes();
    if (bytes.addAndGet(more) > BYTES_MAX) {
      bytes.addAndGet(-more);
      throw new ApiException(RESOURCE_EXHAUSTED, "calls are already waiting for too many paths; retry, or set wait_seconds to 0");
    }
  }

  /** On the caller's thread: what is free is given at once, and what is not gives the place in the order. */
  private void tryFirst(Deadline deadline, LeaseWaiter waiter) {
    try {
      waiter.tried(Grant.attempt(database, deadline, waiter.asked(), (tx, attempt) -> {
        if (!attempt.isGranted()) {
          waiter.hasTicket(Tickets.take(tx, waiter.asked()));
        }
      }));
    } catch (RuntimeException failed) {
      waiter.answer().completeExceptionally(failed);
    }
  }

  private void letTry(String repo) {
    letTry(waiters.withOthersWoken(repo), List.of());
  }

  /**
   * Finds who can by three statements at most, however many repos there are.
   *
   * @param over those try also where the database does not say who can, so that they are told of its trouble
   */
  private void letTry(Collection<String> repos, List<LeaseWaiter> over) {
    List<LeaseWaiter> inOrder = repos.stream().flatMap(repo -> waiters.of(repo).stream()).sorted(Comparator.comparing(LeaseWaiter::ticket)).toList();
    try {
      // Mostly what was in the way still is, and a thousand paths before it need not be looked at each second.
      Set<Long> blocked = new HashSet<>(blocked(inOrder, LeaseWaiter::lastInTheWay));
      blocked.addAll(blocked(inOrder.stream().filter(waiter -> !blocked.contains(waiter.ticket())).toList(), LeaseWaiter::allRanges));
      blocked.removeAll(given(inOrder));
      inOrder.stream().filter(waiter -> !blocked.contains(waiter.ticket())).forEach(this::tryNow);
    } catch (ApiException | PersistenceException databaseFailed) {
      LOG.debug("could not poll for free paths, trying again: {}", databaseFailed.getMessage());
      over.forEach(this::tryNow);
    }
  }

  /** The tickets of those in whose way something stands there, which each remembers. */
  private List<Long> blocked(List<LeaseWaiter> some, Function<LeaseWaiter, WaitingRanges> where) {
    List<WaitingRanges> asked = some.stream().map(where).toList();
    List<InTheWay> found = asked.isEmpty() ? List.of() : database.read(tx -> LeaseMapper.of(tx).blocked(asked));
    Map<Long, String> paths = found.stream().collect(Collectors.toMap(InTheWay::ticket, InTheWay::path));
    some.stream().filter(waiter -> paths.containsKey(waiter.ticket())).forEach(waiter -> waiter.hasInItsWay(paths.get(waiter.ticket())));
    return List.copyOf(paths.keySet());
  }

  /** A client that lost its connection asks again: its own lease, given to its first call, must not stand in its way. */
  private List<Long> given(Collection<LeaseWaiter> asking) {
    List<WaitingRequest> requests = asking.stream()
        .filter(waiter -> waiter.asked().requestId() != null)
        .map(waiter -> new WaitingRequest(waiter.ticket(), waiter.asked().repo(), waiter.asked().holder(), waiter.asked().requestId()))
        .toList();
    return requests.isEmpty() ? List.of() : database.read(tx -> LeaseMapper.of(tx).given(requests));
  }

  private void tryNow(LeaseWaiter waiter) {
    // Each try may take seconds, and the next look comes after them all.
    if (System.nanoTime() - keptNanos > KEEP_AFTER_NANOS) {
      keepTickets();
    }
    synchronized (waiter) {
      grantOrGiveUp(waiter);
    }
  }

  private void grantOrGiveUp(LeaseWaiter waiter) {
    if (waiter.callerIsGone()) {
      // Nobody would read the answer: what is leased now would be held by nobody until it expires.
      giveUp(List.of(waiter));
      return;
    }
    if (held.refusal(waiter.asked().repo()) != null) {
      return;
    }
    AtomicBoolean wasLocked = new AtomicBoolean();
    try {
      waiter.tried(Grant.attemptWithTicket(database, waiter.asked(), waiter.ticket(), () -> {
        wasLocked.set(true);
        // The lock may have taken seconds.
        if (waiter.callerIsGone()) {
          throw waiter.refusal();
        }
      }));
    } catch (RuntimeException failed) {
      if (!wasLocked.get() && failed instanceof ApiException refusal) {
        held.add(waiter.asked().repo(), refusal);
      } else {
        waiter.answer().completeExceptionally(failed);
      }
    }
  }

  private void waitIsOver(LeaseWaiter waiter) {
    List<LeaseWaiter> over = List.of(waiter);
    if (waiter.isOverFor(LATE)) {
      // With two transactions for each the last of many would not be answered in time: those alone try in whose way nothing stands.
      over = waiters.all().stream().filter(each -> each.isOverFor(Duration.ZERO)).toList();
      letTry(repos(over), over);
    } else {
      tryNow(waiter);
    }
    over.forEach(each -> Optional.ofNullable(held.refusal(each.asked().repo())).ifPresent(each::refuse));
    giveUp(over);
  }

  private static Set<String> repos(List<LeaseWaiter> some) {
    return some.stream().map(waiter -> waiter.asked().repo()).collect(Collectors.toSet());
  }

  private void giveUp(List<LeaseWaiter> some) {
    dropOfUnanswered(Deadline.NONE, some);
    some.forEach(LeaseWaiter::refuse);
    repos(some).forEach(this::wake);
  }

  /** Their wait is not over, but must go on at another server or at the next one here. */
  private void stop(Deadline deadline, List<LeaseWaiter> some) {
    dropOfUnanswered(deadline, some);
    some.forEach(waiter -> waiter.refuse(
        new ApiException(UNAVAILABLE, "this server is stopping and cannot wait for the lease; nothing was leased, send the request again")));
  }

  private void dropOfUnanswered(Deadline deadline, List<LeaseWaiter> some) {
    List<Long> tickets = some.stream().filter(waiter -> !waiter.answer().isDone()).map(LeaseWaiter::ticket).toList();
    if (!tickets.isEmpty()) {
      drop(deadline, tickets);
    }
  }

  private boolean drop(Deadline deadline, List<Long> tickets) {
    try {
      database.inSharedTransaction(deadline, tx -> Tickets.drop(tx, tickets));
      return true;
    } catch (ApiException | PersistenceException databaseFailed) {
      LOG.debug("could not drop {} tickets: {}", tickets.size(), databaseFailed.getMessage());
      return false;
    }
  }

  private void look() {
    waiters.all().stream().filter(LeaseWaiter::callerIsGone).forEach(LeaseWaiter::refuse);
    List<Long> left = List.copyOf(leftBehind);
    if (!left.isEmpty() && drop(Deadline.NONE, left)) {
      left.forEach(leftBehind::remove);
    }
    held.look(waiters.names());
    keepTickets();
    letTry(waiters.names(), List.of());
  }

  private void keepTickets() {
    List<Long> tickets = waiters.all().stream().map(LeaseWaiter::ticket).toList();
    try {
      if (!tickets.isEmpty()) {
        database.inTransaction(tx -> Tickets.keep(tx, tickets));
      }
    } catch (ApiException | PersistenceException databaseFailed) {
      LOG.debug("could not renew {} tickets, trying again: {}", tickets.size(), databaseFailed.getMessage());
    }
    keptNanos = System.nanoTime();
  }

  /** Refuses every acquire that waits; later ones do not wait. Again it does nothing. */
  @Override
  public void close() {
    waiters.close(any -> stop(Deadline.NONE, waiters.all()));
  }
}
