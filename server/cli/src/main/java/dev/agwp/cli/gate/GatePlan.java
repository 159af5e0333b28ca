package dev.agwp.cli.gate;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.checks.decision.CheckState;
import dev.agwp.checks.decision.CheckStatus;
import dev.agwp.checks.decision.GateEvaluation;
import dev.agwp.checks.file.Check;
import dev.agwp.checks.file.RequiredChecks;
import dev.agwp.checks.file.Selection;
import dev.agwp.checks.git.GitCommit;
import dev.agwp.cli.client.Json;
import dev.agwp.cli.output.Table;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.Help.Ansi;

/** What {@code agwp gate} would do with each check, and why. Making a plan changes nothing on the server. */
record GatePlan(List<Step> steps) {
  /**
   * One check.
   *
   * @param action {@code run}, {@code reuse}, {@code join}, {@code keep}, {@code skip}, or {@code unknown} until a dependency has run
   */
  record Step(String name, String action, String reason) {}

  static GatePlan of(GateBackend backend, RequiredChecks required, Function<RequiredChecks.Gate, GateRequest> requests) {
    RequestSizes.validate(required);
    List<Step> steps = new ArrayList<>();
    for (RequiredChecks.Gate gate : required.toRun()) {
      backend.server().readOnly(() -> steps(backend, requests.apply(gate)))
          .forEach(step -> steps.add(new Step(gate.qualify(step.name()), step.action(), step.reason())));
    }
    RequiredChecks.Gate own = required.gates().get(required.gates().size() - 1);
    required.notRun().forEach((check, reason) -> steps.add(new Step(own.qualify(check.name()), "skip", reason)));
    own.selection().ifPresent(selection -> selection.omitted().forEach(check -> steps.add(new Step(check.name(), "skip", Selection.OMITTED))));
    return new GatePlan(steps);
  }

  private static List<Step> steps(GateBackend backend, GateRequest request) {
    GateJobs jobs = new GateJobs(backend, request);
    jobs.refresh();
    // Unlike a gate, a plan does not wait for dependencies that pass no artifacts on.
    GateEvaluation evaluation = jobs.lookUpResults(() -> jobs.evaluation().checks().stream().filter(check -> !check.hasJob()).map(CheckState::check)
        .filter(check -> unknownArtifacts(check, jobs).isEmpty()).toList());
    Map<String, String> reruns = request.reruns(evaluation, jobs.reuse().outdatedPasses(evaluation)).entrySet().stream()
        .collect(Collectors.toMap(rerun -> rerun.getKey().name(), Map.Entry::getValue));
    request.reuseWithin().ifPresent(maxAge -> new ReuseDiagnosis(backend.server(), jobs, maxAge)
        .explain(request.gate().checks().stream().flatMap(check -> jobs.reuse().notFound(check).stream()).toList()).forEach(jobs.reuse()::exclude));
    return evaluation.checks().stream().map(check -> step(check, jobs, reruns)).toList();
  }

  private static List<String> unknownArtifacts(Check check, GateJobs jobs) {
    return check.files().receives().stream().filter(name -> jobs.evaluation().statement(name).isEmpty()).toList();
  }

  private static Step step(CheckState check, GateJobs jobs, Map<String, String> reruns) {
    String name = check.name();
    Optional<GitCommit> origin = jobs.evaluation().reusedFrom(check);
    if (reruns.containsKey(name)) {
      return new Step(name, "run", reruns.get(name));
    }
    if (origin.isPresent()) {
      return new Step(name, "reuse", "passed with the same inputs for " + origin.get().abbreviated());
    }
    if (check.status() == CheckStatus.SKIPPED && Collections.disjoint(check.blockers(), reruns.keySet())) {
      return new Step(name, "skip", check.details());
    }
    if (check.hasJob() && check.status() != CheckStatus.SKIPPED) {
      return new Step(name, check.status().isFinal() ? "keep" : "join", "the status for this commit is " + check.status().label());
    }
    return jobs.reuse().obstacle(check.check()).or(() -> Optional.of("the check was skipped before").filter(reason -> check.hasJob()))
        .map(reason -> new Step(name, "run", reason))
        .orElseGet(() -> new Step(name, "unknown", "depends on the artifacts of " + String.join(", ", unknownArtifacts(check.check(), jobs))));
  }

  String text(Ansi ansi) {
    Table table = new Table("CHECK", "ACTION", "REASON").wrapLastColumn();
    steps.forEach(step -> table.row(step.name(), step.action(), step.reason()));
    return table.text(ansi);
  }

  JsonNode json(GitCommit commit) {
    return Json.MAPPER.createObjectNode().put("commit", commit.id()).set("checks", Json.MAPPER.valueToTree(steps));
  }
}
