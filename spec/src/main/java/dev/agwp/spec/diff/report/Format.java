package dev.agwp.spec.diff.report;

import java.util.function.IntSupplier;

/** The forms of a report, each for where somebody reads it. */
public enum Format {
  table, oneline, markdown, changelog, html, json, sarif, github, junit,
  /** Entries for the file of accepted breaks, which lack a justification. */
  accepted;

  /** @param width the columns available to {@link #table}; a supplier, because detecting them starts a process */
  public String write(Comparison comparison, IntSupplier width) {
    return switch (this) {
      case table -> TextReport.table(comparison, width.getAsInt());
      case oneline -> TextReport.lines(comparison);
      case markdown -> MarkdownReport.of(comparison);
      case changelog -> MarkdownReport.changelog(comparison);
      case html -> HtmlReport.of(comparison);
      case json -> JsonReport.of(comparison);
      case sarif -> SarifReport.of(comparison);
      case github -> TextReport.annotations(comparison);
      case junit -> JunitReport.of(comparison);
      case accepted -> JsonReport.entries(comparison);
    };
  }
}
