package dev.agwp.spec.diff.report;

import dev.agwp.spec.diff.Rule;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The result of a run: one comparison of BEFORE and AFTER, or one for each document that {@code --documents} selects.
 *
 * @param passingOption the option that makes a run pass which fails only because of generated source; otherwise empty
 */
public record Report(List<DocumentResult> documents, String passingOption) {
  boolean isPair() {
    return documents.get(0).path().isEmpty();
  }

  public List<Finding> findings() {
    return documents.stream().flatMap(document -> document.comparison().findings().stream()).toList();
  }

  public boolean fails() {
    return documents.stream().anyMatch(DocumentResult::fails);
  }

  /** The number of documents that share the space of a comment; at least 1. */
  int changedDocuments() {
    return (int) Math.max(1, documents.stream().filter(document -> !document.comparison().findings().isEmpty()).count());
  }

  /** The last lines of a brief report: the verdict with its counts, and any advice. */
  List<String> conclusion() {
    List<Finding> findings = findings();
    long failing = findings.stream().filter(Finding::fails).count();
    long compatible = findings.stream().filter(Digest::isCompatible).count();
    long allowed = findings.size() - failing - compatible;
    List<String> lines = new ArrayList<>();
    lines.add((fails() ? "Failed: " : "Passed: ") + failing + " failing, " + (allowed == 0 ? "" : allowed + " allowed, ") + compatible + " compatible"
        + (isPair() ? "" : " in " + Prose.count(documents.size(), "document")) + "."
        + (findings.size() > 1 || compatible > 0 ? " `--all` lists each change." : ""));
    if (findings.stream().anyMatch(finding -> finding.fails() && finding.change().rule() != Rule.VERSION_TOO_LOW)) {
      lines.add("To accept intended changes, run `contract-diff accept --justification TEXT` with the same arguments.");
    }
    if (!passingOption.isEmpty()) {
      lines.add("The check fails only because of generated source. To ignore such changes, use " + Prose.code(passingOption) + ".");
    }
    return lines;
  }

  List<DocumentResult> failuresFirst() {
    return documents.stream().sorted(Comparator.comparing(document -> !document.fails())).toList();
  }
}
