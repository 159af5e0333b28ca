package dev.agwp.server.http.entrance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class RestTest {
  private static final int WORKERS = 48;

  private final Rest rest = new Rest(WORKERS, 0);

  @Test
  void all_workers_rest_for_as_long_as_the_acceptor_goes_first() {
    rest.acceptorGoesFirst(true);
    assertThat(goOnAt(60_000)).isZero();

    rest.acceptorGoesFirst(false);
    assertThat(goOnAt(60_000)).isEqualTo(WORKERS);
  }

  @Test
  void all_workers_but_four_wait_for_readers_that_have_been_behind_for_two_seconds_without_a_break() {
    rest.readersAreBehind(true, at(0));
    rest.readersAreBehind(false, at(1_500));
    rest.readersAreBehind(true, at(1_600));
    rest.readersAreBehind(true, at(3_000));
    assertThat(goOnAt(3_500)).isEqualTo(WORKERS);
    assertThat(goOnAt(3_700)).isEqualTo(4);
    assertThat(goOnAt(60_000)).isEqualTo(4);

    rest.readersAreBehind(false, at(60_000));
    assertThat(goOnAt(60_000)).isEqualTo(WORKERS);
  }

  @Test
  void while_calls_are_refused_they_wait_for_them_at_once() {
    rest.oneIsRefused(at(100));
    assertThat(goOnAt(100)).isEqualTo(WORKERS);

    rest.readersAreBehind(true, at(200));
    assertThat(goOnAt(200)).isEqualTo(4);
    assertThat(goOnAt(1_200)).isEqualTo(WORKERS);
  }

  /** How many workers are at work together when each has a call to begin. They end it then. */
  private int goOnAt(long ms) {
    int begun = 0;
    for (; begun < 2 * WORKERS && rest.letsBegin(at(ms)); begun++) {
      rest.oneBegins();
    }
    IntStream.range(0, begun).forEach(each -> rest.oneEnds());
    return begun;
  }

  private static long at(long ms) {
    return TimeUnit.MILLISECONDS.toNanos(ms);
  }
}
