package dev.agwp.spec.diff.report;

import dev.agwp.spec.diff.Change;
import dev.agwp.spec.diff.Rule;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A comment for a pull request: what fails is seen, the rest is folded. */
public final class MarkdownReport {
  /** Of each section: GitHub refuses comments of more than 65536 characters. */
  private static final int ROWS_MAX = 60;
  private static final Set<Rule> UNTOLD = Set.of(Rule.DESCRIPTION_CHANGED, Rule.SCHEMA_ADDED);
  private static final Pattern MARKUP = Pattern.compile("[^\\p{L}\\p{N} .,;():→…+/-]|:(?=[^ \\d])|(?i)(?<=www)\\.");
  /** GitHub finds names and issues in the rendered text, so that only something between the sign and the rest keeps it from that. */
  private static final Pattern CALLS = Pattern.compile("&#(?:35|64);");

  private MarkdownReport() {}

  static String of(Comparison comparison) {
    long failing = comparison.findings().stream().filter(Finding::fails).count();
    StringBuilder comment = new StringBuilder("### ").append(text(comparison.title())).append(": ")
        .append(failing == 0 ? "nothing breaks" : failing == 1 ? "1 change must not pass" : failing + " changes must not pass")
        .append("\n\n").append(text(comparison.summary())).append("\n");
    section(comment, "", comparison, Finding::fails);
    section(comment, "breaking but let pass", comparison, finding -> finding.isBreaking() && !finding.fails());
    section(comment, "compatible", comparison, finding -> !finding.isBreaking() && !finding.fails());
    return comment.toString();
  }

  /** A section of a changelog, in the form of Keep a Changelog. Words are left out, and schemas that come with what uses them. */
  static String changelog(Comparison comparison) {
    return changelog(comparison.after(), comparison.findings());
  }

  /** The section of a changelog for changes that no gate has judged. */
  public static String release(String title, List<Change> changes) {
    return changelog(title, changes.stream().map(change -> new Finding(change, Severity.info, null, null, null)).toList());
  }

  public static String firstRelease(String title) {
    return "## " + text(title) + "\n\nThe earliest release compared.\n";
  }

  private static String changelog(String title, List<Finding> findings) {
    StringBuilder changelog = new StringBuilder("## ").append(text(title)).append("\n");
    List<Finding> told = findings.stream().filter(finding -> !UNTOLD.contains(finding.change().rule())).toList();
    for (String heading : List.of("Breaking", "Added", "Changed", "Deprecated", "Removed")) {
      Map<String, List<Change>> kinds = new LinkedHashMap<>();
      told.stream().filter(finding -> heading(finding).equals(heading))
          .forEach(finding -> kinds.computeIfAbsent(kind(finding), none -> new ArrayList<>()).add(finding.change()));
      changelog.append(kinds.isEmpty() ? "" : "\n### " + heading + "\n\n");
      kinds.forEach((kind, changes) -> changelog.append("- ").append(kind).append("\n").append(items(changes)));
    }
    return changelog.append(told.isEmpty() ? "\nNothing but words changed.\n" : "").toString();
  }

  private static String kind(Finding finding) {
    String rule = finding.change().rule().id().replace('-', ' ');
    return Character.toUpperCase(rule.charAt(0)) + rule.substring(1) + (finding.isBreaking() ? ", breaks " + text(finding.whom()) : "");
  }

  /** Places with the same changes share a line. Nothing is shortened: a changelog has no source line to look at. */
  private static String items(List<Change> changes) {
    Map<String, String> byPlace = new LinkedHashMap<>();
    for (Change change : changes) {
      String arrow = change.before().isEmpty() || change.after().isEmpty() ? "" : " → ";
      String sign = change.before().isEmpty() ? "+ " : change.after().isEmpty() ? "- " : "";
      byPlace.merge(code(change.place()), code(sign + change.before() + arrow + change.after()), (some, more) -> some + ", " + more);
    }
    Map<String, String> places = new LinkedHashMap<>();
    byPlace.forEach((place, what) -> places.merge(what, place, (some, more) -> some + ", " + more));
    return places.entrySet().stream().map(item -> "  - " + item.getValue() + ": " + item.getKey() + "\n").collect(Collectors.joining());
  }

  private static String heading(Finding finding) {
    String rule = finding.change().rule().id();
    return finding.isBreaking() ? "Breaking" : rule.contains("deprecat") || rule.startsWith("sunset") ? "Deprecated"
        : rule.endsWith("-added") ? "Added" : rule.endsWith("-removed") ? "Removed" : "Changed";
  }

  /** @param folded under these words; open where there are none */
  private static void section(StringBuilder comment, String folded, Comparison comparison, Predicate<Finding> which) {
    List<Finding> told = comparison.findings().stream().filter(which).toList();
    if (told.isEmpty()) {
      return;
    }
    if (!folded.isEmpty()) {
      comment.append("\n<details><summary>").append(told.size()).append(" ").append(folded).append("</summary>\n");
    }
    comment.append("\n| where | what changed | breaks | because |\n| --- | --- | --- | --- |\n");
    for (Finding finding : told.subList(0, Math.min(told.size(), ROWS_MAX))) {
      comment.append("| ").append(cell(finding.change().place())).append("<br>").append(cell(finding.lines().after().toString()))
          .append(" | ").append(cell(finding.whatChanged()))
          .append(" | ").append(text(finding.whom()))
          .append(" | ").append(text(finding.accepted() == null ? finding.change().rule().reason() : "accepted: " + finding.accepted()))
          .append(" |\n");
    }
    if (told.size() > ROWS_MAX) {
      comment.append("\nand ").append(told.size() - ROWS_MAX).append(" more\n");
    }
    comment.append(folded.isEmpty() ? "" : "\n</details>\n");
  }

  /** In a table a bar would end the column. */
  private static String cell(String text) {
    return code(text).replace("|", "\\|");
  }

  private static String code(String text) {
    return "`" + Finding.line(text).replace('`', '\'') + "`";
  }

  /** Nothing that stands in a document is read as markup, a link or a name to call. */
  private static String text(String text) {
    String escaped = MARKUP.matcher(Finding.line(text)).replaceAll(sign -> "&#" + sign.group().codePointAt(0) + ";");
    return CALLS.matcher(escaped).replaceAll("$0&#8203;");
  }
}
