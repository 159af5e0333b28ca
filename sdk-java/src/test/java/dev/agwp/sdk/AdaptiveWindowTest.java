package dev.agwp.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AdaptiveWindowTest {
  private static final int CONCURRENCY = 8;

  private long now;
  private final AdaptiveWindow window = new AdaptiveWindow(CONCURRENCY, () -> now);

  @Test
  void nothing_is_claimed_ahead_before_a_handler_has_run() {
    assertThat(window.jobs()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"10, 1000", "10000, 80", "99000, 8", "100000, 0"})
  void window_holds_a_tenth_of_a_second_of_work(long handlerMicros, int jobs) {
    runHandlers(2_000, handlerMicros);

    assertThat(window.jobs()).isEqualTo(jobs);
  }

  @Test
  void window_opens_gradually_after_eight_runs() {
    runHandlers(7, 10);
    assertThat(window.jobs()).isZero();

    runHandlers(1, 10);
    assertThat(window.jobs()).isBetween(7, 8);
  }

  @Test
  void window_closes_while_no_handler_finishes() {
    runHandlers(2_000, 10);

    now += Duration.ofSeconds(5).toNanos();

    assertThat(window.jobs()).isZero();
  }

  @Test
  void closed_window_needs_eight_more_runs() {
    runHandlers(2_000, 10);

    window.close();

    runHandlers(7, 10);
    assertThat(window.jobs()).isZero();
    runHandlers(1, 10);
    assertThat(window.jobs()).isBetween(7, 8);
  }

  private void runHandlers(int count, long micros) {
    for (int i = 0; i < count; i++) {
      now += micros * 1_000 / CONCURRENCY;
      window.handlerRan(micros * 1_000);
    }
  }
}
