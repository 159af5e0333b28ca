package dev.agwp.cli.gate;

import dev.agwp.checks.decision.CheckState;
import dev.agwp.checks.decision.GateEvaluation;
import dev.agwp.checks.file.ChecksFile;
import dev.agwp.checks.file.RequiredChecks;
import dev.agwp.checks.git.CommitContext;
import dev.agwp.checks.git.GitCommit;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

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

  boolean isPartial() {
    return gate.selection().isPresent();
  }

  /** Returns the label of a run's jobs. Those of a partial run belong to no gate, so they can neither complete nor cancel one. */
  String label(String runId) {
    return (isPartial() ? "partial=" : "gate=") + runId;
  }

  /** Returns the finished checks that must run again and why, in dependency order. */
  Map<CheckState, String> reruns(GateEvaluation evaluation, Map<String, String> outdatedPasses) {
    Map<CheckState, String> reruns = new LinkedHashMap<>();
    Set<String> names = new HashSet<>();
    for (CheckState check : evaluation.checks().stream().filter(CheckState::hasFinishedJob).toList()) {
      // Without a job for this commit, a producer stands for another result than before, or runs again.
      Optional<String> newProducer = check.check().files().receives().stream()
          .filter(producer -> names.contains(producer) || (evaluation.problem(check).isPresent() && !evaluation.hasOwnJob(producer))).findFirst();
      Optional.ofNullable(outdatedPasses.get(check.name()))
          .or(() -> Optional.of("--no-reuse is set").filter(reason -> reuseWithin.isEmpty()))
          .or(() -> Optional.of("no worker could start it before").filter(reason -> check.neverRan()))
          .or(() -> newProducer.map(producer -> "it receives new artifacts from " + producer))
          .or(() -> Optional.of(evaluation.problem(check).map(problem -> "its last run passed, but " + problem)
              .orElse("a rerun was requested; the last status was " + check.status().label()))
              .filter(reason -> rerunFailed && !evaluation.isSatisfied(check)))
          .ifPresent(reason -> {
            reruns.put(check, reason);
            names.add(check.name());
          });
    }
    return reruns;
  }
}
