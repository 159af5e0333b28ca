package dev.agwp.checks.file;

import dev.agwp.checks.git.GitCommit;
import dev.agwp.checks.run.RunSpec;
import dev.agwp.spec.text.InvalidInputException;
import java.nio.file.Path;

/** The requirements for a checks file that the commit's author can still fix. A base's file is exempt, because its fix could otherwise never land. */
public final class OwnChecks {
  private OwnChecks() {}

  /**
   * Validates a commit's own checks file, or a file on disk that stands in for it.
   *
   * @throws InvalidInputException with the line and the remedy, if the checks cannot decide about the commit
   */
  public static void validate(ChecksFile file, GitCommit commit) {
    new CommitInputs(commit).validate(file);
    file.checks().stream().filter(Check::isRun).forEach(check -> rejectIgnoredFailures(file, check));
    new CheckoutCoverage(file, commit, Path.of(".")).validate();
  }

  private static void rejectIgnoredFailures(ChecksFile file, Check check) {
    RunSpec spec = RunSpec.of(check.payload());
    rejectIgnoredFailures(spec.script(), file.location(check, "run"), "the script of check " + check.name());
    for (RunSpec.Service service : spec.services()) {
      String owner = " of service " + service.name() + " of check " + check.name();
      rejectIgnoredFailures(service.run(), file.location(check, "services"), "run" + owner);
      rejectIgnoredFailures(service.ready(), file.location(check, "services"), "ready" + owner);
    }
  }

  private static void rejectIgnoredFailures(String script, String location, String label) {
    IgnoredFailures.in(script).stream().findFirst().ifPresent(command -> {
      throw new InvalidInputException(location + ": bash would ignore a failure in line " + command.line() + " of " + label
          + ". Use if for a condition, and otherwise write: " + command.text() + " || exit 1");
    });
  }
}
