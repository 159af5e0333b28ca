package dev.agwp.server.http.entrance;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * The requests that wait for a worker: who may join them, who is next, and who has waited for too long (ADR-0037, ADR-0058). Those of holders have
 * a queue of their own, and go before all others. It reads no clock, and is for one thread at a time.
 *
 * @param <R> a request
 */
public final class Turns<R> {
  /** How often {@link #takeTheLate} is to be called. */
  public static final long LOOKS_EVERY_MS = Crowd.LOOKS_EVERY_MS;

  private final Queue<Turn<R>> holders = new ArrayDeque<>();
  private final Queue<Turn<R>> others = new ArrayDeque<>();
  private final int waitingMax;
  private final long callNanos;
  private final Crowd crowd;
  private final Rest rest;

  /** The place of a request in a queue. */
  public record Turn<R>(R request, boolean ofHolder, long cameNanos) {}

  /**
   * @param waitingMax how many fit each queue
   * @param othersAtWorkMax how many that are not of holders may be worked on at once
   * @param call how long a call may take, and so wait
   */
  public Turns(int waitingMax, int othersAtWorkMax, Duration call, Shedding shedding, long nowNanos) {
    this.waitingMax = waitingMax;
    callNanos = call.toNanos();
    crowd = new Crowd(waitingMax, shedding, nowNanos);
    rest = new Rest(othersAtWorkMax, nowNanos);
  }

  /** To be asked once for each that comes. */
  public boolean hasRoom(boolean forHolder, long nowNanos) {
    return forHolder ? holders.size() < waitingMax : crowd.letsIn(nowNanos, others.size()) && others.size() < waitingMax;
  }

  public void add(Turn<R> turn, long nowNanos) {
    (turn.ofHolder() ? holders : others).add(turn);
    tellCrowd(nowNanos);
  }

  public int waiting() {
    return holders.size() + others.size();
  }

  /** Whether a worker is to take the next now, rather than {@link Rest}. */
  public boolean letsBegin(long nowNanos) {
    return !holders.isEmpty() || rest.letsBegin(nowNanos);
  }

  /** Null when nobody waits. {@link #ends} is to be told of each that is not a holder's. */
  public Turn<R> next() {
    if (!holders.isEmpty() || others.isEmpty()) {
      return holders.poll();
    }
    crowd.oneBegins();
    rest.oneBegins();
    return others.poll();
  }

  public void ends(long nowNanos) {
    rest.oneEnds();
    tellCrowd(nowNanos);
  }

  /** Those whose time is over; in a crowd that lasts, that of the others is short. */
  public List<R> takeTheLate(long nowNanos) {
    crowd.look(nowNanos, others.isEmpty() ? 0 : nowNanos - others.peek().cameNanos());
    List<R> late = cameBefore(holders, nowNanos - callNanos);
    late.addAll(cameBefore(others, nowNanos - (crowd.lasts(nowNanos) ? Crowd.LATE_NANOS : callNanos)));
    tellCrowd(nowNanos);
    return late;
  }

  public void acceptorGoesFirst(boolean does) {
    rest.acceptorGoesFirst(does);
  }

  public void readersAreBehind(boolean are, long nowNanos) {
    rest.readersAreBehind(are, nowNanos);
    crowd.readersAreBehind(are, nowNanos);
  }

  /** This alone may be told by any thread. */
  public void oneIsRefused(long nowNanos) {
    rest.oneIsRefused(nowNanos);
  }

  private void tellCrowd(long nowNanos) {
    crowd.workersAreBusy(!others.isEmpty() || rest.isAnyAtWork(), nowNanos);
  }

  private static <R> List<R> cameBefore(Queue<Turn<R>> queue, long nanos) {
    List<R> requests = new ArrayList<>();
    while (!queue.isEmpty() && queue.peek().cameNanos() - nanos < 0) {
      requests.add(queue.poll().request());
    }
    return requests;
  }
}
