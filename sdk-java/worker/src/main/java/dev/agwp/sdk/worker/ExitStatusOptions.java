package dev.agwp.sdk.worker;

import dev.agwp.sdk.nullness.NullMarked;
import java.util.HashSet;
import java.util.Set;
import picocli.CommandLine.Option;

/** Decides which exit statuses of a command are retried. Any other non-zero status means failed, so a flaky check cannot pass by retry. */
@NullMarked
final class ExitStatusOptions {
  private static final int STATUS_MAX = 255;
  /** EX_TEMPFAIL of sysexits.h, and the statuses after SIGHUP, SIGINT, SIGKILL and SIGTERM, which come from outside the command. */
  private static final Set<Integer> RETRIED_BY_DEFAULT = Set.of(75, 129, 130, 137, 143);

  @Option(names = "--retry-exit-codes", paramLabel = "STATUS", split = ",",
      description = "Exit statuses of COMMAND to retry, each 1..255, in addition to 75, 129, 130, 137 and 143.")
  private Set<Integer> retried = new HashSet<>();

  @Option(names = "--failed-exit-codes", paramLabel = "STATUS", split = ",",
      description = "Exit statuses of COMMAND that mean failed even if they are retried by default, each 1..255. For example, 137 fails a command "
          + "that runs out of memory.")
  private Set<Integer> failed = new HashSet<>();

  /** Throws {@link IllegalArgumentException} if a status is out of range or in both options. */
  void validate() {
    requireRange("--retry-exit-codes", retried);
    requireRange("--failed-exit-codes", failed);
    for (int status : retried) {
      if (failed.contains(status)) {
        throw new IllegalArgumentException(status + " is in both --retry-exit-codes and --failed-exit-codes; remove it from one");
      }
    }
  }

  private static void requireRange(String option, Set<Integer> statuses) {
    for (int status : statuses) {
      if (status < 1 || status > STATUS_MAX) {
        throw new IllegalArgumentException(option + " must be 1.." + STATUS_MAX + ", got " + status);
      }
    }
  }

  boolean isSpecified() {
    return !retried.isEmpty() || !failed.isEmpty();
  }

  boolean isRetried(int status) {
    return retried.contains(status) || (RETRIED_BY_DEFAULT.contains(status) && !failed.contains(status));
  }
}
