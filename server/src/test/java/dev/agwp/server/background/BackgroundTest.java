package dev.agwp.server.background;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.testing.LogLines;
import dev.agwp.server.waiting.RepeatedWork;
import dev.agwp.testing.Extended;
import dev.agwp.testing.WallClock;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** What a server does by itself goes on after a failure that nobody foresaw. */
final class BackgroundTest {
  private final AtomicInteger runs = new AtomicInteger();

  @Test
  void a_task_that_fails_again_and_again_is_run_on_and_told_once_with_its_cause() {
    ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor(Background.threads("failing-task"));
    try (LogLines log = LogLines.of(Background.class)) {
      Background.every(1, clock, () -> {
        throw new OutOfMemoryError("run " + runs.incrementAndGet());
      });

      await().until(() -> runs.get() > 5);
      assertThat(log.lines()).filteredOn(line -> line.getFormattedMessage().startsWith("failing-task failed"))
          .extracting(line -> line.getThrowableProxy().getMessage()).containsExactly("run 1");
    } finally {
      clock.shutdownNow();
    }
  }

  @Test
  @Extended
  void a_loop_that_fails_begins_anew_after_a_pause_and_one_that_returns_does_not() throws InterruptedException {
    Thread thread = Background.loop("failing-loop", () -> {
      if (runs.incrementAndGet() == 1) {
        throw new IllegalStateException();
      }
    });
    long began = System.nanoTime();

    thread.start();
    thread.join(ofSeconds(30).toMillis());

    assertThat(thread.isAlive()).isFalse();
    assertThat(runs).hasValue(2);
    WallClock.check(() -> assertThat(System.nanoTime() - began).isGreaterThanOrEqualTo(ofSeconds(1).toNanos()));
  }

  @Test
  void repeated_work_that_fails_the_last_time_is_not_done_again() {
    RepeatedWork work = new RepeatedWork("failing-work", Long.MAX_VALUE) {
      @Override
      protected void runOnce(boolean last) {
        throw new IllegalStateException("run " + runs.incrementAndGet());
      }
    };
    work.start();

    work.close();

    assertThat(runs).hasValue(1);
  }
}
