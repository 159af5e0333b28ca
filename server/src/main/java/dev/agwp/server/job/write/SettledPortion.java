package dev.agwp.server.job.write;

import dev.agwp.server.storage.Participant;

/** The due jobs that a transaction has settled, be it of the watch or of claims. They may be too many for its end, where their events are written. */
public final class SettledPortion implements Participant {
  private DuePortions portions;
  private long beganNanos;

  void of(DuePortions portions, long beganNanos) {
    this.portions = portions;
    this.beganNanos = beganNanos;
  }

  @Override
  public void commitFailed(boolean brokeOff) {
    if (!brokeOff || portions.hasTakenLong(beganNanos)) {
      portions.failed();
    }
  }
}
