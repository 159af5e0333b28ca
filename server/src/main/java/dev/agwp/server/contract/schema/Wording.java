package dev.agwp.server.contract.schema;

import com.networknt.schema.path.NodePath;
import com.networknt.schema.path.PathType;
import dev.agwp.spec.text.Suggestions;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;

/** Puts users' names into errors, with a bounded length and without control characters. */
final class Wording {
  static final NodePath ROOT = new NodePath(PathType.JSON_POINTER);

  /** Finding the nearest name compares each character of the name with each character of the candidates. */
  private static final int MAX_COMPARISONS = 500_000;
  private static final int MAX_SHOWN_CHARS = 100;
  private static final int MAX_LISTED = 10;

  private Wording() {}

  /** Returns the name of a request field, followed by a JSON pointer into the field's value. */
  static String field(String name, NodePath path) {
    return path.getParent() == null ? name : field(name, path.getParent()) + "/" + shown(path.getName(-1)).replace("~", "~0").replace("/", "~1");
  }

  static String shown(String text) {
    StringBuilder shown = new StringBuilder();
    text.codePoints().limit(MAX_SHOWN_CHARS).forEach(codePoint -> {
      switch (Character.getType(codePoint)) {
        case Character.CONTROL, Character.FORMAT, Character.SURROGATE, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR ->
            Character.toString(codePoint).chars().forEach(unit -> shown.append("\\u").append(HexFormat.of().toHexDigits((char) unit)));
        default -> shown.appendCodePoint(codePoint);
      }
    });
    return text.codePointCount(0, text.length()) > MAX_SHOWN_CHARS ? shown + "..." : shown.toString();
  }

  /** Joins the first few items, and counts the others. */
  static String list(List<String> items, String separator) {
    String listed = String.join(separator, items.subList(0, Math.min(items.size(), MAX_LISTED)));
    return items.size() > MAX_LISTED ? listed + " or " + (items.size() - MAX_LISTED) + " more" : listed;
  }

  /** Returns a suggestion to append to a message, or an empty string if there is no candidate or the search would take long. */
  static String didYouMean(String name, Collection<String> candidates) {
    long comparisons = name.length() * candidates.stream().mapToLong(candidate -> candidate.length() + 1L).sum();
    return candidates.isEmpty() || comparisons > MAX_COMPARISONS ? "" : "; did you mean " + shown(Suggestions.nearest(name, candidates)) + "?";
  }
}
