package dev.agwp.spec.diff.source;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Locates an element that only the other document has, at its nearest parent in this document. The top of a file is the last resort. */
final class ParentFinder {
  private final DocumentSource document;
  private final DocumentSource other;

  ParentFinder(DocumentSource document, DocumentSource other) {
    this.document = document;
    this.other = other;
  }

  /**
   * Finds the parent.
   *
   * @param reached how far the place of the change leads in this document
   * @param missing the element in the other document
   */
  SourceNode find(SourceNode reached, SourceNode missing) {
    if (reached.equals(document.root())) {
      return commonAncestor(missing);
    }
    if (reached.line() > 1 && document.follow(reached).file().equals(reached.file())) {
      return reached;
    }
    // The owner is at the top of a file, or refers to another file. Its section, such as "properties", is more precise.
    String section = !missing.text("in").isEmpty() ? "parameters" : missing.parent() == null ? "" : missing.parent().key();
    return document.layers(reached).stream().map(layer -> layer.get(section)).filter(Objects::nonNull).findFirst().orElse(reached);
  }

  private SourceNode commonAncestor(SourceNode missing) {
    Set<SourceNode> visited = new HashSet<>();
    for (Optional<SourceNode> next = parent(missing); next.isPresent() && visited.add(next.get()); next = parent(next.get())) {
      SourceNode counterpart = document.counterpart(next.get());
      if (counterpart != null && counterpart.parent() != null) {
        return counterpart;
      }
    }
    return document.root();
  }

  /** A file has no line of its own, so a reference from another file stands in for it. */
  private Optional<SourceNode> parent(SourceNode node) {
    boolean isTopLevel = !node.file().isEmpty() && (node.parent() == null || node.parent().parent() == null);
    return other.references().getOrDefault(node, List.of()).stream().filter(referrer -> isTopLevel && !referrer.file().equals(node.file()))
        .findFirst().or(() -> Optional.ofNullable(node.parent()));
  }
}
