package dev.agwp.spec.diff.report;

import dev.agwp.spec.diff.Change;
import dev.agwp.spec.diff.source.Location;
import java.util.List;
import java.util.regex.Pattern;

/** One page that needs nothing else, with the lines of both documents side by side. */
final class HtmlReport {
  private static final int CONTEXT_LINES = 3;
  /** A minified document is one line. */
  private static final int LINE_CHARS_MAX = 240;
  /** The page may be printed, where a terminal or GitHub's runner would interpret these characters. */
  private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}&&[^\\t]]|(?<=##)\\[");
  private static final String STYLE = """
      body{font:15px/1.5 system-ui,sans-serif;max-width:90rem;margin:2rem auto;padding:0 1rem;color:#1f2328}
      details{border:1px solid #d0d7de;border-radius:6px;margin:.6rem 0;overflow-wrap:anywhere}
      summary{padding:.4rem .8rem;background:#f6f8fa;cursor:pointer}details p{margin:.4rem .8rem}
      .breaks{color:#a40e26}small,figcaption,li::marker{color:#57606a}
      .sides{display:grid;grid-template-columns:1fr 1fr;gap:1rem;padding:0 .8rem .6rem}figure{margin:0;min-width:0}
      ol{font:13px/1.5 monospace;margin:.2rem 0;padding-left:8ch}li{white-space:pre-wrap}
      del,ins{text-decoration:none}del{background:#ffebe9}ins{background:#dafbe1}mark{display:block;background:#fff8c5}
      """;

  private HtmlReport() {}

  static String of(Report report) {
    StringBuilder page = new StringBuilder("<!doctype html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n<title>")
        .append(report.isPair() ? heading(report.documents().get(0).comparison()) : "API changes")
        .append("</title>\n<style>").append(STYLE).append("</style>\n");
    report.failuresFirst().forEach(document -> document(page, document));
    return page.append("</html>\n").toString();
  }

  private static String heading(Comparison comparison) {
    return escaped(comparison.title() + " " + comparison.before() + " → " + comparison.after());
  }

  private static void document(StringBuilder page, DocumentResult document) {
    Comparison comparison = document.comparison();
    page.append("<h1>").append(heading(comparison)).append("</h1>\n<p>").append(escaped(document.summary())).append("</p>\n");
    List.of("Breaking changes", "Not compared", "Compatible changes", "Documentation changes").forEach(heading -> section(page, heading, comparison));
  }

  private static String sectionOf(Finding finding) {
    return switch (finding.change().rule()) {
      case VERSION_TOO_LOW -> "Breaking changes";
      case NOT_COMPARED -> "Not compared";
      case DESCRIPTION_CHANGED -> "Documentation changes";
      default -> finding.isBreaking() ? "Breaking changes" : "Compatible changes";
    };
  }

  private static void section(StringBuilder page, String heading, Comparison comparison) {
    List<Finding> told = comparison.findings().stream().filter(finding -> sectionOf(finding).equals(heading))
        .sorted(Topic.ORDER).toList();
    if (told.isEmpty()) {
      return;
    }
    page.append("<h2>").append(heading).append("</h2>\n");
    for (Finding finding : told) {
      Change change = finding.change();
      page.append(finding.fails() ? "<details open>" : "<details>").append("<summary>").append(prose(finding.explanation().sentence()))
          .append(" <small>").append(change.rule().id()).append("</small> <b class=\"breaks\">")
          .append(finding.fails() || finding.isBreaking() ? escaped(finding.verdict()) : "").append("</b></summary>\n<p>")
          .append(prose(finding.consequences()))
          .append("</p>\n<div class=\"sides\">\n");
      side(page, comparison, finding.lines().before(), "<del>" + escaped(change.before()) + "</del>");
      side(page, comparison, finding.lines().after(), "<ins>" + escaped(change.after()) + "</ins>");
      page.append("</div></details>\n");
    }
  }

  private static void side(StringBuilder page, Comparison comparison, Location at, String value) {
    List<String> lines = comparison.sources().apply(at.file());
    int first = Math.max(1, at.line() - CONTEXT_LINES);
    page.append("<figure><figcaption>").append(escaped(at.toString())).append(" ").append(value).append("</figcaption><ol start=\"").append(first)
        .append("\">");
    for (int number = first; number <= Math.min(lines.size(), at.line() + CONTEXT_LINES); number++) {
      String line = lines.get(number - 1);
      String shown = escaped(line.length() <= LINE_CHARS_MAX ? line : line.substring(0, LINE_CHARS_MAX) + "…");
      page.append("<li>").append(number == at.line() ? "<mark>" + shown + "</mark>" : shown);
    }
    page.append("</ol></figure>\n");
  }

  private static String prose(String message) {
    return Prose.render(message, HtmlReport::escaped, code -> "<code>" + escaped(code) + "</code>");
  }

  private static String escaped(String text) {
    String html = text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;").replace("\"", "&quot;");
    return CONTROL.matcher(html).replaceAll(control -> "&#" + control.group().codePointAt(0) + ";");
  }
}
