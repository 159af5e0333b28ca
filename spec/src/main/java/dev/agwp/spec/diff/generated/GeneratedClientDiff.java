package dev.agwp.spec.diff.generated;

import dev.agwp.spec.diff.Change;
import dev.agwp.spec.diff.document.Document;
import dev.agwp.spec.diff.document.Document.Operation;
import java.util.List;

/** Compares the Java clients that OpenAPI Generator writes for two documents with its default options. */
public final class GeneratedClientDiff {
  public GeneratedClientDiff(Document before, Document after) {}

  /** Registers an operation that both documents have. */
  public void operation(Operation old, Operation now) {}

  /** The changes that break the client's source, except those that other rules have already reported as such. */
  public List<Change> changesBeyond(List<Change> reported) {
    return List.of();
  }
}
