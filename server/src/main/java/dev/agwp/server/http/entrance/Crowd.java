package dev.agwp.server.http.entrance;

import java.util.concurrent.TimeUnit;

/**
 * Tells a crowd that comes at once, which is served, from one that does not end, of which only so many may wait as are answered soon (ADR-0058).
 * For one thread at a time.
 */
final class Crowd {
  static final long LOOKS_EVERY_MS = 100;
  /** A request that has waited for longer is late. */
  static final long LATE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /** Once requests have been late for so long, and more keep coming, the crowd lasts. */
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(5);
  /** It is over when nobody was refused for so long. That nobody waits says too little, since few may. */
  private static final long CALM_NANOS = TimeUnit.SECONDS.toNanos(1);
  /** So many may wait as are begun in this time. */
  private static final long ROOM_MS = 200;
  /** Workers come free many at once, when their transaction ends. */
  private static final int ROOM_MIN = 32;
  private static final double WEIGHT_OF_LAST_LOOK = 0.2;

  private final int waitingMax;
  private final Shedding shedding;
  private final Capacity capacity;
  private long inTimeNanos;
  private long cameSinceInTime;
  private boolean readersAreBehind;
  private long caughtUpNanos;
  private long lastsUntilNanos;
  private int begunSinceLook;
  private double begunPerLook;
  private int cameSinceLook;
  private double camePerLook;

  /** @param waitingMax how many fit the queue */
  Crowd(int waitingMax, Shedding shedding, long nowNanos) {
    this.waitingMax = waitingMax;
    this.shedding = shedding;
    capacity = new Capacity(nowNanos);
    caughtUpNanos = nowNanos - CALM_NANOS;
    inTimeNanos = nowNanos;
    lastsUntilNanos = nowNanos;
  }

  /** @param waitedNanos by the request that waits longest; 0 when none does */
  void look(long nowNanos, long waitedNanos) {
    begunPerLook += WEIGHT_OF_LAST_LOOK * (begunSinceLook - begunPerLook);
    begunSinceLook = 0;
    cameSinceInTime += cameSinceLook;
    boolean atOnce = mayHaveComeAtOnce(nowNanos);
    camePerLook = atOnce ? 0 : camePerLook + WEIGHT_OF_LAST_LOOK * (cameSinceLook - camePerLook);
    cameSinceLook = 0;
    if (waitedNanos <= LATE_NANOS) {
      inTimeNanos = nowNanos;
      cameSinceInTime = 0;
    } else if (shedding == Shedding.EARLY || lasts(nowNanos) || nowNanos - inTimeNanos >= PATIENCE_NANOS && !atOnce && !ebbs()) {
      lastsUntilNanos = nowNanos + CALM_NANOS;
    }
    // Else bursts that find no room would keep it lasting for ever, with the workers idle between them.
    if (capacity.hasSufficed(nowNanos) && lasts(nowNanos)) {
      lastsUntilNanos = nowNanos;
    }
  }

  /** Whether any request waits or is worked on; to be told whenever that may have changed. */
  void workersAreBusy(boolean are, long nowNanos) {
    capacity.workersAreBusy(are, nowNanos);
  }

  void readersAreBehind(boolean are, long nowNanos) {
    caughtUpNanos = readersAreBehind ? nowNanos : caughtUpNanos;
    readersAreBehind = are;
  }

  /** To read a crowd takes seconds, in which it looks as if it kept coming. */
  private boolean mayHaveComeAtOnce(long nowNanos) {
    return (readersAreBehind || nowNanos - caughtUpNanos < CALM_NANOS) && cameSinceInTime <= waitingMax;
  }

  /** Whether half as many come as are begun, or fewer: then those who wait get their turn without anybody being refused. */
  private boolean ebbs() {
    return camePerLook < begunPerLook / 2;
  }

  boolean lasts(long nowNanos) {
    return nowNanos - lastsUntilNanos < 0;
  }

  /** A worker has taken one of those that wait. */
  void oneBegins() {
    begunSinceLook++;
    capacity.oneBegins();
  }

  /** Whether one more may wait behind so many. */
  boolean letsIn(long nowNanos, int waiting) {
    cameSinceLook++;
    capacity.oneComes();
    if (!lasts(nowNanos) || waiting < Math.max(ROOM_MIN, begunPerLook * ROOM_MS / LOOKS_EVERY_MS)) {
      return true;
    }
    lastsUntilNanos = nowNanos + CALM_NANOS;
    return false;
  }
}
