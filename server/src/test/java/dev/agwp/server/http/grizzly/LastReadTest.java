package dev.agwp.server.http.grizzly;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.request.MemoryBudget;
import dev.agwp.server.request.MemoryBudget.Use;
import org.junit.jupiter.api.Test;

final class LastReadTest {
  private static final int LARGE = 64 * 1024;

  private final MemoryBudget all = new MemoryBudget(LARGE);
  private final LastRead read = new LastRead(all);

  @Test
  void it_counts_until_its_connection_is_seen_idle_twice_in_a_row() {
    read.isLookedAt(true);
    read.was(LARGE);

    read.isLookedAt(true);
    read.isLookedAt(false);
    read.isLookedAt(true);
    assertThat(all.used(Use.INCOMING)).isEqualTo(LARGE);

    read.isLookedAt(true);
    assertThat(all.used(Use.INCOMING)).isEqualTo(0);
  }
}
