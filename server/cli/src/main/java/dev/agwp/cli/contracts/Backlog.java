package dev.agwp.cli.contracts;

import dev.agwp.sdk.model.ContractCheck;
import dev.agwp.sdk.model.ContractViolation;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What is known about how a queue's unfinished jobs and schedules fit a new contract.
 *
 * @param needsForce whether one of them does not fit, or the check timed out
 * @param lines the description for the user
 * @param check the server's counts, if the command requested them
 */
record Backlog(boolean needsForce, List<String> lines, Optional<ContractCheck> check) {
  static final Backlog FITS = new Backlog(false, List.of("All unfinished jobs and schedules fit."), Optional.empty());
  static final Backlog NOT_NEEDED = new Backlog(false, List.of(), Optional.empty());

  static Backlog notChecked(String cause) {
    return new Backlog(false, List.of("Unfinished jobs and schedules were not checked, because " + cause + "."), Optional.empty());
  }

  static Backlog ofRejection(String detail) {
    return new Backlog(true, List.of("The server rejected the contract: " + detail + ". With the read scope, this report has more detail."),
        Optional.empty());
  }

  /** @param acceptsOldPayloads whether the new contract accepts every payload that the stored contract accepts */
  static Backlog of(ContractCheck check, boolean acceptsOldPayloads) {
    List<ContractViolation> violations = Objects.requireNonNullElse(check.getViolations(), List.of());
    List<String> lines = new ArrayList<>();
    lines.add("Unfinished jobs that do not fit: " + check.getInvalidJobs() + " of " + check.getCheckedJobs() + ". Schedules that do not fit: "
        + check.getInvalidSchedules() + " of " + check.getCheckedSchedules() + ".");
    violations.forEach(violation -> lines.add("  " + describe(violation)));
    int invalid = check.getInvalidJobs() + check.getInvalidSchedules();
    if (invalid > violations.size()) {
      lines.add("  and " + (invalid - violations.size()) + " more");
    }
    boolean restFits = check.getComplete() || acceptsOldPayloads;
    if (!check.getComplete()) {
      lines.add("The check timed out after the oldest " + check.getCheckedJobs() + " jobs"
          + (restFits && invalid == 0 ? ". Newer jobs fit too, because the change rejects no payload that was valid." : "; newer jobs may not fit."));
    }
    return new Backlog(invalid > 0 || !restFits, lines, Optional.of(check));
  }

  private static String describe(ContractViolation violation) {
    return (violation.getJobId() == null ? "schedule " + violation.getSchedule() : "job " + violation.getJobId())
        + violation.getErrors().stream().map(error -> error.getField() + " " + error.getMessage()).collect(Collectors.joining("; ", " (", ")"));
  }
}
