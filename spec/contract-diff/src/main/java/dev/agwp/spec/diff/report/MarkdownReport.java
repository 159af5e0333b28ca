package dev.agwp.spec.diff.report;

import static dev.agwp.spec.diff.report.Prose.truncated;

import dev.agwp.spec.diff.Change;
import dev.agwp.spec.diff.Rule;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A comment for a pull request: what fails is seen, the rest is folded. */
public final class MarkdownReport {
  /** GitHub rejects comments of more than 65536 characters. These budgets leave room for the headings. */
  static final int OPEN_SECTION_CHARS_MAX = 36_000;
  static final int FOLDED_SECTION_CHARS_MAX = 12_000;
  private static final int COMMENT_CHARS_MAX = 64_000;
  /** Keeps one huge value from using up the budget of a section. */
  private static final int VALUE_CHARS_MAX = 2_000;
  /** For the title and each version, which are outside the sections. Escaping can turn one character into 12. */
  private static final int HEADING_CHARS_MAX = 100;
  private static final String UNSTABLE_BREAKS = "Breaking (unstable operations)";
  private static final Set<Rule> UNTOLD = Set.of(Rule.DESCRIPTION_CHANGED, Rule.SCHEMA_ADDED);
  private static final Pattern MARKUP = Pattern.compile("[^\\p{L}\\p{N} .,;'(){}:→…+/-]|:(?=[^ \\d])|(?i)(?<=www)\\.");
  /** GitHub finds names and issues in the rendered text, so that only something between the sign and the rest keeps it from that. */
  private static final Pattern CALLS = Pattern.compile("&#(?:35|64);");

  private MarkdownReport() {}

  static String of(Report report) {
    return joined(report.failuresFirst().stream().map(document -> document(document, report.changedDocuments())).toList());
  }

  /** Joins the parts of as many documents as fit a comment. */
  static String joined(List<String> documents) {
    StringBuilder comment = new StringBuilder(documents.get(0));
    for (int shown = 1; shown < documents.size(); shown++) {
      if (comment.length() + documents.get(shown).length() > COMMENT_CHARS_MAX) {
        return comment + "\n" + (documents.size() - shown) + " more documents not shown. Use `--format html` for the full report.\n";
      }
      comment.append("\n").append(documents.get(shown));
    }
    return comment.toString();
  }

  /** @param sharing the number of documents that share the budgets */
  private static String document(DocumentResult document, int sharing) {
    Comparison comparison = document.comparison();
    StringBuilder comment = new StringBuilder(heading(document));
    section(comment, "", comparison, Finding::fails, sharing);
    section(comment, "breaking but allowed", comparison, finding -> finding.isBreaking() && !finding.fails(), sharing);
    section(comment, "not compared", comparison, finding -> finding.isUncompared() && !finding.fails(), sharing);
    section(comment, "compatible", comparison, finding -> !finding.isBreaking() && !finding.isUncompared() && !finding.fails(), sharing);
    return comment.toString();
  }

  static String heading(DocumentResult document) {
    Comparison comparison = document.comparison();
    long failing = comparison.findings().stream().filter(Finding::fails).count();
    return "### " + text(truncated(comparison.title(), HEADING_CHARS_MAX)) + ": "
        + (failing == 0 ? "check passed" : failing == 1 ? "1 change fails the check" : failing + " changes fail the check")
        + "\n\n" + summary(document) + "\n";
  }

  static String summary(DocumentResult document) {
    Comparison full = document.comparison();
    Comparison shortened = new Comparison(full.title(), truncated(full.before(), HEADING_CHARS_MAX), truncated(full.after(), HEADING_CHARS_MAX),
        full.findings(), full.sources());
    return text(new DocumentResult(document.path(), document.basePath(), document.status(), shortened).summary());
  }

  /** A section of a changelog, in the form of Keep a Changelog. Words are left out, and schemas that come with what uses them. */
  static String changelog(Report report) {
    return report.documents().stream().map(document -> {
      String title = document.labelled(document.comparison().after());
      return document.status() == DocumentResult.Status.added ? "## " + text(title) + "\n\n" + document.note() + "\n"
          : changelog(title, document.comparison().findings());
    }).collect(Collectors.joining("\n"));
  }

  /** The section of a changelog for changes that no gate has judged. */
  public static String release(String title, List<Change> changes, Function<Change, Explanation> explain) {
    return changelog(title, changes.stream().map(change -> new Finding(change, Severity.info, null, null, null, explain.apply(change))).toList());
  }

  public static String firstRelease(String title) {
    return "## " + text(title) + "\n\nThe earliest release compared.\n";
  }

  private static String changelog(String title, List<Finding> findings) {
    StringBuilder changelog = new StringBuilder("## ").append(text(title)).append("\n");
    List<Finding> told = findings.stream().filter(finding -> !UNTOLD.contains(finding.change().rule())).sorted(Topic.ORDER).toList();
    for (String heading : List.of("Breaking", UNSTABLE_BREAKS, "Added", "Changed", "Deprecated", "Removed")) {
      Map<String, List<Finding>> kinds = new LinkedHashMap<>();
      told.stream().filter(finding -> heading(finding).equals(heading))
          .forEach(finding -> kinds.computeIfAbsent(kind(finding), none -> new ArrayList<>()).add(finding));
      changelog.append(kinds.isEmpty() ? "" : "\n### " + heading + "\n\n");
      kinds.forEach((kind, items) -> changelog.append("- ").append(kind).append("\n").append(items(items)));
    }
    return changelog.append(told.isEmpty() ? "\nNo changes that affect clients.\n" : "").toString();
  }

  private static String kind(Finding finding) {
    Rule rule = finding.change().rule();
    return code(rule.id()) + (finding.isBreaking() ? " " + finding.verdict() + ". " + prose(rule.reason()) : "");
  }

  /** A status is often added to all operations at once, so each status gets one item. */
  private static String items(List<Finding> findings) {
    Stream<String> messages = findings.get(0).change().rule() == Rule.RESPONSE_STATUS_ADDED
        ? ChangeGroup.of(findings).stream().map(group -> group.message("")) : findings.stream().map(Finding::changelogMessage);
    return messages.map(message -> "  - " + prose(message) + "\n").collect(Collectors.joining());
  }

  private static String heading(Finding finding) {
    String rule = finding.change().rule().id();
    if (finding.isBreaking()) {
      return finding.isUnstableBreak() ? UNSTABLE_BREAKS : "Breaking";
    }
    return rule.contains("deprecat") || rule.startsWith("sunset") ? "Deprecated"
        : rule.endsWith("-added") ? "Added" : rule.endsWith("-removed") ? "Removed" : "Changed";
  }

  /** @param folded under these words; open where there are none */
  private static void section(StringBuilder comment, String folded, Comparison comparison, Predicate<Finding> which, int sharing) {
    List<Finding> told = comparison.findings().stream().filter(which).sorted(Topic.ORDER).toList();
    if (told.isEmpty()) {
      return;
    }
    if (!folded.isEmpty()) {
      comment.append("\n<details><summary>").append(told.size()).append(" ").append(folded).append("</summary>\n");
    }
    int limit = comment.append("\n").length() + (folded.isEmpty() ? OPEN_SECTION_CHARS_MAX : FOLDED_SECTION_CHARS_MAX) / sharing;
    for (int shown = 0; shown < told.size(); shown++) {
      String entry = entry(told.get(shown));
      if (comment.length() + entry.length() > limit) {
        comment.append("\n").append(told.size() - shown).append(" more not shown. Use `--format html` for the full report.\n");
        break;
      }
      comment.append(entry);
    }
    comment.append(folded.isEmpty() ? "" : "\n</details>\n");
  }

  private static String entry(Finding finding) {
    String message = Prose.render(finding.message(), MarkdownReport::text, value -> code(truncated(value, VALUE_CHARS_MAX)));
    return "- " + message + "<br>\n  " + code(finding.change().rule().id()) + (finding.isBreaking() ? " " + finding.verdict() + "," : "") + " at "
        + finding.locations(MarkdownReport::code) + "\n";
  }

  static String prose(String message) {
    return Prose.render(message, MarkdownReport::text, MarkdownReport::code);
  }

  static String code(String text) {
    return "`" + Finding.line(text).replace('`', '\'') + "`";
  }

  /** Nothing that stands in a document is read as markup, a link or a name to call. */
  private static String text(String text) {
    String escaped = MARKUP.matcher(Finding.line(text)).replaceAll(sign -> "&#" + sign.group().codePointAt(0) + ";");
    return CALLS.matcher(escaped).replaceAll("$0&#8203;");
  }
}
