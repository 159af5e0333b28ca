package dev.agwp.server.http.entrance;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.http.entrance.Turns.Turn;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** By a clock of its own, with workers of whom each takes 40 ms for a request: together 1,000 a second. */
final class TurnsTest {
  private static final int WAITING_MAX = 20_000;
  private static final int WORKERS = 40;
  private static final int WORK_MS = 40;

  private final Queue<Long> endsMs = new ArrayDeque<>();
  private Turns<String> turns = shedding(Shedding.WHEN_IT_LASTS);
  private long nowMs;
  private int refused;
  private long longestWaitMs;

  @Test
  void a_holder_goes_before_all_who_came_earlier() {
    add("claim", false);
    add("enqueue", false);
    add("heartbeat", true);

    assertThat(turns.waiting()).isEqualTo(3);
    assertThat(turns.next().request()).isEqualTo("heartbeat");
    assertThat(turns.next().request()).isEqualTo("claim");
    assertThat(turns.next().request()).isEqualTo("enqueue");
    assertThat(turns.next()).isNull();
  }

  @Test
  void a_holder_has_room_where_the_others_have_none_until_its_own_queue_is_full() {
    come(WAITING_MAX);
    assertThat(turns.hasRoom(false, now())).isFalse();

    for (int i = 0; i < WAITING_MAX; i++) {
      assertThat(turns.hasRoom(true, now())).isTrue();
      add("heartbeat", true);
    }

    assertThat(turns.hasRoom(true, now())).isFalse();
  }

  @Test
  void workers_that_rest_begin_the_call_of_a_holder() {
    turns.acceptorGoesFirst(true);
    add("claim", false);
    assertThat(turns.letsBegin(now())).isFalse();

    add("heartbeat", true);

    assertThat(turns.letsBegin(now())).isTrue();
  }

  @Test
  void who_has_had_no_turn_when_its_call_is_over_is_taken_out() {
    Turns<String> soon = new Turns<>(WAITING_MAX, WORKERS, Duration.ofSeconds(2), Shedding.WHEN_IT_LASTS, 0);
    soon.add(new Turn<>("claim", false, 0), 0);
    soon.add(new Turn<>("heartbeat", true, 0), 0);
    soon.add(new Turn<>("later", false, 1), 1);
    long over = Duration.ofSeconds(2).toNanos();

    assertThat(soon.takeTheLate(over)).isEmpty();
    assertThat(soon.takeTheLate(over + 1)).containsExactly("heartbeat", "claim");
    assertThat(soon.waiting()).isOne();
  }

  @Test
  void in_an_overload_that_lasts_all_is_served_that_can_be_and_nobody_waits_for_half_a_second() {
    overload();

    pass(20_000, 3, 1);

    assertThat(refused).isBetween(39_800, 40_200);
    assertThat(longestWaitMs).isLessThan(500);
  }

  @Test
  void an_overload_lasts_while_bursts_bring_more_than_can_be_served_though_nobody_waits_while_they_are_worked_on() {
    overload();

    pass(20_000, 700, 500);

    assertThat(longestWaitMs).isLessThan(500);
  }

  @Test
  void after_an_overload_bursts_that_can_be_served_are_soon_refused_no_more() {
    overload();
    pass(1_000, 300, 500);
    assertThat(refused).isPositive();
    pass(4_000, 300, 500);
    refused = 0;

    pass(20_000, 300, 500);

    assertThat(refused).isZero();
  }

  @Test
  void with_early_shedding_nobody_waits_for_long_from_the_beginning_of_an_overload_and_all_is_served_that_can_be() {
    turns = shedding(Shedding.EARLY);
    turns.readersAreBehind(true, now());

    pass(5_000, 5, 1);

    assertThat(longestWaitMs).isLessThanOrEqualTo(600);
    assertThat(refused + turns.waiting()).isBetween(20_000, 20_100);
  }

  @ParameterizedTest
  @CsvSource({"WHEN_IT_LASTS, 3000, 0", "EARLY, 500, 0", "EARLY, 3000, 2360"})
  void early_shedding_costs_a_burst_what_cannot_begin_in_half_a_second(Shedding shedding, int burst, int refusedOfIt) {
    turns = shedding(shedding);

    pass(4_000, burst, 4_000);

    assertThat(refused).isEqualTo(refusedOfIt);
  }

  private static Turns<String> shedding(Shedding shedding) {
    return new Turns<>(WAITING_MAX, WORKERS, Duration.ofSeconds(10), shedding, 0);
  }

  /** Until it is known to last, and who waited from before is gone. */
  private void overload() {
    pass(8_000, 3, 1);
    assertThat(refused).isPositive();
    refused = 0;
    longestWaitMs = 0;
  }

  private void pass(int ms, int comeAtOnce, int everyMs) {
    for (int i = 0; i < ms; i++, nowMs++) {
      come(i % everyMs == 0 ? comeAtOnce : 0);
      work();
      refused += nowMs % Turns.LOOKS_EVERY_MS == 0 ? turns.takeTheLate(now()).size() : 0;
    }
  }

  private void come(int requests) {
    for (int i = 0; i < requests; i++) {
      if (turns.hasRoom(false, now())) {
        add("claim", false);
      } else {
        refused++;
      }
    }
  }

  private void work() {
    while (!endsMs.isEmpty() && endsMs.peek() <= nowMs) {
      endsMs.remove();
      turns.ends(now());
    }
    while (endsMs.size() < WORKERS && turns.waiting() > 0) {
      longestWaitMs = Math.max(longestWaitMs, Duration.ofNanos(now() - turns.next().cameNanos()).toMillis());
      endsMs.add(nowMs + WORK_MS);
    }
  }

  private void add(String request, boolean ofHolder) {
    turns.add(new Turn<>(request, ofHolder, now()), now());
  }

  private long now() {
    return MILLISECONDS.toNanos(nowMs);
  }
}
