package dev.agwp.cli.gate.report;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.checks.decision.CheckState;
import dev.agwp.checks.decision.CheckStatus;
import dev.agwp.checks.decision.GateEvaluation;
import dev.agwp.checks.file.Check;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The parts of the object that {@code --json} prints. */
final class JsonReport {
  private JsonReport() {}

  static ObjectNode decision(GateResult result) {
    boolean isPartialPass = result.selection().isPresent() && result.decision() == GateEvaluation.Decision.PASSED;
    ObjectNode report = JsonNodeFactory.instance.objectNode().put("decision", isPartialPass ? "partial" : result.decision().label())
        .put("commit", result.commit().id()).put("label", result.runLabel()).put("dashboard_url", result.dashboardUrl())
        .put("summary", result.summary());
    result.selection().ifPresent(selection -> {
      selection.names().forEach(report.putArray("only")::add);
      selection.omitted().stream().map(Check::name).forEach(report.putArray("not_selected")::add);
    });
    return report;
  }

  static List<ObjectNode> checks(GateResult result) {
    List<ObjectNode> checks = new ArrayList<>();
    for (CheckState state : result.checks()) {
      ObjectNode check =
          JsonNodeFactory.instance.objectNode().put("name", state.name()).put("queue", state.check().queue()).put("status", state.status().label());
      if (state.hasJob()) {
        check.put("job_id", state.jobId()).put("attempts", state.job().path("attempts").asLong());
      }
      state.duration().ifPresent(duration -> check.put("duration_seconds", BigDecimal.valueOf(duration.toMillis(), 3)));
      if (state.status() == CheckStatus.SKIPPED) {
        state.blockers().forEach(check.putArray("skipped_because")::add);
      }
      Optional.of(result.evaluation().details(state)).filter(details -> !details.isEmpty()).ifPresent(details -> check.put("details", details));
      result.evaluation().earlierFailures(state)
          .forEach(failure -> check.withArrayProperty("earlier_failures").addObject().put("job_id", failure.jobId())
              .put("attempt", failure.attempt()).put("reason", failure.reason()));
      result.evaluation().reusedFrom(state).ifPresent(commit -> check.put("reused_from", commit.id()));
      state.tests().ifPresent(tests -> check.set("tests", state.job().at("/result/tests")));
      if (state.check().optional()) {
        check.put("optional", true);
      }
      if (result.evaluation().isFlaky(state)) {
        check.put("flaky", true);
      }
      Optional.ofNullable(result.logTails().get(state.name())).ifPresent(log -> check.put("log_tail", log));
      checks.add(check);
    }
    return checks;
  }
}
