package dev.agwp.spec.diff.report;

import java.util.stream.Collectors;

/** Reports for a terminal or a log. */
final class TextReport {
  private TextReport() {}

  /** A heading and a message for each change, failures first, wrapped to the width in columns. */
  static String table(Report report, int width) {
    return report.failuresFirst().stream().map(document -> table(document, width)).collect(Collectors.joining("\n"));
  }

  private static String table(DocumentResult document, int width) {
    StringBuilder table = new StringBuilder(Prose.wrap(document.summary(), width));
    for (Finding finding : document.comparison().findings()) {
      table.append("\n").append(Prose.wrap(finding.severity() + " [" + finding.change().rule().id() + "] " + finding.verdict(), width))
          .append(Prose.wrap("  " + finding.message(), width))
          .append(Prose.wrap("  at " + finding.locations(location -> location), width));
    }
    return table.toString();
  }

  static String lines(Report report) {
    StringBuilder lines = new StringBuilder();
    for (DocumentResult document : report.documents()) {
      lines.append(document.note().isEmpty() ? "" : Finding.line(document.path() + ":1: info: " + document.note()) + "\n");
      document.comparison().findings().forEach(finding -> lines.append(finding.diagnostic().line()));
    }
    return lines.toString();
  }

  /** Commands of a GitHub workflow, which show what breaks beside the line that does it; compatible changes are counted. */
  static String annotations(Report report) {
    StringBuilder lines = new StringBuilder();
    for (DocumentResult document : report.documents()) {
      document.comparison().toLookAt().forEach(finding -> lines.append(finding.diagnostic().annotation()));
      lines.append(Finding.line(document.summary())).append("\n");
    }
    return lines.toString();
  }
}
