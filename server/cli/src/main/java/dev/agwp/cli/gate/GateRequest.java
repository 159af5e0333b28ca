package dev.agwp.cli.gate;

import dev.agwp.checks.decision.CheckState;
import dev.agwp.checks.decision.GateEvaluation;
import dev.agwp.checks.file.ChecksFile;
import dev.agwp.checks.file.RequiredChecks;
import dev.agwp.checks.git.CommitContext;
import dev.agwp.checks.git.GitCommit;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a gate is asked to do.
 *
 * @param requireStatements whether checks without {@code run} need a matching statement too
 * @param reuseWithin the maximum age of a reused result; empty to run every check again
 * @param readTests whether the result needs the cases of the checks' JUnit files
 */
public record GateRequest(RequiredChecks.Gate gate, GitCommit commit, CommitContext context, boolean requireStatements, boolean rerunFailed,
    Optional<Duration> reuseWithin, boolean readTests, SupersedeOptions supersede) {
  ChecksFile file() {
    return gate.source().file();
  }

  /** Returns the finished checks that must run again, in dependency order. */
  List<CheckState> reruns(GateEvaluation evaluation, Map<String, String> outdatedPasses) {
    Map<String, CheckState> reruns = new LinkedHashMap<>();
    for (CheckState check : evaluation.checks()) {
      // Without a job for this commit, a producer stands for another result than before, or runs again.
      boolean getsNewArtifacts = check.check().files().receives().stream()
          .anyMatch(producer -> reruns.containsKey(producer) || (evaluation.problem(check).isPresent() && !evaluation.hasOwnJob(producer)));
      if (check.hasFinishedJob() && (reuseWithin.isEmpty() || check.neverRan() || getsNewArtifacts || outdatedPasses.containsKey(check.name())
          || (rerunFailed && !evaluation.isSatisfied(check)))) {
        reruns.put(check.name(), check);
      }
    }
    return List.copyOf(reruns.values());
  }
}
