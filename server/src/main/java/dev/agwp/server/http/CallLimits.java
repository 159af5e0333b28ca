package dev.agwp.server.http;

import java.time.Duration;

/**
 * What calls may ask of the server together.
 *
 * @param time from the end of a request to its answer, apart from what a claim or an acquire asks to wait; then it is refused
 * @param waitingMax requests that wait for a thread to work on them, of holders and of others each; one more is refused as it comes
 * @param shedAfter how long the request queue must be congested before load shedding starts
 */
public record CallLimits(Duration time, int waitingMax, Duration shedAfter) {
  public static final CallLimits DEFAULT = ofTime(Duration.ofSeconds(10));

  public static CallLimits ofTime(Duration time) {
    return new CallLimits(time, 4_096, Duration.ofSeconds(5));
  }

  public CallLimits withEarlyShedding() {
    return new CallLimits(time, waitingMax, Duration.ZERO);
  }
}
