package dev.agwp.sdk.worker.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class ProgressTest {
  private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();

  @Test
  void a_quick_step_is_silent() throws InterruptedException {
    assertThat(new Progress(lines::add, Duration.ofHours(1), Duration.ofHours(1)).during("Copying", () -> 7)).isEqualTo(7);
    assertThat(lines).isEmpty();
  }

  @Test
  void a_slow_step_is_reported_until_it_ends_even_by_failing() {
    Progress progress = new Progress(lines::add, Duration.ZERO, Duration.ofMillis(1));

    assertThatIOException().isThrownBy(() -> progress.during("Copying", () -> {
      throw new IOException(lines.take() + ", " + lines.take());
    })).withMessageMatching("Copying: \\d+ s so far, Copying: \\d+ s so far");
    assertThat(lines).last().asString().matches("Copying: ended after \\d+ s");
  }
}
