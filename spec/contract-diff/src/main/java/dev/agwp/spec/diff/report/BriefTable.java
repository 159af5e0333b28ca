package dev.agwp.spec.diff.report;

import dev.agwp.spec.diff.report.Digest.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The default report for a terminal: grouped changes, worst first, and then the verdict. */
final class BriefTable {
  private BriefTable() {}

  static String of(Report report, int width) {
    List<String> lines = new ArrayList<>();
    for (DocumentResult document : report.failuresFirst()) {
      lines.add(document.summary());
      Digest digest = new Digest(document.comparison().findings());
      Stream.concat(digest.failing().stream(), digest.allowed().stream()).forEach(section -> section(lines, section));
      compatible(lines, digest);
      if (!digest.findings().isEmpty()) {
        lines.add("");
      }
    }
    if (!report.isPair() || !report.findings().isEmpty()) {
      lines.addAll(report.conclusion());
    }
    return lines.stream().map(line -> Prose.wrap(line, width)).collect(Collectors.joining());
  }

  private static void section(List<String> lines, Section section) {
    lines.add("");
    lines.add(section.first().severity() + " [" + section.rule().id() + "] " + section.verdict());
    boolean isList = section.shown().size() > 1;
    if (isList) {
      lines.add("  " + section.rule().reason());
    }
    for (ChangeGroup group : section.shown()) {
      lines.add(isList ? "  - " + group.message("") : "  " + group.message(section.rule().reason()));
      lines.add((isList ? "    at " : "  at ") + group.locations(UnaryOperator.identity()));
    }
    if (section.omitted() > 0) {
      lines.add("  - " + section.omitted() + " more, which `--all` lists.");
    }
  }

  private static void compatible(List<String> lines, Digest digest) {
    if (digest.compatibleCount() == 0) {
      return;
    }
    lines.add("");
    lines.add(Prose.count(digest.compatibleCount(), "compatible change") + digest.highlights());
    for (Section section : digest.compatible()) {
      section.lines(UnaryOperator.identity(), section.rule().id(), "[%s]").forEach(line -> lines.add("  - " + line));
    }
    if (!digest.compatibleRest().isEmpty()) {
      lines.add("  - " + digest.compatibleRest());
    }
  }
}
