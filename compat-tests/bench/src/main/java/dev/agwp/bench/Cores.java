package dev.agwp.bench;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** Keeps a load and what it is set upon apart, as on two machines: else neither has the processor that it needs when both need most. */
final class Cores {
  private Cores() {}

  /**
   * Gives this process the first core, and these with their children all others.
   *
   * @return false where that cannot be done, as without {@code taskset}
   */
  static boolean divide(List<ProcessHandle> measured) throws InterruptedException {
    String others = "1-" + (Runtime.getRuntime().availableProcessors() - 1);
    boolean done = true;
    for (ProcessHandle process : measured.stream().flatMap(each -> Stream.concat(Stream.of(each), each.descendants())).toList()) {
      done &= keepOn(others, process) || !process.isAlive();
    }
    return done && keepOn("0", ProcessHandle.current());
  }

  private static boolean keepOn(String cores, ProcessHandle process) throws InterruptedException {
    try {
      return new ProcessBuilder("taskset", "--all-tasks", "--cpu-list", "--pid", cores, String.valueOf(process.pid()))
          .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start().waitFor() == 0;
    } catch (IOException notThere) {
      return false;
    }
  }
}
