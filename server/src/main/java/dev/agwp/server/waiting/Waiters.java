package dev.agwp.server.waiting;

import dev.agwp.server.background.Background;
import dev.agwp.server.request.Deadline;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionHandler;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls that wait, each by the names of what it waits for. None holds a thread. A name that is woken lets those that wait for it try, once
 * however often it is woken meanwhile; each second those that wait are looked after, since signals get lost.
 *
 * @param <W> one of them
 */
public final class Waiters<W extends Waiter<?>> {
  private static final Logger LOG = LoggerFactory.getLogger(Waiters.class);
  private static final long LOOK_EVERY_MS = 1_000;
  private static final long STOP_WITHIN_MS = 5_000;
  /** What is asked for once this has closed needs no thread any more: nobody waits then. */
  private static final RejectedExecutionHandler TOO_LATE = new ThreadPoolExecutor.DiscardPolicy();

  private final Map<String, Set<W>> byName = new HashMap<>();
  private final Set<String> woken = ConcurrentHashMap.newKeySet();
  private final Set<String> scheduled = ConcurrentHashMap.newKeySet();
  private final AtomicInteger waiting = new AtomicInteger();
  private final Consumer<String> letTry;
  private final ScheduledThreadPoolExecutor threads;
  private final ScheduledThreadPoolExecutor timer;
  private volatile boolean closing;

  private Waiters(ScheduledThreadPoolExecutor threads, ScheduledThreadPoolExecutor timer, Consumer<String> letTry, Runnable look) {
    this.threads = threads;
    this.timer = timer;
    this.letTry = letTry;
    timer.setRemoveOnCancelPolicy(true);
    Background.every(LOOK_EVERY_MS, timer, look);
  }

  /**
   * Those that try one after the other, and are ended on the same thread: whoever tries has the field for itself.
   *
   * @param letTry lets those try that wait for a name
   * @param look looks after all of them
   */
  public static <W extends Waiter<?>> Waiters<W> onOneThread(String threadName, Consumer<String> letTry, Runnable look) {
    ScheduledThreadPoolExecutor one = threads(1, threadName);
    return new Waiters<>(one, one, letTry, look);
  }

  /** Those of which several try at once; they are ended by threads of their own, in time even while all others wait for a database. */
  public static <W extends Waiter<?>> Waiters<W> onThreads(
      int tryThreads, int timerThreads, String threadName, Consumer<String> letTry, Runnable look) {
    return new Waiters<>(threads(tryThreads, threadName), threads(timerThreads, threadName + "-timer"), letTry, look);
  }

  private static ScheduledThreadPoolExecutor threads(int count, String name) {
    ScheduledThreadPoolExecutor threads = Background.started(count, name);
    threads.setRejectedExecutionHandler(TOO_LATE);
    return threads;
  }

  /** Lets it wait until it is answered. */
  public void add(W waiter) {
    waiting.incrementAndGet();
    synchronized (byName) {
      waiter.names().forEach(name -> byName.computeIfAbsent(name, any -> new LinkedHashSet<>()).add(waiter));
    }
    waiter.answer().whenComplete((answer, failure) -> remove(waiter));
  }

  private void remove(W waiter) {
    waiting.decrementAndGet();
    synchronized (byName) {
      for (String name : waiter.names()) {
        byName.computeIfPresent(name, (any, waiters) -> waiters.remove(waiter) && waiters.isEmpty() ? null : waiters);
      }
    }
  }

  /** Ends its wait after so many seconds, unless it is answered before. Where that takes longer than its call may, it is refused. */
  public void endAfter(Deadline deadline, int seconds, W waiter, Consumer<W> end) {
    Future<?> later = timer.schedule(() -> end.accept(waiter), seconds, TimeUnit.SECONDS);
    waiter.answer().whenComplete((answer, failure) -> later.cancel(false));
    deadline.limitLongPoll(seconds, waiter.answer());
  }

  /** How many wait now. */
  public int waiting() {
    return waiting.get();
  }

  /** Lets those try that wait for this name. */
  public void wake(String name) {
    if (closing || first(name) == null || !woken.add(name)) {
      return;
    }
    threads.execute(() -> {
      if (woken.remove(name)) {
        letTry.accept(name);
      }
    });
  }

  /** Wakes the name after a delay, unless an earlier call has already scheduled that. */
  public void wakeAfter(String name, long delayMs) {
    if (scheduled.add(name)) {
      timer.schedule(() -> {
        scheduled.remove(name);
        wake(name);
      }, delayMs, TimeUnit.MILLISECONDS);
    }
  }

  /** This name and those that were woken and have not had their turn. They get none of their own: the caller lets all of them try. */
  public Set<String> withOthersWoken(String name) {
    Set<String> names = new HashSet<>(woken);
    woken.removeAll(names);
    names.add(name);
    return names;
  }

  /** Lets all of them try: signals may have been missed. */
  public void wakeAll() {
    names().forEach(this::wake);
  }

  /** Of what somebody waits for. */
  public Collection<String> names() {
    synchronized (byName) {
      return List.copyOf(byName.keySet());
    }
  }

  /** Who has waited for this name the longest; null for nobody. */
  public W first(String name) {
    synchronized (byName) {
      Set<W> waiters = byName.get(name);
      return waiters == null ? null : waiters.iterator().next();
    }
  }

  /** So many of those that have waited for this name the longest, or fewer. */
  public List<W> first(String name, int count) {
    synchronized (byName) {
      return byName.getOrDefault(name, Set.of()).stream().limit(count).toList();
    }
  }

  /** Those that wait for this name, the longest first. */
  public List<W> of(String name) {
    synchronized (byName) {
      return List.copyOf(byName.getOrDefault(name, Set.of()));
    }
  }

  public List<W> all() {
    Set<W> all = new LinkedHashSet<>();
    synchronized (byName) {
      byName.values().forEach(all::addAll);
    }
    return new ArrayList<>(all);
  }

  /** Whether nobody may begin to wait any more. */
  public boolean isClosing() {
    return closing;
  }

  /** Ends every wait; later ones are for their callers to end, see {@link #isClosing}. Again it does nothing. */
  public void close(Consumer<W> end) {
    if (closing) {
      return;
    }
    closing = true;
    Future<?> ended = timer.submit(() -> all().forEach(end));
    try {
      ended.get(STOP_WITHIN_MS, TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException stuck) {
      LOG.warn("{} waiting calls have not received a response yet: {}", waiting(), stuck.toString());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    timer.shutdown();
    threads.shutdown();
  }
}
