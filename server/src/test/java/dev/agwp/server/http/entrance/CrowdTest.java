package dev.agwp.server.http.entrance;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class CrowdTest {
  private static final int MANY = 4_000;

  private final Crowd crowd = new Crowd(MANY, Shedding.WHEN_IT_LASTS, 0);
  private long now;

  @BeforeEach
  void workersAreBusyUnlessATestSaysOtherwise() {
    crowd.workersAreBusy(true, now);
  }

  @Test
  void a_crowd_that_ends_within_five_seconds_may_wait_however_large() {
    pass(4_900, 2_000);
    pass(100, 0);
    pass(4_900, 2_000);

    assertThat(crowd.letsIn(now, MANY)).isTrue();
  }

  @Test
  void a_request_that_came_just_before_a_look_at_idle_workers_and_asks_after_it_begins_no_crowd() {
    crowd.workersAreBusy(false, now);
    pass(2_000, 0);

    assertThat(crowd.letsIn(now - 1, MANY)).isTrue();
  }

  @Test
  void requests_that_always_wait_but_never_long_are_no_crowd() {
    pass(60_000, 500);

    assertThat(crowd.letsIn(now, MANY)).isTrue();
  }

  @Test
  void of_a_crowd_that_lasts_so_many_may_wait_as_are_begun_in_a_fifth_of_a_second() {
    pass(5_000, 501);

    assertThat(crowd.letsIn(now, 199)).isTrue();
    assertThat(crowd.letsIn(now, 200)).isFalse();
  }

  @Test
  void it_lasts_until_nobody_was_refused_for_a_second() {
    pass(5_000, 501);
    for (int i = 0; i < 5; i++) {
      pass(900, 0);
      assertThat(crowd.letsIn(now, MANY)).isFalse();
    }

    pass(1_000, 0);

    assertThat(crowd.letsIn(now, MANY)).isTrue();
  }

  @Test
  void it_is_over_when_those_who_come_in_bursts_could_all_be_served() {
    pass(6_000, 501);
    for (int i = 0; i < 4; i++) {
      assertThat(refusedOfABurst(450)).isPositive();
    }

    assertThat(refusedOfABurst(450)).isZero();
  }

  @Test
  void it_lasts_while_bursts_bring_more_than_can_be_served_though_nobody_waits_between_them() {
    pass(6_000, 501);

    for (int i = 0; i < 20; i++) {
      assertThat(refusedOfABurst(550)).isPositive();
    }
  }

  @Test
  void it_lasts_while_workers_catch_up_and_some_still_wait() {
    pass(6_000, 501);

    pass(2_000, 501, 300);

    assertThat(crowd.lasts(now)).isTrue();
  }

  @Test
  void a_crowd_that_came_at_once_may_wait_for_longer_while_few_come_behind_it() {
    pass(9_000, 2_000, 400);
    assertThat(crowd.lasts(now)).isFalse();

    pass(1_000, 2_000, 600);
    assertThat(crowd.lasts(now)).isTrue();
  }

  @Test
  void a_crowd_that_fits_the_queue_is_not_refused_however_long_it_takes_to_read() {
    crowd.readersAreBehind(true, now);
    pass(6_000, 2_000, 600);
    crowd.readersAreBehind(false, now);
    pass(100, 2_000, 3_000);
    assertThat(crowd.lasts(now)).isFalse();

    for (int look = 0; look < 30; look++) {
      pass(100, 2_000, 0);
      assertThat(crowd.lasts(now)).isFalse();
    }
  }

  @Test
  void a_crowd_that_is_still_read_lasts_when_more_have_come_than_fit() {
    crowd.readersAreBehind(true, now);

    pass(5_000, 2_000);

    assertThat(crowd.lasts(now)).isTrue();
  }

  @Test
  void a_crowd_that_keeps_coming_when_all_is_read_lasts() {
    crowd.readersAreBehind(true, now);
    pass(5_000, 2_000, 100);
    crowd.readersAreBehind(false, now);

    pass(1_300, 2_000);

    assertThat(crowd.lasts(now)).isTrue();
  }

  /** So many come at once, and none for the rest of half a second, in which 500 can be begun. */
  private int refusedOfABurst(int size) {
    int waiting = 0;
    for (int i = 0; i < size; i++) {
      waiting += crowd.letsIn(now, waiting) ? 1 : 0;
    }
    int refused = size - waiting;
    for (int ms = 1; ms <= 500; ms++) {
      crowd.workersAreBusy(waiting > 0, now);
      now += MILLISECONDS.toNanos(1);
      if (waiting > 0) {
        waiting--;
        crowd.oneBegins();
      }
      if (ms % Crowd.LOOKS_EVERY_MS == 0) {
        crowd.look(now, waiting > 0 ? MILLISECONDS.toNanos(ms) : 0);
      }
    }
    return refused;
  }

  private void pass(int ms, int longestWaitMs) {
    pass(ms, longestWaitMs, 1_000);
  }

  /** Time goes by, in which 1,000 requests are begun a second. */
  private void pass(int ms, int longestWaitMs, int comeASecond) {
    for (int look = 0; look < ms / Crowd.LOOKS_EVERY_MS; look++) {
      now += MILLISECONDS.toNanos(Crowd.LOOKS_EVERY_MS);
      IntStream.range(0, (int) Crowd.LOOKS_EVERY_MS).forEach(i -> crowd.oneBegins());
      LongStream.range(0, comeASecond * Crowd.LOOKS_EVERY_MS / 1_000).forEach(i -> crowd.letsIn(now, 0));
      crowd.look(now, MILLISECONDS.toNanos(longestWaitMs));
    }
  }
}
