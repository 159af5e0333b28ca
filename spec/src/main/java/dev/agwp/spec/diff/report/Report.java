package dev.agwp.spec.diff.report;

import java.util.Comparator;
import java.util.List;

/** The result of a run: one comparison of BEFORE and AFTER, or one for each document that {@code --documents} selects. */
public record Report(List<DocumentResult> documents) {
  boolean isPair() {
    return documents.get(0).path().isEmpty();
  }

  public List<Finding> findings() {
    return documents.stream().flatMap(document -> document.comparison().findings().stream()).toList();
  }

  public boolean fails() {
    return documents.stream().anyMatch(DocumentResult::fails);
  }

  List<DocumentResult> failuresFirst() {
    return documents.stream().sorted(Comparator.comparing(document -> !document.fails())).toList();
  }
}
