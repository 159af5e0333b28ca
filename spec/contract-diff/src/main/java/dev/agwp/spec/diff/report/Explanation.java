package dev.agwp.spec.diff.report;

import dev.agwp.spec.Contract;
import dev.agwp.spec.diff.Change;
import dev.agwp.spec.diff.Stability;
import dev.agwp.spec.diff.document.Document;
import java.util.List;
import java.util.function.Function;

/**
 * A change in plain English.
 *
 * @param sentence what changed
 * @param usedBy the operations that use the changed component, such as {@code GET /orders}; empty if the change is not in a component
 * @param stability the highest level, in the old document, among the operations that the change affects
 */
public record Explanation(String sentence, List<String> usedBy, Stability stability) {
  public Explanation(String sentence, List<String> usedBy) {
    this(sentence, usedBy, Stability.STABLE);
  }

  public static Function<Change, Explanation> between(Contract before, Contract after) {
    return between(before, after, Stability.EXTENSIONS);
  }

  /** Indexes two documents, and returns a function that explains any change between them. */
  public static Function<Change, Explanation> between(Contract before, Contract after, List<String> stabilityExtensions) {
    UsageIndex old = new UsageIndex(new Document(before, true));
    UsageIndex now = new UsageIndex(new Document(after, true));
    PlaceParser places = new PlaceParser(old, now);
    StabilityIndex stability = new StabilityIndex(old, now, stabilityExtensions);
    return change -> {
      PlaceParser.Place place = places.parse(change);
      return new Explanation(new ChangeSentence(change, place.subject()).text(), place.usedBy(), stability.of(change));
    };
  }

  /** Whether the change affects only draft, alpha or beta operations, so that a break is only a warning. */
  public boolean isUnstable() {
    return stability != Stability.STABLE;
  }

  /** For example "Used by GET /orders and 26 more."; empty if no operation uses the component. */
  static String usage(List<String> usedBy) {
    if (usedBy.isEmpty()) {
      return "";
    }
    return "Used by " + (usedBy.size() <= 2 ? Prose.list(usedBy) : usedBy.get(0) + " and " + (usedBy.size() - 1) + " more") + ".";
  }
}
