package dev.agwp.spec.diff.report;

import java.util.function.IntSupplier;

/** The forms of a report, each for where somebody reads it. */
public enum Format {
  table, oneline, markdown, changelog, html, json, sarif, github, junit,
  /** Entries for the file of accepted breaks, which lack a justification. */
  accepted;

  /**
   * Returns the report in this format.
   *
   * @param all whether {@link #table} and {@link #markdown} list each change separately, as the other formats do
   * @param width the columns available to {@link #table}; a supplier, because detecting them starts a process
   */
  public String write(Report report, boolean all, IntSupplier width) {
    return switch (this) {
      case table -> all ? TextReport.table(report, width.getAsInt()) : BriefTable.of(report, width.getAsInt());
      case oneline -> TextReport.lines(report);
      case markdown -> all ? MarkdownReport.of(report) : BriefMarkdown.of(report);
      case changelog -> MarkdownReport.changelog(report);
      case html -> HtmlReport.of(report);
      case json -> JsonReport.of(report);
      case sarif -> SarifReport.of(report);
      case github -> TextReport.annotations(report);
      case junit -> JunitReport.of(report);
      case accepted -> AcceptedEntries.of(report, "", "", "");
    };
  }
}
