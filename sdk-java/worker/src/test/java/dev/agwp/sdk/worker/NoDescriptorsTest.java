package dev.agwp.sdk.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.sdk.worker.process.ProcessTree;
import dev.agwp.testing.Command;
import dev.agwp.testing.Command.Finished;
import dev.agwp.testing.Thorough;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** A command while its worker may open no more files. */
@EnabledOnOs(OS.LINUX)
@Thorough
final class NoDescriptorsTest {
  private static final int BY_SIGTERM = 143;

  @Test
  void a_command_is_ended_once_there_are_descriptors_again() {
    List<String> line = new ArrayList<>(List.of(Command.installed("prlimit", "util-linux"), "--nofile=512"));
    line.addAll(Command.java("-cp", System.getProperty("java.class.path"), UsesThemUp.class.getName()));

    Finished ended = Command.run(Path.of("."), line);

    assertThat(ended.status()).as(ended.output()).isEqualTo(BY_SIGTERM);
  }

  /** Ends as its command did. */
  static final class UsesThemUp {
    private static final List<FileInputStream> OPEN = new ArrayList<>();

    public static void main(String[] none) throws IOException, InterruptedException {
      // Classes in a folder cannot be loaded later, as those in the jar of ag-worker can.
      sleeping().close();
      ProcessTree tree = sleeping();
      Thread closes = new Thread(tree::close);
      try {
        while (true) {
          OPEN.add(new FileInputStream("/dev/null"));
        }
      } catch (IOException usedUp) {
        closes.start();
      }
      while (closes.isAlive() && closes.getState() != Thread.State.TIMED_WAITING) {
        Thread.onSpinWait();
      }
      for (FileInputStream file : OPEN) {
        file.close();
      }
      System.exit(tree.waitFor());
    }

    private static ProcessTree sleeping() throws IOException {
      return ProcessTree.start(List.of("sleep", "30"), builder -> {});
    }
  }
}
