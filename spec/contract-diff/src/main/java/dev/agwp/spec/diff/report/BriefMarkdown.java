package dev.agwp.spec.diff.report;

import static dev.agwp.spec.diff.report.MarkdownReport.code;
import static dev.agwp.spec.diff.report.MarkdownReport.prose;

import dev.agwp.spec.diff.report.Digest.Section;
import java.util.List;
import java.util.stream.Collectors;

/** The default comment for a pull request: grouped failures, the folded rest, and then the verdict. */
final class BriefMarkdown {
  private BriefMarkdown() {}

  static String of(Report report) {
    List<String> documents = report.failuresFirst().stream().map(document -> document(document, report)).toList();
    return MarkdownReport.joined(documents) + report.conclusion().stream().map(line -> "\n" + prose(line) + "\n").collect(Collectors.joining());
  }

  private static String document(DocumentResult document, Report report) {
    Digest digest = new Digest(document.comparison().findings());
    if (digest.findings().isEmpty() && !report.isPair()) {
      return MarkdownReport.summary(document) + "\n";
    }
    StringBuilder comment = new StringBuilder(MarkdownReport.heading(document));
    int foldedBudget = MarkdownReport.FOLDED_SECTION_CHARS_MAX / report.changedDocuments();
    if (document.fails()) {
      int failingDocuments = (int) report.documents().stream().filter(DocumentResult::fails).count();
      comment.append("\n").append(sections(digest.failing(), MarkdownReport.OPEN_SECTION_CHARS_MAX / failingDocuments));
    }
    List<Section> allowed = digest.allowed();
    if (!allowed.isEmpty()) {
      boolean allBreak = allowed.stream().allMatch(section -> section.first().isBreaking());
      comment.append(folded(size(allowed) + (allBreak ? " breaking but allowed" : " to review"), sections(allowed, foldedBudget)));
    }
    if (digest.compatibleCount() > 0) {
      comment.append(folded(digest.compatibleCount() + " compatible" + digest.highlights(), compatible(digest, foldedBudget)));
    }
    return comment.toString();
  }

  private static String folded(String summary, String content) {
    return "\n<details><summary>" + summary + "</summary>\n\n" + content + "\n</details>\n";
  }

  private static int size(List<Section> sections) {
    return sections.stream().mapToInt(section -> section.findings().size()).sum();
  }

  private static String sections(List<Section> sections, int charsMax) {
    StringBuilder list = new StringBuilder();
    for (int shown = 0; shown < sections.size(); shown++) {
      String item = section(sections.get(shown));
      if (list.length() + item.length() > charsMax) {
        return list + "- " + more(size(sections.subList(shown, sections.size())));
      }
      list.append(item);
    }
    return list.toString();
  }

  private static String section(Section section) {
    String label = code(section.rule().id()) + " " + section.verdict();
    if (section.shown().size() == 1) {
      ChangeGroup group = section.shown().get(0);
      return "- " + prose(group.message(section.rule().reason())) + "<br>\n  " + label + ", at " + group.locations(MarkdownReport::code) + "\n";
    }
    StringBuilder item = new StringBuilder("- " + label + ". " + prose(section.rule().reason()) + "\n");
    for (ChangeGroup group : section.shown()) {
      item.append("  - ").append(prose(group.message(""))).append(" At ").append(group.locations(MarkdownReport::code)).append("\n");
    }
    return item + (section.omitted() == 0 ? "" : "  - " + more(section.omitted()));
  }

  private static String more(int count) {
    return count + " more, which `--all` lists.\n";
  }

  private static String compatible(Digest digest, int charsMax) {
    StringBuilder list = new StringBuilder();
    for (Section section : digest.compatible()) {
      for (String line : section.lines(MarkdownReport::prose, code(section.rule().id()), "(%s)")) {
        if (list.length() + line.length() > charsMax) {
          return list + "- `--all` lists each change.\n";
        }
        list.append("- ").append(line).append("\n");
      }
    }
    return list + (digest.compatibleRest().isEmpty() ? "" : "- " + digest.compatibleRest() + "\n");
  }
}
