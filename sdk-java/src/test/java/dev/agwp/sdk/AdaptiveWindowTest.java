package dev.agwp.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.sdk.model.Job;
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
  @CsvSource({"10, 1000", "10000, 80", "100000, 8", "1000000, 0"})
  void window_holds_a_tenth_of_a_second_of_work(long handlerMicros, int jobs) {
    runHandlers(2_000, handlerMicros);

    assertThat(window.jobs()).isEqualTo(jobs);
  }

  @Test
  void one_quick_job_does_not_open_the_whole_window() {
    runHandlers(1, 10);

    assertThat(window.jobs()).isEqualTo(1);
  }

  @Test
  void window_closes_while_no_handler_finishes() {
    runHandlers(2_000, 10);

    now += Duration.ofSeconds(5).toNanos();

    assertThat(window.jobs()).isZero();
  }

  @Test
  void short_timeout_limits_the_window_and_the_wait() {
    Job job = new Job().timeoutSeconds(2);
    runHandlers(2_000, 10);

    window.claimed(job);

    assertThat(window.jobs()).isEqualTo(100);
    assertThat(Duration.ofNanos(AdaptiveWindow.maxWaitNanos(job))).hasMillis(200);
    assertThat(Duration.ofNanos(AdaptiveWindow.maxWaitNanos(new Job().timeoutSeconds(3_600)))).hasSeconds(1);
  }

  @Test
  void window_recovers_a_minute_after_the_last_short_timeout() {
    window.claimed(new Job().timeoutSeconds(1));

    now += Duration.ofMinutes(1).toNanos();
    runHandlers(2_000, 10);

    assertThat(window.jobs()).isEqualTo(1_000);
  }

  private void runHandlers(int count, long micros) {
    for (int i = 0; i < count; i++) {
      now += micros * 1_000 / CONCURRENCY;
      window.handlerRan(micros * 1_000);
    }
  }
}
