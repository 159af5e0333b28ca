package dev.agwp.spec.diff.report;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.agwp.spec.diff.Change;
import dev.agwp.spec.diff.Rule;
import java.util.List;

/** Writes the failing changes of a report as YAML for the accepted file, with one entry for each document. */
public final class AcceptedEntries {
  private AcceptedEntries() {}

  /**
   * Returns the entries, or an empty string if nothing needs one.
   *
   * @param pairDocument names the document of BEFORE and AFTER; empty if unknown
   * @param justification empty to leave it for the user to fill in
   * @param expires a date, or empty for no expiry
   */
  public static String of(Report report, String pairDocument, String justification, String expires) {
    StringBuilder yaml = new StringBuilder();
    for (DocumentResult result : report.documents()) {
      List<Change> changes = result.comparison().findings().stream().filter(Finding::fails).map(Finding::change)
          .filter(change -> change.rule() != Rule.VERSION_TOO_LOW).toList();
      if (changes.isEmpty()) {
        continue;
      }
      String document = result.path().isEmpty() ? pairDocument : result.path();
      yaml.append("- ").append(document.isEmpty() ? "" : "document: " + quoted(document) + "\n  ")
          .append("version: ").append(quoted(result.comparison().after()))
          .append(expires.isEmpty() ? "" : "\n  expires: " + expires)
          .append("\n  changes:");
      for (Change change : changes) {
        yaml.append("\n    - rule: ").append(change.rule().id())
            .append("\n      place: ").append(quoted(change.place()))
            .append("\n      before: ").append(quoted(change.before()))
            .append("\n      after: ").append(quoted(change.after()));
      }
      yaml.append("\n  justification:").append(justification.isEmpty() ? "" : " " + quoted(justification)).append('\n');
    }
    return yaml.toString();
  }

  private static String quoted(String text) {
    return JsonReport.escaped(TextNode.valueOf(text).toString());
  }
}
