package dev.agwp.cli.gate.report;

import dev.agwp.checks.decision.CheckState;
import dev.agwp.checks.decision.GateEvaluation;
import dev.agwp.checks.file.Selection;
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
 * @param selection present for a partial run
 */
public record GateResult(GateEvaluation evaluation, String runLabel, String dashboardUrl, String logCommand, Map<String, String> logTails,
    Map<String, byte[]> attestations, Map<String, List<TestCase>> tests, Optional<String> error, Optional<Selection> selection) {
  /** Returns this result for a command that failed after the checks had ended. */
  public GateResult withError(String message) {
    return new GateResult(evaluation, runLabel, dashboardUrl, logCommand, logTails, attestations, tests, error.or(() -> Optional.of(message)),
        selection);
  }

  public GitCommit commit() {
    return evaluation.commit();
  }

  public List<CheckState> checks() {
    return evaluation.checks();
  }

  /** Returns the decision about the checks that ran, which in a partial run is not one about the commit. */
  public GateEvaluation.Decision decision() {
    return evaluation.decision(error);
  }

  public String summary() {
    if (selection.isEmpty()) {
      return evaluation.summary(error);
    }
    String commit = " for commit " + commit().abbreviated();
    return evaluation.summary(switch (decision()) {
      case PASSED -> "Partial run" + commit + ": " + evaluation.passes() + ".";
      case FAILED -> "Partial run failed" + commit + ".";
      case UNDECIDED -> "Partial run incomplete" + commit + ".";
    }, error) + " " + scope(selection.get());
  }

  /** Returns the warning that ends the reports of a partial run. */
  static String scope(Selection selection) {
    int omitted = selection.omitted().size();
    return (omitted == 0 ? "" : omitted + (omitted == 1 ? " check was" : " checks were") + " not selected. ")
        + "Only a gate without --only decides the commit.";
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
