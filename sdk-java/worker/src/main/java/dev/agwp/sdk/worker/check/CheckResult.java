package dev.agwp.sdk.worker.check;

import dev.agwp.checks.run.TestSummary;
import dev.agwp.sdk.nullness.NullMarked;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The last try of a check.
 *
 * @param exitStatus that of the script, or 124 after a timeout
 * @param tries how often the script ran
 * @param problem why the check failed although its script passed
 * @param lostServices the services that stopped while a failed script ran
 * @param statementFields {@code execution}, and the other fields that only the statement of a {@code run} check has
 * @param warnings why the result may be meaningless
 */
@NullMarked
public record CheckResult(int exitStatus, boolean timedOut, int tries, Optional<String> problem, Optional<TestSummary> tests,
    List<String> lostServices, Map<String, Object> statementFields, List<String> warnings) {
  /** The status that timeout(1) uses. */
  static final int TIMEOUT_STATUS = 124;

  public boolean passed() {
    return exitStatus == 0 && problem.isEmpty();
  }
}
