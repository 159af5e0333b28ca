package dev.agwp.cli.gate.report;

import dev.agwp.checks.decision.CheckState;
import dev.agwp.checks.decision.GateEvaluation;
import dev.agwp.checks.git.GitCommit;
import dev.agwp.checks.run.TestCase;
import dev.agwp.spec.text.DisplayText;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The end of {@code agwp gate}, from which every report is written. The maps are keyed by the name of the check.
 *
 * @param runLabel the label that all jobs of the run have
 * @param logCommand the command that prints the log of the job whose ID follows it
 * @param logTails the last lines of each check that ran and did not pass, without escape sequences
 * @param attestations those of the passed and failed checks that need a statement
 * @param tests the cases of the checks' JUnit files, if a report needs them
 * @param error what ended the gate early, such as a timeout
 */
public record GateResult(GateEvaluation evaluation, String runLabel, String dashboardUrl, String logCommand, Map<String, String> logTails,
    Map<String, byte[]> attestations, Map<String, List<TestCase>> tests, Optional<String> error) {
  /** Returns this result for a command that failed after the checks had ended. */
  public GateResult withError(String message) {
    return new GateResult(evaluation, runLabel, dashboardUrl, logCommand, logTails, attestations, tests, error.or(() -> Optional.of(message)));
  }

  public GitCommit commit() {
    return evaluation.commit();
  }

  public List<CheckState> checks() {
    return evaluation.checks();
  }

  public GateEvaluation.Decision decision() {
    return evaluation.decision(error);
  }

  public String summary() {
    return evaluation.summary(error);
  }

  /** Returns a printable line for each earlier failure, with the command that shows its log. */
  List<String> earlierFailureLines(CheckState check) {
    return evaluation.earlierFailures(check).stream().map(failure -> String.format(Locale.ROOT, "%.200s (%s %s --attempt %d)",
        DisplayText.printable(failure.reason()), logCommand, failure.jobId(), failure.attempt())).toList();
  }

  /** Returns the printable lines that name each failed test and its message. */
  List<String> failedTestLines(CheckState check) {
    return check.tests().stream().flatMap(tests -> tests.failureLines().stream()).map(DisplayText::printable).toList();
  }
}
