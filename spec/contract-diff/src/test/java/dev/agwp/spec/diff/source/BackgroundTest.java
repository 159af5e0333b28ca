package dev.agwp.spec.diff.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.testing.Command;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Work on another core ends as it would on this one. */
final class BackgroundTest {
  @Test
  void who_waits_for_work_is_told_its_failure_though_no_memory_is_left(@TempDir Path folder) throws IOException {
    Command.Finished run = Command.run(folder, Command.java("-Xmx16m", "-cp", System.getProperty("java.class.path"), FullHeap.class.getName()));

    assertThat(run.output()).startsWith("Exception in thread \"main\" java.lang.OutOfMemoryError").containsOnlyOnce("OutOfMemoryError");
  }

  /** The memory is not free once the work has failed, as when the other document has it. */
  static final class FullHeap {
    private static Object[] held;

    private FullHeap() {}

    public static void main(String[] args) {
      Thread main = Thread.currentThread();
      try {
        Background.start(() -> {
          while (true) {
            if (main.getState() == Thread.State.WAITING) {
              held = new Object[] {held};
            }
          }
        }).get();
      } finally {
        held = null;
      }
    }
  }
}
