package dev.agwp.spec.git;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class GitProcessTest {
  @Test
  void a_stalled_command_is_stopped_after_the_timeout() throws IOException, InterruptedException {
    Process git = GitProcess.command("-c", "alias.stall=!sleep 300", "stall").start();

    GitResult result = GitProcess.await(git, new byte[0], Duration.ofMillis(300), Duration.ZERO, () -> {});

    assertThat(result.succeeded()).isFalse();
    assertThat(result.errors()).startsWith("git timed out after");
    assertThat(git.waitFor()).isNotZero();
  }

  @Test
  void streams_may_be_larger_than_their_pipes() throws IOException {
    Process git = GitProcess.command("-c", "alias.copy=!head -c 200000 /dev/zero | tr '\\0' e >&2; cat", "copy").start();

    GitResult result = GitProcess.await(git, new byte[300_000]);

    assertThat(result.output()).hasSize(300_000);
    assertThat(result.errors()).hasSize(200_000);
  }
}
