package dev.agwp.spec.diff.report;

import dev.agwp.spec.Contract;
import dev.agwp.spec.diff.Change;
import dev.agwp.spec.diff.document.Document;
import java.util.List;
import java.util.function.Function;

/**
 * A change in plain English.
 *
 * @param sentence what changed
 * @param usedBy the operations that use the changed component, such as {@code GET /orders}; empty if the change is not in a component
 */
public record Explanation(String sentence, List<String> usedBy) {
  /** Indexes two documents, and returns a function that explains any change between them. */
  public static Function<Change, Explanation> between(Contract before, Contract after) {
    PlaceParser places = new PlaceParser(new UsageIndex(new Document(before, true)), new UsageIndex(new Document(after, true)));
    return change -> {
      PlaceParser.Place place = places.parse(change);
      return new Explanation(new ChangeSentence(change, place.subject()).text(), place.usedBy());
    };
  }

  /** For example "Used by GET /orders and 26 more."; empty if no operation uses the component. */
  String usage() {
    if (usedBy.isEmpty()) {
      return "";
    }
    return "Used by " + (usedBy.size() <= 2 ? Prose.list(usedBy) : usedBy.get(0) + " and " + (usedBy.size() - 1) + " more") + ".";
  }
}
