package dev.agwp.server.attestation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Statements are read side by side as far as the heap has room for them. */
@Isolated("There is one room in a process, and this takes all of it")
final class ReadingRoomTest {
  private static final int SMALL = 8 * 1024;
  private static final Duration SOON = Duration.ofSeconds(10);

  @Test
  void while_the_largest_is_read_a_large_one_waits_and_a_small_one_does_not() {
    FutureTask<String> small = new FutureTask<>(() -> ReadingRoom.read(SMALL, () -> "small"));
    FutureTask<String> large = new FutureTask<>(() -> ReadingRoom.read(SMALL + 1, () -> "large"));

    boolean largeWasRead = ReadingRoom.read(Integer.MAX_VALUE, () -> {
      Thread waits = new Thread(large);
      waits.start();
      await().until(() -> large.isDone() || waits.getState() == Thread.State.WAITING);
      new Thread(small).start();
      assertThat(small).succeedsWithin(SOON).isEqualTo("small");
      return large.isDone();
    });

    assertThat(largeWasRead).isFalse();
    assertThat(large).succeedsWithin(SOON).isEqualTo("large");
  }
}
