package dev.agwp.server.http;

import jakarta.annotation.Nullable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * The requests that wait for a thread: two bounded queues, priority requests first (ADR-0058). Reads no clock, and is not thread-safe.
 *
 * <p>Load shedding follows CoDel. The ordinary queue is congested while its oldest request has waited longer than the target. A burst may congest it
 * for {@link CallLimits#shedAfter}. After that, requests that have waited longer than the target are rejected, and so are new requests that would
 * join a backlog. Shedding ends a second after the last rejection.
 */
public final class RequestQueue<R> {
  /** How often to call {@link #removeExpired}. */
  public static final long CHECK_INTERVAL_MS = 100;

  private static final long TARGET_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
  /** Well below the target, so that most rejections are immediate and not after a wait. */
  private static final long BACKLOG_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final long COOLDOWN_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Queue<Entry<R>> priority = new ArrayDeque<>();
  private final Queue<Entry<R>> ordinary = new ArrayDeque<>();
  private final CallLimits limits;
  private long uncongestedNanos;
  private long shedUntilNanos;

  private record Entry<R>(R request, long arrivedNanos) {}

  public RequestQueue(CallLimits limits, long nowNanos) {
    this.limits = limits;
    uncongestedNanos = nowNanos;
    shedUntilNanos = nowNanos;
  }

  /** Decides whether a new request may be added. The caller must reject it otherwise. */
  public boolean admits(boolean hasPriority, long nowNanos) {
    if (!hasPriority && isShedding(nowNanos) && delayNanos(nowNanos) > BACKLOG_NANOS) {
      shedUntilNanos = nowNanos + COOLDOWN_NANOS;
      return false;
    }
    return queue(hasPriority).size() < limits.waitingMax();
  }

  public void add(R request, boolean hasPriority, long arrivedNanos) {
    queue(hasPriority).add(new Entry<>(request, arrivedNanos));
  }

  /** Returns the next request, or null if none is waiting. */
  @Nullable
  public R poll(boolean priorityOnly) {
    Entry<R> next = priority.isEmpty() && !priorityOnly ? ordinary.poll() : priority.poll();
    return next == null ? null : next.request();
  }

  public int size() {
    return priority.size() + ordinary.size();
  }

  /** Starts shedding if it is due, and returns the requests that have waited too long. The caller must reject them. */
  public List<R> removeExpired(long nowNanos) {
    if (delayNanos(nowNanos) <= TARGET_NANOS) {
      uncongestedNanos = nowNanos;
    } else if (isShedding(nowNanos) || nowNanos - uncongestedNanos >= limits.shedAfter().toNanos()) {
      shedUntilNanos = nowNanos + COOLDOWN_NANOS;
    }
    long timeoutNanos = limits.time().toNanos();
    List<R> expired = new ArrayList<>();
    moveOlder(priority, nowNanos - timeoutNanos, expired);
    moveOlder(ordinary, nowNanos - (isShedding(nowNanos) ? TARGET_NANOS : timeoutNanos), expired);
    return expired;
  }

  private void moveOlder(Queue<Entry<R>> queue, long cutoffNanos, List<R> to) {
    while (!queue.isEmpty() && queue.element().arrivedNanos() - cutoffNanos < 0) {
      to.add(queue.remove().request());
    }
  }

  private boolean isShedding(long nowNanos) {
    return nowNanos - shedUntilNanos < 0;
  }

  private long delayNanos(long nowNanos) {
    return ordinary.isEmpty() ? 0 : nowNanos - ordinary.element().arrivedNanos();
  }

  private Queue<Entry<R>> queue(boolean hasPriority) {
    return hasPriority ? priority : ordinary;
  }
}
