package dev.agwp.server.http;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Simulates a server that starts one request per millisecond. Each request is its own arrival time. */
final class RequestQueueTest {
  private static final int CAPACITY = 20_000;
  private static final CallLimits LIMITS = new CallLimits(Duration.ofSeconds(10), CAPACITY, CallLimits.DEFAULT.shedAfter());

  private RequestQueue<Long> queue = new RequestQueue<>(LIMITS, 0);
  private long nowMs;
  private int served;
  private int rejectedOnArrival;
  private int rejectedAfterWaiting;
  private long longestWaitMs;

  @Test
  void priority_requests_overtake_earlier_ones_and_can_be_polled_alone() {
    queue.add(1L, false, 0);
    queue.add(2L, false, 0);
    queue.add(3L, true, 0);

    assertThat(queue.poll(false)).isEqualTo(3);
    assertThat(queue.poll(true)).isNull();
    assertThat(queue.poll(false)).isEqualTo(1);
    assertThat(queue.size()).isOne();
  }

  @Test
  void each_queue_has_its_own_bound() {
    arrive(CAPACITY + 1);
    assertThat(rejectedOnArrival).isOne();

    for (int i = 0; i < CAPACITY; i++) {
      assertThat(queue.admits(true, 0)).isTrue();
      queue.add(0L, true, 0);
    }
    assertThat(queue.admits(true, 0)).isFalse();
  }

  @Test
  void requests_expire_at_their_deadline() {
    queue = new RequestQueue<>(CallLimits.ofTime(Duration.ofSeconds(2)), 0);
    queue.add(1L, false, 0);
    queue.add(2L, true, 0);
    queue.add(3L, false, 1);
    long deadline = Duration.ofSeconds(2).toNanos();

    assertThat(queue.removeExpired(deadline)).isEmpty();
    assertThat(queue.removeExpired(deadline + 1)).containsExactly(2L, 1L);
  }

  @Test
  void sustained_overload_is_served_at_capacity_and_the_rest_is_mostly_rejected_on_arrival() {
    overload();

    run(20_000, 3, 1);

    assertThat(served).isEqualTo(20_000);
    assertThat(rejectedOnArrival).isBetween(39_700, 40_300);
    assertThat(longestWaitMs).isLessThan(500);
  }

  @Test
  void shedding_spares_priority_requests() {
    overload();
    queue.add(-1L, true, now());
    nowMs += 600;

    assertThat(queue.admits(true, now())).isTrue();
    assertThat(queue.removeExpired(now())).isNotEmpty().doesNotContain(-1L);
  }

  @Test
  void bursts_are_served_again_after_an_overload() {
    overload();
    run(2_000, 300, 500);
    resetCounts();

    run(4_000, 3_000, 4_000);

    assertThat(served).isEqualTo(3_000);
  }

  @Test
  void early_shedding_bounds_the_wait_from_the_start_of_an_overload() {
    queue = new RequestQueue<>(LIMITS.withEarlyShedding(), 0);

    run(5_000, 5, 1);

    assertThat(served).isEqualTo(5_000);
    assertThat(longestWaitMs).isLessThanOrEqualTo(600);
  }

  @ParameterizedTest
  @CsvSource({"false, 5000, 0", "false, 6000, 499", "true, 500, 0", "true, 3000, 2399"})
  void burst_loses_only_the_requests_that_are_left_when_shedding_starts(boolean early, int burst, int rejected) {
    queue = new RequestQueue<>(early ? LIMITS.withEarlyShedding() : LIMITS, 0);

    run(8_000, burst, 8_000);

    assertThat(rejectedAfterWaiting).isEqualTo(rejected);
    assertThat(served).isEqualTo(burst - rejected);
  }

  private void overload() {
    run(8_000, 3, 1);
    assertThat(rejectedOnArrival).isPositive();
    resetCounts();
  }

  private void resetCounts() {
    served = 0;
    rejectedOnArrival = 0;
    rejectedAfterWaiting = 0;
    longestWaitMs = 0;
  }

  private void run(int durationMs, int burst, int everyMs) {
    for (int i = 0; i < durationMs; i++, nowMs++) {
      arrive(i % everyMs == 0 ? burst : 0);
      Long arrivedMs = queue.poll(false);
      if (arrivedMs != null) {
        served++;
        longestWaitMs = Math.max(longestWaitMs, nowMs - arrivedMs);
      }
      rejectedAfterWaiting += nowMs % RequestQueue.CHECK_INTERVAL_MS == 0 ? queue.removeExpired(now()).size() : 0;
    }
  }

  private void arrive(int requests) {
    for (int i = 0; i < requests; i++) {
      if (queue.admits(false, now())) {
        queue.add(nowMs, false, now());
      } else {
        rejectedOnArrival++;
      }
    }
  }

  private long now() {
    return MILLISECONDS.toNanos(nowMs);
  }
}
