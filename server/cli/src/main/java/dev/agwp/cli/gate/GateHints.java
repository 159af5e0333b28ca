package dev.agwp.cli.gate;

import dev.agwp.checks.decision.CheckState;
import dev.agwp.checks.decision.CheckStatus;
import dev.agwp.checks.git.Git;
import dev.agwp.checks.git.GitCommit;
import dev.agwp.checks.run.SetupFailure;
import dev.agwp.checks.verify.CheckStatement;
import dev.agwp.cli.gate.report.GateResult;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** What a person should know or do after a gate. */
final class GateHints {
  private GateHints() {}

  /** @param savesStatements whether the statements are kept for {@code agwp verify} */
  static List<String> of(GateResult result, boolean savesStatements) {
    Set<String> hints = new LinkedHashSet<>();
    for (CheckState check : result.checks()) {
      result.evaluation().statement(check.name()).ifPresent(statement -> warnings(check, statement, savesStatements, hints));
      if (check.neverRan() && check.details().startsWith(SetupFailure.COMMIT_NOT_FOUND.reason())) {
        hints.add(missingCommitAdvice(result.commit()));
      }
    }
    return List.copyOf(hints);
  }

  /** Returns whether {@code --rerun-failed} would run a check that a plain second gate would not. */
  static boolean canRerun(GateResult result) {
    return result.checks().stream()
        .anyMatch(
            check -> check.hasFinishedJob() && !result.evaluation().isSatisfied(check) && check.status() != CheckStatus.SKIPPED && !check.neverRan());
  }

  private static void warnings(CheckState check, CheckStatement statement, boolean savesStatements, Set<String> hints) {
    statement.warnings(check.check()).forEach(warning -> hints.add("Warning: " + check.name() + ": " + warning));
    if (savesStatements && !statement.isSigned()) {
      hints.add("Warning: agwp verify will reject the unsigned statement of " + check.name() + ". Start the worker with --key, then run: "
          + "agwp jobs rerun " + check.jobId());
    }
    if (savesStatements && !(check.check().isRun() && statement.isSandboxed())) {
      hints.add("Checks ran without a sandbox, so agwp verify needs --allow-unsandboxed-check for each, or --allow-unsandboxed.");
    }
    if (check.check().hasInputs() && !check.job().has("attestation_key_id")) {
      hints.add("Results are reused only if a registered key has signed them; see agwp-server key add.");
    }
  }

  /** The worker cannot know why its repository lacks a commit, but the gate's clone knows whether the commit was pushed. */
  private static String missingCommitAdvice(GitCommit commit) {
    String otherRepository = "a worker of another repository polls the queue: give each repository its own queue, with defaults: {queue: NAME}.";
    boolean pushed = !Git.run("for-each-ref", "--count=1", "--contains", commit.id(), "refs/remotes").text().isEmpty();
    return pushed ? "The commit is pushed, but the worker's repository does not have it. Unless that is an outdated mirror, " + otherRepository
        : "The worker cannot find commit " + commit.abbreviated() + ": push it first, then run the gate again. If it is pushed, " + otherRepository;
  }
}
