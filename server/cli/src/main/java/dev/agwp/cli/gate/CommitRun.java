package dev.agwp.cli.gate;

import dev.agwp.checks.decision.GateEvaluation;
import dev.agwp.checks.file.Check;
import dev.agwp.checks.file.RequiredChecks;
import dev.agwp.cli.gate.report.CommitResult;
import dev.agwp.cli.gate.report.GateDisplay;
import dev.agwp.cli.gate.report.GateResult;
import dev.agwp.spec.text.InvalidInputException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Runs the gates of a commit in order until one does not pass, so that the commit's newest gate on the server has the decision. */
public final class CommitRun {
  private final RequiredChecks required;
  private final Function<List<Check>, GateDisplay> displays;
  private GateDisplay display;

  /** Throws {@link InvalidInputException} if the server would reject one of the gates for its size. */
  public CommitRun(RequiredChecks required, Function<List<Check>, GateDisplay> displays) {
    RequestSizes.validate(required);
    this.required = required;
    this.displays = displays;
    this.display = displays.apply(List.of());
  }

  /** Shows each gate except for the end of the last one, which {@link #finish} shows after the caller has stored the statements. */
  public CommitResult run(GateBackend backend, Function<RequiredChecks.Gate, GateRequest> requests, StopRequest stop) {
    List<GateResult> results = new ArrayList<>();
    for (RequiredChecks.Gate gate : required.toRun()) {
      if (!results.isEmpty()) {
        CommitResult earlier = new CommitResult(required, results);
        if (earlier.last().decision() != GateEvaluation.Decision.PASSED) {
          return earlier;
        }
        // A gate passes despite a timeout if only optional checks were left.
        if (stop.reason().isPresent()) {
          return earlier.withError(stop.reason().get());
        }
        display.finish(earlier.last());
        display.message("The commit must also pass its own new or changed checks.");
      }
      display = displays.apply(gate.checks());
      results.add(new GateRun(backend, requests.apply(gate), display, stop).run());
    }
    return new CommitResult(required, results);
  }

  /** Prints the result and hints, which depend on whether the statements are saved for {@code agwp verify}. */
  public void finish(CommitResult result, boolean savesStatements) {
    display.finish(result.last());
    required.notRunLines().forEach(display::message);
    result.results().stream().flatMap(gate -> GateHints.of(gate, savesStatements).stream()).distinct().forEach(display::message);
  }
}
