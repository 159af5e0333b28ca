package dev.agwp.server.http.entrance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

final class PrecedenceTest {
  private final AtomicBoolean workersRest = new AtomicBoolean();
  private final Precedence precedence = new Precedence(workersRest::set, 0);
  private long nowMs;

  @Test
  void workers_rest_while_a_rush_is_accepted_and_no_longer() {
    assertThat(restedMs(1_500, true)).isEqualTo(1_500);
    assertThat(restedMs(6_000, false)).isZero();
    assertThat(restedMs(1_500, true)).isEqualTo(1_500);
  }

  @Test
  void a_flood_that_does_not_end_leaves_workers_four_fifths_of_the_time() {
    restedMs(2_000, true);

    assertThat(restedMs(10_000, true)).isBetween(1_900, 2_100);
  }

  private int restedMs(int ms, boolean wanted) {
    int rested = 0;
    for (int i = 0; i < ms; i++) {
      precedence.ask(wanted, TimeUnit.MILLISECONDS.toNanos(++nowMs));
      rested += workersRest.get() ? 1 : 0;
    }
    return rested;
  }
}
