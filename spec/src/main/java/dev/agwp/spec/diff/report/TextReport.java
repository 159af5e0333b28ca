package dev.agwp.spec.diff.report;

import java.util.stream.Collectors;

/** Reports for a terminal or a log. */
final class TextReport {
  private TextReport() {}

  /** A heading and a message for each change, failures first, wrapped to the width in columns. */
  static String table(Comparison comparison, int width) {
    StringBuilder table = new StringBuilder(Prose.wrap(comparison.summary(), width));
    for (Finding finding : comparison.findings()) {
      table.append("\n").append(Prose.wrap(finding.severity() + " [" + finding.change().rule().id() + "] " + finding.verdict(), width))
          .append(Prose.wrap("  " + finding.message(), width))
          .append(Prose.wrap("  at " + finding.locations(location -> location), width));
    }
    return table.toString();
  }

  static String lines(Comparison comparison) {
    return comparison.findings().stream().map(finding -> finding.diagnostic().line()).collect(Collectors.joining());
  }

  /** Commands of a GitHub workflow, which show what breaks beside the line that does it; compatible changes are counted. */
  static String annotations(Comparison comparison) {
    return comparison.toLookAt().stream().map(finding -> finding.diagnostic().annotation()).collect(Collectors.joining())
        + Finding.line(comparison.summary()) + "\n";
  }
}
