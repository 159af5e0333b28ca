package dev.agwp.sdk.worker.process;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.agwp.sdk.nullness.NullMarked;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * The program of the {@link Watchdog}. Each line of standard input lists all running trees, as MARK or MARK:PID. When the input ends, the program
 * kills the trees of the last complete line.
 */
@NullMarked
final class OrphanKiller {
  /** Distinguishes a complete line from one that the supervisor's death has truncated. */
  static final String END_OF_LIST = " .";
  /** Independent of --kill-grace, because nothing renews the claim or the lease in the meantime. */
  private static final Duration KILL_GRACE = Duration.ofMillis(ProcessTree.TERM_MS);
  private static final Pattern TREE = Pattern.compile("([0-9a-f-]{36})(?::(\\d+))?");

  private OrphanKiller() {}

  public static void main(String[] args) {
    String trees = new BufferedReader(new InputStreamReader(System.in, US_ASCII)).lines().filter(line -> line.endsWith(END_OF_LIST))
        .reduce("", (earlier, later) -> later);
    TREE.matcher(trees).results().forEach(tree -> {
      OptionalLong pid = tree.group(2) == null ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(tree.group(2)));
      TreeKiller killer = new TreeKiller(tree.group(1), pid);
      new Thread(() -> killer.kill(KILL_GRACE)).start();
    });
  }
}
