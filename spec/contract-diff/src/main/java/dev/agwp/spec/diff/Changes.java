package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.spec.diff.document.JsonValues;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gathers changes; one that is met on several ways is told once. */
final class Changes {
  private final Set<Change> found = new LinkedHashSet<>();

  void add(Change change) {
    found.add(change);
  }

  void add(Rule rule, String place, String before, String after) {
    add(rule, place, before, after, "");
  }

  void add(Rule rule, String place, String before, String after, String detail) {
    found.add(new Change(rule, place, before, after, detail));
  }

  void added(Rule rule, String place, String after) {
    add(rule, place, "", after);
  }

  void removed(Rule rule, String place, String before) {
    add(rule, place, before, "");
  }

  void changed(Rule rule, String place, JsonNode before, JsonNode after) {
    if (!JsonValues.areEqual(before, after)) {
      add(rule, place, Change.text(before), Change.text(after));
    }
  }

  /**
   * Reports a keyword whose change no client or server can notice.
   *
   * @param before the old value; empty if the keyword is new
   * @param after the new value; empty if the keyword was removed
   * @param why a full sentence
   */
  void withoutEffect(String place, String keyword, String before, String after, String why) {
    add(Rule.KEYWORD_WITHOUT_EFFECT, place, before.isEmpty() ? "" : keyword + " " + before, after.isEmpty() ? "" : keyword + " " + after, why);
  }

  void words(String place, JsonNode before, JsonNode after) {
    changed(Rule.DESCRIPTION_CHANGED, place, before.path("description"), after.path("description"));
  }

  /** Breaking ones first, else in the order of the contract. */
  List<Change> list() {
    List<Change> ordered = new ArrayList<>(found.stream().filter(change -> change.rule().isBreaking()).toList());
    // A shared schema can change harmlessly for one use and break another.
    Set<Change> contradicted = ordered.stream().flatMap(change -> Stream.of(Rule.DEFAULT_UNUSED, Rule.KEYWORD_WITHOUT_EFFECT)
        .map(rule -> new Change(rule, change.place(), change.before(), change.after()))).collect(Collectors.toSet());
    found.stream().filter(change -> !change.rule().isBreaking() && !contradicted.contains(change)).forEach(ordered::add);
    return ordered;
  }
}
