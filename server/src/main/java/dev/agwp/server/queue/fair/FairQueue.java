package dev.agwp.server.queue.fair;

import jakarta.annotation.Nullable;

/**
 * The state of a fair queue at {@code nowMs}, by the database clock.
 *
 * @param lastKey the key that had the latest turn, or null before the first claim
 * @param roundSeq the newest job when the current round began
 * @param newestSeq the newest job now
 * @param claimsLeft the room within {@code concurrency_limit}, or null if unlimited
 * @param rateLeft the room within {@code rate_limit}, or null if unlimited
 * @param keyRateLimit null if unlimited
 */
public record FairQueue(String name, long nowMs, boolean paused, @Nullable String lastKey, long roundSeq, long newestSeq, @Nullable Long claimsLeft,
    @Nullable Long rateLeft, long keyLimit, @Nullable Long keyRateLimit, long keyRatePeriodSeconds, boolean hasParkedKeys) {
  private static final long MAX_CLOCK_SKEW_MS = 60_000;

  /** Returns the first millisecond of the keys' rate window. */
  public long windowStartMs() {
    return nowMs - keyRatePeriodSeconds * 1000 + 1;
  }

  /** Returns the time after which a recorded claim is ignored, because it came from a clock that was ahead. */
  public long windowEndMs() {
    return nowMs + keyRatePeriodSeconds * 1000 + MAX_CLOCK_SKEW_MS;
  }

  /** Returns how many more claims the rate limit allows this key. */
  long keyRateLeft(String key, long recentClaims) {
    return keyRateLimit == null || key.equals(FairMapper.NO_KEY) ? Long.MAX_VALUE : keyRateLimit - recentClaims;
  }

  /** Returns how many more jobs of this key can be claimed concurrently. */
  long keyClaimsLeft(String key, long claims) {
    return key.equals(FairMapper.NO_KEY) ? Long.MAX_VALUE : keyLimit - claims;
  }
}
