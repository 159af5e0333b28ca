package dev.agwp.spec.diff.report;

/**
 * The comparison of one document with its earlier version.
 *
 * @param path relative to the working directory; empty for BEFORE and AFTER, which need no label
 * @param basePath the path in the base revision; differs from {@code path} only for a moved document
 */
public record DocumentResult(String path, String basePath, Status status, Comparison comparison) {
  /** What happened to the file since the base revision. */
  public enum Status { existing, added, deleted, moved }

  public static DocumentResult ofPair(Comparison comparison) {
    return new DocumentResult("", "", Status.existing, comparison);
  }

  boolean fails() {
    return comparison.findings().stream().anyMatch(Finding::fails);
  }

  /** Prefixes text with the path, if there is one. */
  String labelled(String text) {
    return path.isEmpty() ? text : path + ": " + text;
  }

  /** What happened to the file, as a sentence; empty for an existing one. */
  String note() {
    return switch (status) {
      case existing -> "";
      case added -> "New document.";
      case deleted -> "Deleted document.";
      case moved -> "Moved from " + basePath + ".";
    };
  }

  String summary() {
    return labelled(status == Status.added ? note() : status == Status.existing ? comparison.summary() : note() + " " + comparison.summary());
  }
}
