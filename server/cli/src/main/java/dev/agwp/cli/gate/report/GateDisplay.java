package dev.agwp.cli.gate.report;

import dev.agwp.checks.decision.CheckState;
import dev.agwp.checks.decision.CheckStatus;
import dev.agwp.checks.decision.GateEvaluation;
import dev.agwp.checks.file.Check;
import dev.agwp.spec.text.CiCommandFilter;
import dev.agwp.spec.text.DisplayText;
import java.io.PrintWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Help.Ansi;

/**
 * Shows a gate to a person. A terminal gets a line for each finished check, above a live list of the others. Any other output gets a line for
 * each change.
 */
public final class GateDisplay {
  /** The live list is redrawn by moving the cursor up, so it must fit on the screen. */
  private static final int MAX_LIVE_LINES = 15;
  private static final int STATUS_WIDTH = 9;
  private static final int DURATION_WIDTH = 7;
  private static final String CSI = "\u001b[";

  private final PrintWriter out;
  private final Ansi ansi;
  private final boolean live;
  private final int nameWidth;
  private final Map<String, String> printed = new HashMap<>();
  private int liveLines;

  public GateDisplay(PrintWriter out, Ansi ansi, boolean live, List<Check> checks) {
    this.out = out;
    this.ansi = ansi;
    this.live = live;
    this.nameWidth = checks.stream().mapToInt(check -> check.name().length()).max().orElse(0);
  }

  public synchronized void message(String text) {
    eraseLiveLines();
    out.println(DisplayText.printable(text));
    out.flush();
  }

  public synchronized void update(GateEvaluation gate) {
    printChanges(gate);
    if (live) {
      drawLiveLines(gate, gate.checks().stream().filter(check -> !check.status().isFinal()).toList());
    }
    out.flush();
  }

  /** Prints the final states, the logs of failures and the decision. */
  public synchronized void finish(GateResult result) {
    printChanges(result.evaluation());
    for (CheckState check : result.checks()) {
      String log = result.logTails().get(check.name());
      if (log != null) {
        out.println();
        out.println("End of the log of " + check.name() + " (full log: " + result.logCommand() + " " + check.jobId() + "):");
        log.lines().forEach(line -> out.println(CiCommandFilter.apply("  | " + line)));
      }
      if (!result.failedTestLines(check).isEmpty()) {
        out.println();
        out.println("Failed tests of " + check.name() + ":");
        result.failedTestLines(check).forEach(line -> out.println("  | " + line));
      }
      if (!result.earlierFailureLines(check).isEmpty()) {
        out.println();
        out.println("Earlier failures of " + check.name() + ":");
        result.earlierFailureLines(check).forEach(line -> out.println("  - " + line));
      }
    }
    if (!printed.isEmpty()) {
      out.println();
    }
    result.checks().forEach(check -> result.evaluation().problem(check).ifPresent(text -> message(check.name() + " passed, but " + text + ".")));
    message(result.summary());
  }

  private void printChanges(GateEvaluation gate) {
    eraseLiveLines();
    for (CheckState check : gate.checks()) {
      String change = check.jobId() + check.status() + check.job().path("attempts");
      if (check.status() != CheckStatus.NOT_STARTED && (check.status().isFinal() || !live) && !change.equals(printed.put(check.name(), change))) {
        out.println(line(gate, check));
      }
    }
  }

  private void drawLiveLines(GateEvaluation gate, List<CheckState> unfinished) {
    int shown = Math.min(unfinished.size(), MAX_LIVE_LINES);
    StringBuilder text = new StringBuilder();
    unfinished.subList(0, shown).forEach(check -> text.append(line(gate, check)).append(System.lineSeparator()));
    if (shown < unfinished.size()) {
      text.append("and ").append(unfinished.size() - shown).append(" more").append(System.lineSeparator());
    }
    liveLines = (int) text.toString().lines().count();
    // With wrapping off, a long line still takes one row.
    out.print(CSI + "?7l" + text + CSI + "?7h");
  }

  private void eraseLiveLines() {
    if (liveLines > 0) {
      out.print(CSI + liveLines + "F" + CSI + "J");
      liveLines = 0;
    }
  }

  private String line(GateEvaluation gate, CheckState check) {
    String colour = switch (check.status()) {
      case PASSED -> "green";
      case FAILED, DEAD -> "red";
      case RUNNING -> "cyan";
      case RETRYING, SKIPPED, CANCELLED -> "yellow";
      case NOT_STARTED, WAITING, QUEUED -> "faint";
    };
    String status = check.status().label();
    String duration = (live || check.status().isFinal()) && gate.reusedFrom(check).isEmpty() ? check.durationText() : "";
    String details = gate.problem(check).isPresent() ? "" : gate.details(check);
    return (check.name() + padding(check.name(), nameWidth) + "  " + ansi.string("@|" + colour + " " + status + "|@") + padding(status, STATUS_WIDTH)
        + padding(duration, DURATION_WIDTH) + duration + "  " + (check.check().optional() ? "(optional) " : "") + details).stripTrailing();
  }

  private static String padding(String text, int width) {
    return " ".repeat(Math.max(0, width - text.length()));
  }
}
