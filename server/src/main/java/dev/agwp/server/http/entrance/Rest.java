package dev.agwp.server.http.entrance;

import java.util.concurrent.TimeUnit;

/**
 * When workers rest: so that the few threads of the {@link Entrance} get a processor, and so that some are free for holders, whose calls are none
 * of its business. For one thread at a time.
 */
final class Rest {
  /** For so long after a refusal it counts as refusing. */
  private static final long REFUSING_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long BEHIND_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);
  /** So many do not wait for readers: in a flood that is never all read, calls are served all the same. */
  private static final int GO_ON = 4;

  private final int atWorkMax;
  private boolean acceptorIsFirst;
  private boolean readersAreBehind;
  private long behindSinceNanos;
  private volatile long refusedNanos;
  private int atWork;

  Rest(int atWorkMax, long nowNanos) {
    this.atWorkMax = atWorkMax;
    refusedNanos = nowNanos - REFUSING_NANOS;
  }

  void acceptorGoesFirst(boolean does) {
    acceptorIsFirst = does;
  }

  void readersAreBehind(boolean are, long nowNanos) {
    behindSinceNanos = readersAreBehind ? behindSinceNanos : nowNanos;
    readersAreBehind = are;
  }

  /** This alone may be told by any thread. */
  void oneIsRefused(long nowNanos) {
    refusedNanos = nowNanos;
  }

  void oneBegins() {
    atWork++;
  }

  void oneEnds() {
    atWork--;
  }

  boolean isAnyAtWork() {
    return atWork > 0;
  }

  /** Whether one more worker may begin a call. */
  boolean letsBegin(long nowNanos) {
    return !acceptorIsFirst && atWork < atWorkMax && (atWork < GO_ON || !readersAreFirst(nowNanos));
  }

  /** Not at once, or a crowd that could be served would fill the queue; but soon, since what is not read is neither served nor refused. */
  private boolean readersAreFirst(long nowNanos) {
    return readersAreBehind && (nowNanos - refusedNanos < REFUSING_NANOS || nowNanos - behindSinceNanos > BEHIND_NANOS_MAX);
  }
}
