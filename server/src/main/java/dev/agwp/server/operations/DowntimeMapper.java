package dev.agwp.server.operations;

import jakarta.annotation.Nullable;

/** The statements of {@link Downtime}. */
public interface DowntimeMapper {
  /** From the last known activity of the old servers until now. The duration is negative if the database's clock was set back. */
  record Period(long startedAt, long durationMs) {}

  boolean isRecorded();

  /** Deletes the record of the downtime. Returns null if another replica has deleted it. */
  @Nullable
  Period end();

  int extendClaims(Period downtime);

  int extendKeptKeys(Period downtime);

  int extendFileLeases(Period downtime);
}
